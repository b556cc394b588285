package io.quorumwatch.fleet;

import java.util.Set;

/**
 * What other agents need to know about a cluster's configuration.
 *
 * @param group clusters of one group are assigned together
 * @param pinnedTo the preferred agents; empty for any
 * @param fingerprint equal on agents that evaluate the cluster alike
 */
public record ClusterSpec(String group, Set<String> pinnedTo, boolean critical, String fingerprint) {}
