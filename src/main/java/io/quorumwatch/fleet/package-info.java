/**
 * Shares clusters between agents.
 *
 * <p>Each agent evaluates its clusters as if it were alone and replicates one {@code ClusterEntry} per cluster. Every agent derives
 * the assignment and the fleet's health from the entries of the live agents. A cluster's first-ranked agent merges the opinions into one
 * {@code SharedIncident}, which all agents publish locally. There is no consensus: agents that cannot hear each other each do all the work.
 */
@NullMarked
package io.quorumwatch.fleet;

import org.jspecify.annotations.NullMarked;
