/**
 * Exports the agent's metrics through a Micrometer {@code PrometheusMeterRegistry}.
 *
 * <p>{@link io.quorumwatch.metrics.MetricNames} declares every family. {@link io.quorumwatch.metrics.MetricsBinder} subscribes
 * to the event bus and updates {@link io.quorumwatch.metrics.MetricsLedger}, which the registry reads through a collector. The
 * collector builds a snapshot for each scrape, so the series of a removed member or cluster disappear with it.
 *
 * <p>To add a family, declare it in {@code MetricNames} and map it to its samples in {@code ClusterFamilies}.
 */
@NullMarked
package io.quorumwatch.metrics;

import org.jspecify.annotations.NullMarked;
