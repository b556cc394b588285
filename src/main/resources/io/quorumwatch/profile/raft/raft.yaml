# Conditions for a system with one elected leader, a replicated log and a majority quorum.
extends: base

charts:
  lag: {title: Entries behind the leader, computed: lag}

conditions:
  leader-absent: on
  leader-multiple: on
  leader-churn: on
  outages-repeated: on
  election-fruitless: on
  bond-missing: on
  partition: on
  bond-flapping: on
  quorum-lost: on
  quorum-margin: on
  voter-unwatched: {clear-after: 5s}
  voters-share-host: on
  history-rewritten: on
  history-diverging: on
  # A deliberate restore looks the same and serves its clients.
  history-lost: {availability: affected}
  member-lagging: on
  catch-up-stuck: on
  commit-frozen: on
  member-hung: on
  member-not-serving: {clear-after: 5s}
  no-serving-member: {clear-after: 5s}
  crash-loop: on

questions:
  leader:
    ask: Is there one {term:leader}?
    proof: leader
    also: [leader-churn, split-brain-risk]
    figures: ["{leader}"]
  replication:
    ask: Does replication keep up?
    given: service
    conditions: [member-lagging]
    also: [partition, bond-missing, catch-up-stuck, commit-frozen, history-diverging, history-rewritten, history-lost, member-hung,
           apply-stalled, revision-diverged]
    figures: ["lag {lag}"]
