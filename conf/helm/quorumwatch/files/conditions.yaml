# Generated: the conditions of each built-in profile, by which the chart selects its rules.
agent: [watcher-paused, journal-unwritable, notifier-failing, config-reload-failed,
  member-limit-exceeded]
consul: [leader-absent, leader-multiple, leader-churn, bond-missing, partition, bond-flapping,
  quorum-lost, quorum-margin, history-rewritten, history-diverging, member-lagging,
  catch-up-stuck, member-not-serving, member-down, connections-failing, certificate-expiring,
  member-booting, crash-loop, watcher-blind, cluster-not-ready, autopilot-unhealthy,
  apply-backlog]
etcd: [leader-absent, leader-multiple, leader-churn, election-fruitless, bond-missing,
  partition, bond-flapping, quorum-lost, quorum-margin, history-rewritten, history-diverging,
  history-lost, member-lagging, catch-up-stuck, commit-frozen, proposals-failing,
  fsync-slow, backend-commit-slow, peer-round-trip-slow, database-quota-low, database-full,
  corruption-alarm, revision-diverged, apply-stalled, no-serving-member, member-not-serving,
  member-down, connections-failing, certificate-expiring, member-booting, member-hung,
  crash-loop, watcher-blind, cluster-not-ready, grpc-requests-failing, grpc-error-rate-high,
  grpc-requests-slow, database-growing, database-fragmented, file-descriptors-low]
interop: [member-down, connections-failing, certificate-expiring, member-booting,
  member-unready, message-invalid, cross-safety-violated, message-undeclared, message-unverified,
  messages-unread, finality-violated, chain-stalled, watcher-blind, cluster-not-ready,
  nodes-disagree, blocks-unchecked, transactions-missing, safe-head-stale, finalized-head-stale,
  rpc-rate-limited, checkpoint-failing]
mosaik: [leader-absent, leader-multiple, leader-churn, election-fruitless, bond-missing,
  partition, bond-flapping, quorum-lost, quorum-margin, history-rewritten, history-diverging,
  member-lagging, catch-up-stuck, commit-frozen, member-not-serving, catalog-shift,
  discovery-slow, attestation-refused, member-down, connections-failing, certificate-expiring,
  member-booting, member-hung, crash-loop, universe-incident, watcher-blind, cluster-not-ready,
  rival-leader]
netsy: [leader-absent, leader-multiple, leader-churn, election-fruitless, elector-absent,
  elector-multiple, bond-missing, partition, bond-flapping, quorum-lost, quorum-margin,
  history-rewritten, history-diverging, member-lagging, catch-up-stuck, proposals-failing,
  member-not-serving, quorum-writes-lost, object-storage-behind, server-registry-incomplete,
  member-down, connections-failing, certificate-expiring, member-booting, member-degraded,
  lead-change-stuck, crash-loop, watcher-blind, cluster-not-ready, quorum-rollbacks,
  replicas-ineligible, replica-receipts-stale, replica-data-gap, object-storage-failing,
  object-storage-lag, chunk-buffer-pressure, object-storage-slow, object-storage-reads-failing,
  storage-retry-pressure, peer-retry-pressure, primary-elections-failing, primary-election-slow,
  registration-slow, registration-retrying, node-deregistered, local-db-rebuilt, compaction-failing,
  compaction-slow, compaction-blocked, snapshot-failing, snapshot-stale, proxy-requests-failing,
  client-requests-slow]
nomad: [leader-absent, leader-multiple, leader-churn, bond-missing, partition, bond-flapping,
  quorum-lost, quorum-margin, history-rewritten, history-diverging, member-lagging,
  catch-up-stuck, member-not-serving, member-down, connections-failing, certificate-expiring,
  member-booting, crash-loop, watcher-blind, cluster-not-ready, autopilot-unhealthy,
  apply-backlog]
patroni: [leader-absent, leader-multiple, split-brain-risk, leader-churn, bond-missing,
  partition, bond-flapping, quorum-lost, quorum-margin, member-lagging, catch-up-stuck,
  member-not-serving, member-down, connections-failing, certificate-expiring, crash-loop,
  watcher-blind, cluster-not-ready, postgres-stopped, dcs-unreachable, patroni-stuck,
  sync-standby-missing, replica-not-streaming, replay-behind, failover-paused]
vault: [leader-absent, leader-multiple, leader-churn, bond-missing, partition, bond-flapping,
  quorum-lost, quorum-margin, history-rewritten, history-diverging, member-lagging,
  catch-up-stuck, member-not-serving, member-down, connections-failing, certificate-expiring,
  crash-loop, watcher-blind, cluster-not-ready, node-sealed, node-removed, node-uninitialized,
  audit-failing, autopilot-unhealthy, apply-backlog, file-descriptors-low]
zipnet: [leader-absent, leader-multiple, leader-churn, election-fruitless, bond-missing,
  partition, bond-flapping, quorum-lost, quorum-margin, history-rewritten, history-diverging,
  member-lagging, catch-up-stuck, commit-frozen, member-not-serving, round-stall,
  round-slow, participants-zero, clients-missing, server-registry-incomplete, catalog-shift,
  discovery-slow, attestation-expiring, attestation-refused, member-down, connections-failing,
  certificate-expiring, member-booting, member-hung, crash-loop, resources-outside-baseline,
  traffic-outside-baseline, universe-incident, escalation, watcher-blind, cluster-not-ready,
  rival-leader, participants-low]
zksync: [member-down, connections-failing, certificate-expiring, member-booting, component-affected,
  member-unready, data-diverged, sync-behind, watcher-blind, cluster-not-ready, chain-unavailable,
  component-stalled, node-rolled-back]
zookeeper: [leader-absent, leader-multiple, leader-churn, bond-missing, partition,
  bond-flapping, quorum-lost, quorum-margin, member-lagging, catch-up-stuck, fsync-slow,
  member-not-serving, member-down, connections-failing, certificate-expiring, member-booting,
  watcher-blind, cluster-not-ready, digest-mismatch, connections-rejected, file-descriptors-low]
