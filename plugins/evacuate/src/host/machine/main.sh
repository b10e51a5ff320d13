# Runs a function of read.sh or act.sh. The input is a number, so many lines with the function and its arguments, and data.

stage=/etc/kubernetes/kubectl-upkeep.v1.stage
# The files of the kubelet are complete again, although the join has not finished. A reset deletes it with them.
carried=/var/lib/kubelet/kubectl-upkeep.v1.carried

# Without curl, it only opens a connection.
reaches() { # URL of an API server, flags of curl
	url=$1 server=${1#*//}
	shift
	if command -v curl >/dev/null; then
		curl -qgsS --max-time 5 -o /dev/null "$@" -- "$url/livez"
	else
		case $server in *:*[0-9]) ;; *) server=$server:443 ;; esac
		timeout 5 bash -c ': <"/dev/tcp/${0//[][]/}/$1"' "${server%:*}" "${server##*:}"
	fi
}

main() {
	if [ -w /run ] && ! lock_host 5; then
		case $1 in identity | state) section busy '' yes && exit ;; esac
		fail 'a step of another run is still at work'
	fi
	case $1 in
	identity | state | images) ;;
	*)
		work=$(mktemp -d /run/kubectl-upkeep-host.XXXXXX) || exit
		trap 'rm -rf "$work"' EXIT
		;;
	esac
	"$@"
}

