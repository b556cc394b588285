package io.quorumwatch.subscriber;

/** What a subscription learns from one reply. */
record ClusterReply(ClusterReport report, ClusterMembers members) {}
