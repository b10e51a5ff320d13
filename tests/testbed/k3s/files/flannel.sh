#!/bin/bash
# k3s writes a configuration 1.0.0, and the plugin flannel of the CNI plugins 0.9.1 knows only earlier ones.
set -o pipefail
version() { sed -E "s/(\"cniVersion\": *)\"$1\"/\\1\"$2\"/g"; }
version 1.0.0 0.4.0 | /opt/k3s/bin/flannel-0.4 | version 0.4.0 1.0.0 | sed 's/"0.4.0"]/"0.4.0","1.0.0"]/'
