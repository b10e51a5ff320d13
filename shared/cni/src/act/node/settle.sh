# Confirms the batches of apply.sh, or only waits for their end. The input is the token, and `confirm` or nothing. It prints
# `confirmed` or `undone`, or nothing if there were no batches with this token.
#
# With the token `-`, it prints `waited` if another run has batches.
#
# With `look`, it does not wait. It prints `running` until all batches have run.
umask 077
read -r token action
set -- /run/kubectl-upkeep."$token".*
case $action in
look)
	if [ -d "$1" ] && [ ! -e "$1/unconfirmed" ]; then echo running; fi
	exit
	;;
confirm) rm -f "$1/unconfirmed" ;;
esac
exec 9<>/run/kubectl-upkeep.lock
for folder in /run/kubectl-upkeep.*.*; do
	if [ "$token" = - ] && [ -d "$folder" ]; then echo waited && break; fi
done
flock 9
read -r last result <&9
if [ "$last" = "$token" ]; then echo "$result"; fi
