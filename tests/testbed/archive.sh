#!/usr/bin/env bash
# Creates a container image with one layer, in the format of `docker save`, and deletes FOLDER.
#
#   archive.sh IMAGE ENTRY-POINT FOLDER FILE     ENTRY-POINT can be empty
set -euo pipefail

work=$4.part
mkdir -p "$work" "$3"/{tmp,etc,run}
printf 'root:x:0:0:root:/root:/bin/sh\n' >"$3/etc/passwd"
printf 'root:x:0:\n' >"$3/etc/group"
tar --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner -C "$3" -cf "$work/layer.tar" .
layer=$(sha256sum "$work/layer.tar" | cut -d' ' -f1)
printf '{"architecture":"amd64","os":"linux","config":{"Env":["PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"],"Entrypoint":[%s],"WorkingDir":"/"},"rootfs":{"type":"layers","diff_ids":["sha256:%s"]},"history":[{"created_by":"testbed"}]}' \
	"${2:+\"$2\"}" "$layer" >"$work/config.json"
config=$(sha256sum "$work/config.json" | cut -d' ' -f1)
mv "$work/config.json" "$work/$config.json"
printf '[{"Config":"%s.json","RepoTags":["%s"],"Layers":["layer.tar"]}]' "$config" "$1" >"$work/manifest.json"
tar -C "$work" -cf "$4" manifest.json "$config.json" layer.tar
rm -rf "$work" "$3"
