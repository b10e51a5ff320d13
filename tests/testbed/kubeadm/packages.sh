#!/usr/bin/env bash
# Downloads the Debian packages that drills install on hosts, each with what the image of the hosts lacks for it.
#
#   packages.sh BIN STORE     links the folder `packages` into BIN; it has a folder of packages for each name below
set -euo pipefail

bin=$1
store=$2
root=$(readlink -e "$bin/host-new")/root
folder=$store/packages-$(cat "${BASH_SOURCE[0]}" "$root/var/lib/dpkg/status" | sha256sum | cut -c1-16)
ln -sfnr "$folder" "$bin/packages"
[ ! -d "$folder" ] || exec touch "$folder"

part=$folder.part
rm -rf "$part"
mkdir -p "$part"
trap 'rm -rf "$part"' EXIT
apt=(apt-get -qq -o APT::Sandbox::User=root -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=)

with_dependencies() { # name, packages
	mkdir -p "$part/$1/partial"
	"${apt[@]}" -o Dir::State::status="$root/var/lib/dpkg/status" -o Dir::Cache::archives="$part/$1" \
		install --yes --download-only --no-install-recommends "${@:2}" >/dev/null
}

alone() { # name, packages
	mkdir -p "$part/$1"
	(cd "$part/$1" && "${apt[@]}" download "${@:2}")
}

echo 'testbed: downloading packages for the hosts' >&2
for name in ufw systemd-resolved network-manager; do with_dependencies $name $name; done
# A boot with udev would send events for the devices of this machine.
rm "$part"/network-manager/udev_*.deb
with_dependencies nginx nginx libnginx-mod-stream
alone containerd containerd
iptables=(iptables libxtables12 libip4tc2 libip6tc2)
alone iptables "${iptables[@]}"

# Debian 11 has iptables 1.8.7, as Ubuntu 22.04 has. Its lists stay apart from those of this machine.
mirror=$(apt-get indextargets --format '$(ORIGIN) $(LABEL) $(SITE)' | awk '$1 == "Debian" && $2 == "Debian" { print $3; exit }')
mkdir -p "$part/lists/partial"
echo "deb $mirror bullseye main" >"$part/old.list"
apt+=(-o Dir::Etc::sourcelist="$part/old.list" -o Dir::Etc::sourceparts=- -o Dir::State::lists="$part/lists" -o Dir::State::status=/dev/null)
"${apt[@]}" update
alone old-iptables "${iptables[@]}"
rm -r "$part/lists" "$part/old.list"
mv "$part" "$folder"
