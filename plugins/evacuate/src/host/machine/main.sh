# Runs a function of read.sh or act.sh. The input is a number, so many lines with the function and its arguments, and data.

stage=/etc/kubernetes/kubectl-upkeep.v1.stage

main() {
	if [ -w /run ] && ! lock_host 5 /run/kubectl-upkeep-host.lock; then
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

