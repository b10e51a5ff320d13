# Functions of node.sh that issue certificates. kubeadm works in a folder of its own, so that the old files stay if it fails.

# In place, because a container can have mounted the file itself.
replace() { # new file, old file
    [ ! -e "$2" ] || cp -pL "$2" "$own/${2##*/}.$now"
    cat "$1" >"$2"
    sync "$2"
}

# The server and all other settings stay. No key becomes the argument of a program.
replace_user() { # new kubeconfig, old one
    sed -n 's/^ *\(client-[a-z]*-data\): \(.*\)/s|\1: .*|\1: \2|/p' "$1" >"$work/edits"
    for part in certificate key; do sed -n "s/^ *client-$part-data: //p" "$1" | base64 -d >"$work/$part"; done
    certificate=$(sed -n 's/^ *client-certificate: *//p' "$2") key=$(sed -n 's/^ *client-key: *//p' "$2")
    if [ -z "$certificate" ]; then
        sed -f "$work/edits" "$2" >"$work/new"
        replace "$work/new" "$2"
    elif [ "$certificate" = "$key" ]; then
        cat "$work/certificate" "$work/key" >"$work/new"
        replace "$work/new" "$key"
    else
        replace "$work/key" "$key"
        replace "$work/certificate" "$certificate"
    fi
}

issue() { # as JSON: the fields of an InitConfiguration and a ClusterConfiguration; the files, each as NAME=PATH
    cd /etc/kubernetes || exit
    make_work
    for file in pki/*ca.* pki/etcd/ca.*; do [ ! -e "$file" ] || cp --parents "$file" "$work"; done
    api=$(kubeadm config print init-defaults | sed -n 's/^apiVersion: kubeadm/kubeadm/p' | head -n 1)
    printf '%s\n' "{\"apiVersion\": \"$api\", \"kind\": \"InitConfiguration\", ${1#?}" --- \
        "{\"apiVersion\": \"$api\", \"kind\": \"ClusterConfiguration\", \"certificatesDir\": \"$work/pki\"," \
        " \"kubernetesVersion\": \"$(kubeadm version -o short)\", ${2#?}" >"$work/config"
    shift 2
    for file; do
        case $file in
        *.conf)
            [ "$(grep -c '^ *user:$' "${file#*=}")" = 1 ] || fail "${file#*=} has not exactly one user"
            phase="kubeconfig ${file%.conf=*} --kubeconfig-dir=$work"
            ;;
        *) phase="certs ${file%=*}" ;;
        esac
        kubeadm init phase $phase --config "$work/config" >"$work/log" 2>&1 || fail "$(grep -v -e --v=5 "$work/log" | tail -n 1)"
    done
    to_the_end
    for file; do
        file=${file#*=}
        case $file in
        *.conf) replace_user "$work/$file" "$file" ;;
        *) replace "$work/${file%.crt}.key" "${file%.crt}.key"; replace "$work/$file" "$file" ;;
        esac
    done
    [ "$file" != kubelet.conf ] || start_unit kubelet
}

