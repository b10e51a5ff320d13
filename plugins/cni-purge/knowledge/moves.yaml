# What a move to Cilium needs to know about a CNI, beside its entry in the catalogue.
#
#   pools       It masquerades no traffic to a disabled IPPool. So pods keep their addresses between both networks.
#   detection   The variable that tells its agent which link to take.
#   links       Each shows an obstacle. `check` is its name for --ignore-preflight-errors.
calico:
  pools: true
  detection: IP_AUTODETECTION_METHOD
  links:
    wireguard.cali: &wireguard
      check: Encryption
      reason: encrypts with WireGuard, and traffic would lose that
      fix: add encryption to the values of Cilium
    bpfin.cali:
      reason: uses eBPF, which bypasses the routes between both networks
      fix: first return to its iptables data plane and kube-proxy
flannel:
  links:
    flannel-wg: *wireguard
