# Known bugs of etcd versions that matter to operators, the worst first.
#
# affected: versions from `from` up to, but without, `fixed`.
# when: the condition that triggers the bug, if the plugin can see it: learner (the cluster has one), mixed (minor versions differ),
# snapshot (a member applies a snapshot of the leader).

- id: "13766"
  problem: a crash under high load can leave a member with different data
  affected: [{from: 3.5.0, fixed: 3.5.3}]
  link: https://github.com/etcd-io/etcd/issues/13766

- id: "14733"
  problem: a crash during defragmentation can leave a member with different data
  affected: [{from: 3.5.0, fixed: 3.5.6}]
  link: https://github.com/etcd-io/etcd/issues/14733

- id: "20650"
  problem: defragmentation can destroy the data of a member that applies a snapshot
  when: snapshot
  affected: [{from: 3.5.0, fixed: 3.5.23}, {from: 3.6.0, fixed: 3.6.5}]
  link: https://github.com/etcd-io/etcd/issues/20650

- id: "20967"
  problem: removed members can return with the upgrade to 3.6
  when: mixed
  affected: [{from: 3.5.0, fixed: 3.5.26}]
  link: https://github.com/etcd-io/etcd/issues/20967

- id: "19557"
  problem: "the upgrade to 3.6 can fail if a learner was ever promoted (too many learner members in cluster)"
  when: mixed
  affected: [{from: 3.5.1, fixed: 3.5.24}]
  link: https://github.com/etcd-io/etcd/issues/19557

- id: "21736"
  problem: after `member update` of a learner, the member list shows a voter that does not vote
  when: learner
  affected: [{from: 3.5.0, fixed: 3.5.31}, {from: 3.6.0, fixed: 3.6.12}]
  link: https://github.com/etcd-io/etcd/pull/21736

- id: GHSA-6vch-q96h-7gc3
  problem: clients without a certificate can overload etcd with TLS handshakes
  affected: [{from: 3.5.0, fixed: 3.5.33}, {from: 3.6.0, fixed: 3.6.14}, {from: 3.7.0, fixed: 3.7.1}]
  link: https://github.com/etcd-io/etcd/security/advisories/GHSA-6vch-q96h-7gc3

- id: "3.4"
  problem: 3.4 has received no fixes since 2026-06
  affected: [{from: 3.0.0, fixed: 3.5.0}]
  link: https://etcd.io/docs/v3.6/op-guide/versioning/
