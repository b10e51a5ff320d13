# Functions of node.sh that issue certificates. kubeadm works in a folder of its own, so that the old files stay if it fails.

# In place, because a container can have mounted the file itself.
replace() { # new file, old file
    [ ! -e "$2" ] || cp -pL "$2" "$own/${2##*/}.$now"
    case $2 in *.crt) [ -e "$2" ] || install -m 644 /dev/null "$2" ;; esac
    cat "$1" >"$2"
    flush "$2"
}

field() { sed -n "s/^ *$1: *//p" "$2"; }

# The server, other users and all other settings stay. No key becomes the argument of a program.
replace_user() { # new kubeconfig, old one
    for part in certificate key; do
        printf 's|%s$|%s|\n' "client-$part-data: $(field client-$part-data "$1.user")" "client-$part-data: $(field client-$part-data "$1")"
        field client-$part-data "$1" | base64 -d >"$work/$part"
    done >"$work/edits"
    certificate=$(field client-certificate "$1.user") key=$(field client-key "$1.user")
    if [ -z "$certificate" ]; then
        sed -f "$work/edits" "$2" >"$work/new"
        replace "$work/new" "$2"
    elif [ "$certificate" = "$key" ]; then
        cat "$work/certificate" "$work/key" >"$work/new"
        # The kubelet rotates its certificate only behind a link.
        [ -e "$key" ] || { mkdir -p "${key%/*}" && ln -sf "${key%.pem}-$now.pem" "$key"; }
        replace "$work/new" "$key"
    else
        replace "$work/key" "$key"
        replace "$work/certificate" "$certificate"
    fi
}

# Notes the user whose certificate is replaced.
check_user() { # kubeconfig
    current_user "$1" >"$work/$1.user" && {
        grep -q '^ *client-key:' "$work/$1.user" && grep -q '^ *client-certificate:' "$work/$1.user" ||
            sed -n 's/^ *\(client-key-data: .*\)/\1/p' "$work/$1.user" | grep -qFf - "$1"
    } || { echo 'the file does not have its certificate and its key in the form that kubectl writes' && return 1; }
}

# For a lost one. That of the kubelet names the file that it rotates.
restore_kubeconfig() {
    case $1 in
    kubelet.conf) sed 's#client-\(certificate\|key\)-data: .*#client-\1: /var/lib/kubelet/pki/kubelet-client-current.pem#' ;;
    *) cat ;;
    esac <"$work/$1" >"$work/$1.user"
    replace "$work/$1.user" "$1"
    chmod 600 "$1"
}

# Writes a new file below $work. The releases without `kubeconfig user` all choose the same subjects.
create() { # its name in kubeadm, its path, the flags for its subject between tabs
    case $2 in *.conf) [ ! -s "$2" ] || check_user "$2" || return ;; esac
    if [ "$3" ] && [ "$keeps_subjects" ]; then
        (set -f && IFS=$(printf '\t') && kubeadm kubeconfig user --config "$work/config" $3) >"$work/user" || return
        case $2 in
        *.conf) mv "$work/user" "$work/$2" ;;
        *) field client-certificate-data "$work/user" | base64 -d >"$work/$2" && field client-key-data "$work/user" | base64 -d >"$work/${2%.crt}.key" ;;
        esac
    else
        case $2 in
        *.conf) kubeadm init phase kubeconfig "${1%.conf}" --kubeconfig-dir="$work" --config "$work/config" ;;
        *) kubeadm init phase certs "$1" --config "$work/config" ;;
        esac
    fi
}

issue() { # the folder of certificates; as JSON: the fields of an InitConfiguration and a ClusterConfiguration; for each file, the arguments of create
    cd /etc/kubernetes || exit
    make_work
    pki=$1
    shift
    mkdir -p "$work/pki/etcd"
    for file in "$pki"/*ca.* "$pki"/etcd/ca.*; do [ ! -e "$file" ] || cp "$file" "$work/pki${file#"$pki"}"; done
    api=$(kubeadm config print init-defaults | sed -n 's/^apiVersion: kubeadm/kubeadm/p' | head -n 1)
    printf '%s\n' "{\"apiVersion\": \"$api\", \"kind\": \"InitConfiguration\", ${1#?}" --- \
        "{\"apiVersion\": \"$api\", \"kind\": \"ClusterConfiguration\", \"certificatesDir\": \"$work/pki\"," \
        " \"kubernetesVersion\": \"$(kubeadm version -o short)\", ${2#?}" >"$work/config"
    shift 2
    keeps_subjects=$(kubeadm kubeconfig user --help 2>&1 | grep -e --client-name) || :
    created=''
    while [ $# -gt 0 ]; do
        if create "$1" "$2" "$3" >"$work/log" 2>&1; then
            created="$created $2"
        else
            why=$(grep -v -e --v=5 "$work/log" | tail -n 1)
            case $1 in *admin.conf) section failed "$1" "$why" ;; *) fail "$2: $why" ;; esac
        fi
        shift 3
    done
    to_the_end
    for file in $created; do
        case $file in
        *.conf) [ -s "$file" ] || restore_kubeconfig "$file"; replace_user "$work/$file" "$file" ;;
        *) for part in "${file%.crt}.key" "$file"; do replace "$work/$part" "$pki/${part#pki/}"; done ;;
        esac
    done
    [ "$file" != kubelet.conf ] || start_unit kubelet
}

