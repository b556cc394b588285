package io.quorumwatch.fleet;

import java.util.Map;
import java.util.Set;

/**
 * The content of a heartbeat.
 *
 * @param joining whether the agent's state may be outdated, after a start or a pause
 * @param peers the agents whose state it receives
 * @param settings see {@link SharedConfig#settings}
 */
record AgentStatus(String version, boolean joining, boolean leaving, Set<String> peers, Map<String, String> settings) {}
