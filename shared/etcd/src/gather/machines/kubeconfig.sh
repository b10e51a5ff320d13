# Prints a kubeconfig with only the user of its current context, as kubeadm takes it. If that user has no certificate, with the
# administrator of kubeadm. The output has the key.
current_user() { # kubeconfig
	[ "$(grep -c -e '^ *user:$' -e '^ *server:' "$1")" != 2 ] || { cat "$1" && return; }
	for context in '' $(sed -n 's/^ *name: *\(kubernetes-.*admin@.*\)/\1/p' "$1"); do
		view=$(kubectl --kubeconfig="$1" --context="$context" config view --minify --raw) || continue
		case $view in *client-certificate*) printf '%s\n' "$view" && return ;; esac
	done
	return 1
}

