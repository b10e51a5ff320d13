# Asks CNI plugins for their versions, as container runtimes do, and tests a connection without credentials. It changes
# nothing. The input has lines with `plugin PATH` and `server ADDRESS PORT`.

# With this command, a plugin only prints what it supports.
export CNI_COMMAND=VERSION

for limit in 'timeout --foreground 5' 'timeout 5' ''; do
	$limit true 2>/dev/null && break
done

# The format of a program in 12 hexadecimal digits. The machine of an ELF file follows in 4 digits, unless the file is cut
# off: real ones have far more than 4 KiB.
format() {
	{
		od -An -tx1 -N 6 "$1"
		if [ "$(head -c 4096 "$1" | wc -c)" -eq 4096 ]; then od -An -tx1 -j 18 -N 2 "$1"; fi
	} | tr -d ' \n'
}

# run PROGRAM...: its output, and its exit code in a last line.
run() {
	{
		"$@" </dev/null 2>&1
		printf '\n%s' "$?"
	} | tail -c 10000
}

ask() {
	# Emulators can run programs for other machines.
	if ! ls /proc/sys/fs/binfmt_misc | grep -q qemu; then section machine '' "$(uname -m)"; fi
	own=$(format "/proc/$$/exe")
	# If the kernel cannot run a program, shells take it for a script. Here, that creates no files.
	cd /proc || return
	while read -r kind rest; do
		case $kind in
		plugin)
			format=$(format "$rest")
			section format "$rest" "$format"
			case $format in
			"${own:-none}" | 2321*)
				section version "$rest" "$(run $limit "$rest")"
				# Calico and Multus print their own version. Others ignore the flag.
				section own "$rest" "$(run $limit "$rest" -v)"
				;;
			esac
			;;
		server)
			if [ "$limit" ] && command -v bash >/dev/null; then
				section server "$rest" "$(run $limit bash -c 'echo connecting; exec 3<>"/dev/tcp/$0/$1"' "${rest% *}" "${rest#* }")"
			fi
			;;
		esac
	done
	section end '' ''
} 2>/dev/null

ask
