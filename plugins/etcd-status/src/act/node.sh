# Changes etcd on a kubeadm node. The input is a number, so many lines with a function and its arguments, and data.
# Each function can run again after it was interrupted. None deletes data of etcd.
set -eu
umask 077
manifests=/etc/kubernetes/manifests
own=/etc/kubernetes/kubectl-upkeep
entries=/run/kubectl-upkeep-etcd
now=$(date -u +%Y%m%dT%H%M%SZ)

# /tmp may forbid programs.
make_work() {
    work=$(mktemp -d /var/lib/kubectl-upkeep.XXXXXX)
    trap 'rm -rf "$work"' EXIT
    trap 'exit 1' HUP INT TERM PIPE
}

locks() { [ ! -d $entries ] || ls $entries; }
lock() { mkdir -p $entries; : >"$entries/$1"; }
unlock() { rm -f "$entries/$1"; }

# An API server without its only member hangs. The kubelet would wait minutes for it before it starts etcd.
end_api_server() {
    for pid in $(processes kube-apiserver --etcd-servers=https://127.0.0.1:2379); do kill -KILL "$pid" || :; done
}

put_back() { # files
    end_api_server
    mkdir -p $manifests
    for file; do
        # Other users can write to /tmp.
        [ "$(stat -c %u -- "$file")" = 0 ] || fail "$file does not belong to root"
        [ ! -e "$manifests/${file##*/}" ] || fail "$manifests/${file##*/} exists: move it aside"
        mv -- "$file" $manifests/
    done
}

start_kubelet() { end_api_server; systemctl start kubelet; }

# kubeadm works in a copy of its folder, so that the old files stay if it fails.
issue() { # name, path without .crt; as JSON: address, name of the member, hosts
    pki=/etc/kubernetes/pki
    make_work
    mkdir "$work/etcd"
    cp $pki/etcd/ca.crt $pki/etcd/ca.key "$work/etcd/"
    api=$(kubeadm config print init-defaults | grep -m 1 '^apiVersion: kubeadm')
    printf '%s\n' "$api" 'kind: InitConfiguration' "localAPIEndpoint: {advertiseAddress: $3}" \
        "nodeRegistration: {name: $4, criSocket: 'unix:///run/unused.sock'}" \
        --- "$api" 'kind: ClusterConfiguration' "kubernetesVersion: $(kubeadm version -o short)" \
        "certificatesDir: $work" "etcd: {local: {serverCertSANs: $5, peerCertSANs: $5}}" >"$work/config"
    kubeadm init phase certs "$1" --config "$work/config" >/dev/null
    to_the_end
    for file in "$2.key" "$2.crt"; do
        [ ! -e "$pki/$file" ] || cp -p "$pki/$file" "$own/${file##*/}.$now"
        cat "$work/$file" >"$pki/$file"
        sync "$pki/$file"
    done
}

# Pods can run an etcd of their own.
processes() { # name; one of its arguments, in lines
    for comm in $(grep -lx "$1" /proc/[0-9]*/comm 2>/dev/null); do
        process=${comm%/comm}
        if [ "$(readlink "$process/ns/net")" = "$(readlink /proc/self/ns/net)" ] &&
            tr '\0' '\n' <"$process/cmdline" | grep -qxF -e "$2"; then
            echo "${process#/proc/}"
        fi
    done 2>/dev/null
}

members() { processes etcd "$(printf '%s\n' "--data-dir=$1" "--data-dir=$1/" "$1")"; }

# A kubelet that has seen the manifest could start etcd once more, up to 20 s later.
stop() { # manifest, data directory
    to_the_end
    trap 'systemctl start kubelet' EXIT
    systemctl stop kubelet
    case $1 in $manifests/*) [ ! -e "$1" ] || { touch "$1" && mv "$1" $own/etcd.yaml; } ;; esac
    tries=0
    while pids=$(members "$2") && [ -n "$pids" ]; do
        case $tries in
        0) kill -TERM $pids || : ;;
        150) kill -KILL $pids || : ;;
        200) fail "the process of etcd does not end: check its disk" ;;
        esac
        tries=$((tries + 1))
        sleep 0.2
    done
}

check_stopped() { # data directory
    [ ! -e $manifests/etcd.yaml ] && [ -z "$(members "$1")" ] || fail "etcd was started meanwhile"
}

# The data directory can be a mount point, so old data stay inside of it.
start() { # old manifest, data directory, folder for old data or nothing; data: the new manifest
    cat >$own/new
    check_stopped "$2"
    to_the_end
    [ -z "$3" ] || [ ! -e "$2/member" ] || mv -T "$2/member" "$3"
    sync $own/new
    trap 'systemctl start kubelet' EXIT
    systemctl stop kubelet
    mv $own/new $manifests/etcd.yaml
    mv "$1" "$own/etcd.yaml.$now"
    end_api_server
}

record() {
    cat >$own/new
    sync $own/new
    mv $own/new $own/restore.json
}

finish() { rm -f $own/restore.json; }

upload() { # data directory, offset
    mkdir -p "$1"
    [ "$2" != 0 ] || : >"$1/upload.db"
    cat >>"$1/upload.db"
}

# The programs in the image are static, and have the release of the member. Nothing is pulled.
find_etcdutl() { # image
    make_work
    (
        to_the_end
        if mkdir "$work/image" && ctr -n k8s.io images mount "$1" "$work/image"; then
            cp "$work"/image/usr/local/bin/etcd?tl "$work/" || :
            ctr -n k8s.io images unmount --rm "$work/image"
        fi
        for runtime in docker podman; do
            [ ! -e "$work/etcdctl" ] && $runtime image inspect "$1" && id=$($runtime create "$1" etcd) || continue
            for name in etcdutl etcdctl; do $runtime cp "$id:/usr/local/bin/$name" "$work/" || :; done
            $runtime rm "$id"
        done
    ) >/dev/null 2>&1 || :
    for etcdutl in "$work/etcdutl" "$work/etcdctl" etcdutl; do
        ! "$etcdutl" snapshot restore --help 2>&1 | grep -q bump-revision || return 0
    done
    return 1
}

has_etcdutl() { ! find_etcdutl "$1" || echo yes; }

restore() { # image, data directory, member or upload, token, name, peer URL, bump
    old=$2/member-before-$4 new=$2/restoring
    [ ! -e "$old" ] || [ ! -e "$2/member" ] || return 0
    find_etcdutl "$1" || fail "there is no etcdutl"
    check_stopped "$2"
    file=$2/upload.db unchecked=false
    if [ "$3" = member ]; then
        file=$2/member/snap/db unchecked=true
        [ ! -e "$old" ] || file=$old/snap/db
    fi
    rm -rf "$new"
    "$etcdutl" snapshot restore "$file" --skip-hash-check=$unchecked --data-dir="$new" --name="$5" \
        --initial-cluster="$5=$6" --initial-advertise-peer-urls="$6" --initial-cluster-token="restore-$4" \
        --bump-revision="$7" --mark-compacted >"$work/log" 2>&1 || fail "$(tail -n 1 "$work/log")"
    chown -R "$(stat -c %u:%g "$2")" "$new"
    to_the_end
    if [ -e "$2/member" ]; then mv -T "$2/member" "$old"; else mkdir -p "$old"; fi
    mv -T "$new/member" "$2/member"
    rm -rf "$new" "$2/upload.db"
    sync "$2"
}

main() {
    case $1 in
    locks | lock | unlock | has_etcdutl) ;;
    *)
        lock_host 600 $entries.lock || fail 'a step of another run is still at work'
        mkdir -p $own
        ;;
    esac
    "$@"
}

with_words main
