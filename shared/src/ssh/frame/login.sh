# Variables and the umask of a login change what tools print, create and connect to. A word within a value can look like a
# name, which does no harm.
set -f
for word in $(export -p); do
	case ${word%%=*} in
	'' | [0-9]* | *[!A-Za-z0-9_]* | "$word" | PATH | HOME | PWD | LC_ALL | SSH_CONNECTION) ;;
	*) command unset "${word%%=*}" ;;
	esac
done 2>/dev/null
set +f
umask 022
