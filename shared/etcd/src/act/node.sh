# Changes the control plane of a kubeadm node. The input is a number, so many lines with a function and its arguments, and data.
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
    for pid in $(processes kube-apiserver "$(echo "$client_urls" | tr , '\n' | sed 's/^/--etcd-servers=/')"); do kill -KILL "$pid" || :; done
}

put_back() { # files
    to_the_end
    [ "$(members)" ] || end_api_server
    mkdir -p $manifests
    for file; do
        # Other users can write to /tmp.
        [ "$(stat -c %u -- "$file")" = 0 ] || fail "$file does not belong to root"
        [ ! -e "$manifests/${file##*/}" ] || fail "$manifests/${file##*/} exists: move it aside"
        mv -- "$file" $manifests/
    done
}

start_kubelet() { [ "$(members)" ] || end_api_server; start_unit kubelet; }

# etcd tells systemd that it has started only when it has a quorum, which can need the next node.
start_service() { # unit
    ! systemctl show -p NeedDaemonReload "$1" | grep -q =yes || systemctl daemon-reload
    systemctl reset-failed "$1" 2>/dev/null || :
    systemctl start --no-block "$1"
}

end() { # fifths of a second until it kills, and a function that prints processes
    tries=0 grace=$1
    shift
    while pids=$("$@") && [ -n "$pids" ]; do
        case $tries in
        0) kill -TERM $pids || : ;;
        "$grace") kill -KILL $pids || : ;;
        200) fail "a process does not end: check the disk" ;;
        esac
        tries=$((tries + 1))
        sleep 0.2
    done
}

# A new kubelet has forgotten its back-off.
restart() { # static pods
    to_the_end
    trap 'start_unit kubelet' EXIT
    systemctl stop kubelet
    for name; do
        case $name in
        kube-apiserver | kube-controller-manager | kube-scheduler) end 15 processes "$name" ;;
        *) end 15 static_processes "$name" ;;
        esac
    done
}

admin() { kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=20s -n kube-system "$@"; }
nodes() { admin get nodes -o json; }

restart_addons() {
    found=$(admin get daemonset/kube-proxy deployment/coredns --ignore-not-found -o name)
    for name in $found; do admin rollout restart "$name"; done
}

members() { processes etcd "$(printf '%s\n' "--data-dir=$data_flag" "--data-dir=$data_flag/" "$data_flag")"; }

# A kubelet that has seen the manifest could start etcd once more, up to 20 s later.
stop() { # manifest
    to_the_end
    trap 'start_unit kubelet' EXIT
    systemctl stop kubelet
    case $1 in $manifests/*) [ ! -e "$1" ] || { touch "$1" && mv "$1" $own/etcd.yaml; } ;; esac
    end 150 members
}

check_stopped() {
    [ ! -e $manifests/etcd.yaml ] && [ -z "$(members)" ] || fail "etcd was started meanwhile"
}

# The data directory can be a mount point, so old data stay inside of it.
start() { # old manifest, data directory, folder for old data or nothing; data: the new manifest
    cat >$own/new
    check_stopped
    to_the_end
    [ -z "$3" ] || [ ! -e "$2/member" ] || mv -T "$2/member" "$3"
    flush $own/new
    trap 'start_unit kubelet' EXIT
    systemctl stop kubelet
    mv $own/new $manifests/etcd.yaml
    mv "$1" "$own/etcd.yaml.$now"
    end_api_server
}

record() {
    cat >$own/new
    flush $own/new
    mv $own/new $own/restore.json
}

finish() { rm -f $own/restore.json $own/etcdutl; }

upload() { # file, offset
    mkdir -p "${1%/*}"
    [ "$2" != 0 ] || : >"$1"
    cat >>"$1"
}

can() { "$etcdutl" snapshot restore --help 2>&1 | grep -q -e "--$1"; }

check_tool() {
    etcdutl=$own/etcdutl
    chmod 700 $etcdutl
    can bump-revision || { rm $etcdutl; fail "--etcdutl is no etcdutl 3.5.10 or later for Linux on $(uname -m)"; }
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
    for ability in bump-revision initial-cluster; do
        for etcdutl in $own/etcdutl "$work/etcdutl" "$work/etcdctl" etcdutl etcdctl; do ! can $ability || return 0; done
    done
    return 1
}

has_etcdutl() { ! find_etcdutl "$1" || echo $ability; }

# It reads each page. The first line of the output is `sound`, `damaged`, or empty without a verdict.
check_database() { # image, file
    find_etcdutl "$1" || return 0
    # If etcd has started meanwhile, etcdutl would wait for its lock.
    exec 7<"$2"
    ! command -v flock >/dev/null || flock -s -w 3 7 || return 0
    code=0
    timeout 300 "$etcdutl" snapshot status "$2" >"$work/log" 2>&1 || code=$?
    case $code in
    0) echo sound ;;
    1 | 2) echo damaged && grep -m 1 -iE '^(error|panic|fatal)' "$work/log" || : ;;
    esac
}

# Files with the first page of a database, the latest first. Other users must not have written them.
spare_databases() { # data directory
    find "$1" /var/lib/etcd?* /etc/kubernetes /root /home /opt /srv /mnt /tmp /backup* /var/backup* /var/lib/backup* -maxdepth 6 \
        -name "*$newline*" -prune -o -type f -user 0 -size +15k \( -name db -o -name 'db.*' -o -name '*.db' -o -name '*snap*' -o -name '*etcd*' \) \
        ! -path "$1/member/snap/db" -printf '%T@ %s %p\n' 2>/dev/null | sort -rnu | head -n 200 | while read -r _ size path; do
        [ "$(od -An -tx1 -j 16 -N 4 -- "$path")" != ' ed da 0c ed' ] || printf '%s %s\n' "$size" "$path"
    done
}

# Also former members, from free pages.
stored_members() { grep -aoE '\{"id":[0-9]+,"peerURLs":[^{}]{1,2000}\}' "$1/member/snap/db" | sort -u | head -n 100; }

restore() { # image, data directory, member or upload, token, name, peer URL, bump
    old=$2/member-before-$4 new=$2/restoring
    [ ! -e "$old" ] || [ ! -e "$2/member" ] || return 0
    find_etcdutl "$1" || fail "there is no etcdutl"
    check_stopped
    file=$2/upload.db unchecked=false
    if [ "$3" = member ]; then
        file=$2/member/snap/db unchecked=true
        [ ! -e "$old" ] || file=$old/snap/db
    fi
    rm -rf "$new"
    bump="--bump-revision=$7 --mark-compacted"
    [ "$7" != 0 ] || bump=
    "$etcdutl" snapshot restore "$file" --skip-hash-check=$unchecked --data-dir="$new" --name="$5" \
        --initial-cluster="$5=$6" --initial-advertise-peer-urls="$6" --initial-cluster-token="restore-$4" \
        $bump >"$work/log" 2>&1 || fail "$(tail -n 1 "$work/log")"
    chown -R "$(stat -c %u:%g "$2")" "$new"
    to_the_end
    if [ -e "$2/member" ]; then mv -T "$2/member" "$old"; else mkdir -p "$old"; fi
    mv -T "$new/member" "$2/member"
    rm -rf "$new" "$2/upload.db"
    flush "$2"
}

main() { # --data-dir and the client URLs of the member, a function, its arguments
    data_flag=$1 client_urls=$2
    shift 2
    case $1 in
    locks | lock | unlock | has_etcdutl | check_database | spare_databases | stored_members | nodes) ;;
    *)
        lock_host 600 || fail 'a step of another run is still at work'
        mkdir -p $own
        ;;
    esac
    "$@"
}

with_words main
