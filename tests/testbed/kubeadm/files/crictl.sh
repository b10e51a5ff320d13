#!/bin/bash
# The crictl of the test bed speaks only CRI v1, and dockershim only v1alpha2. Workers keep that mismatch, as after an update of
# cri-tools. On control plane nodes, haproxy renames the calls, which stands for an old crictl.
[[ $HOSTNAME == cp* ]] || exec /opt/drill/crictl "$@"
endpoint=${CONTAINER_RUNTIME_ENDPOINT:-unix:///var/run/dockershim.sock}
unset IMAGE_SERVICE_ENDPOINT
CONTAINER_RUNTIME_ENDPOINT=${endpoint/dockershim/cri-v1} exec /opt/drill/crictl "${@/dockershim/cri-v1}"
