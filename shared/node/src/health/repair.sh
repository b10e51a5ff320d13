# Repairs a node. The input has a function and its argument. Each function can run again after it was interrupted.

enable_unit() { systemctl enable "$1"; }
# For a unit whose start ends only when other nodes have started too.
queue_unit() { start_unit "$1" --no-block; }
resume() { kill -CONT "$1"; }
swap_off() { swapoff -a; }

restore_ca() {
	umask 022
	cd /etc/kubernetes && mkdir -p pki || exit
	[ -s pki/ca.crt ] || sed -n 's/^ *certificate-authority-data: *//p' kubelet.conf | base64 -d >pki/ca.crt
}

# The kubelet creates its own key, and the controller manager signs the request. Without a certificate, the old files return.
bootstrap() { # a kubeconfig with a token
	certificate=/var/lib/kubelet/pki/kubelet-client-current.pem
	files="/etc/kubernetes/kubelet.conf $certificate" suffix=$(date -u +%Y%m%dT%H%M%SZ)
	umask 077
	cd /etc/kubernetes && mkdir -p kubectl-upkeep || exit
	for file in $files; do [ ! -e "$file" ] || cp -pL "$file" "kubectl-upkeep/${file##*/}.$suffix" || exit; done
	to_the_end
	trap 'rm -f bootstrap-kubelet.conf' EXIT
	printf '%s\n' "$1" >bootstrap-kubelet.conf && systemctl stop kubelet || exit
	rm -f kubelet.conf $certificate
	start_unit kubelet
	for _ in $(seq 120); do [ -s $certificate ] && return || sleep 0.5; done
	cp -p "kubectl-upkeep/kubelet.conf.$suffix" kubelet.conf 2>/dev/null
	# The kubelet stores a new certificate only if that path is a link.
	old=${certificate%current.pem}$suffix.pem
	! cp -p "kubectl-upkeep/${certificate##*/}.$suffix" "$old" 2>/dev/null || [ -s $certificate ] || ln -sf "$old" $certificate
	fail 'the kubelet got no certificate in a minute; if "kubectl get csr" shows a Pending request, re-run and approve the new one meanwhile'
}

main() {
	lock_host 5 || fail 'a step of another run is still at work'
	"$@"
}

with_words main
