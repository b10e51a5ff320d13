#!/bin/sh
# For machines without CAP_SYS_RESOURCE: containers ask neither for it, nor for a negative OOM score. Docker has no such setting.
edit='s/"oomScoreAdj":-[0-9]*/"oomScoreAdj":0/; s/"CAP_SYS_RESOURCE",//g'
for word; do
	case $last in
	--bundle) sed -i "$edit" "$word/config.json" ;;
	--process) sed -i "$edit" "$word" ;;
	esac
	last=$word
done
exec /usr/sbin/runc "$@"
