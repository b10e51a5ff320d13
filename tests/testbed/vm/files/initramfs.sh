#!/bin/sh
# The first process of the virtual machine. systemd checks the disk, and then makes it writable.
set -e
for module in /modules/*; do insmod "$module" || :; done
mount -t devtmpfs devices /dev
mount -t ext4 -o ro /dev/vda /root
exec switch_root /root /lib/systemd/systemd
