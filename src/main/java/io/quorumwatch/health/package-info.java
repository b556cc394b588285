/**
 * The health aggregator and its state: one verdict table per cluster, and the health report that is derived from them.
 *
 * <p>A condition that fired and cannot be evaluated stays as bad as it was. A silent watcher is a failure with its own reason. A probe
 * reads the latest report and never causes a scrape.
 */
@NullMarked
package io.quorumwatch.health;

import org.jspecify.annotations.NullMarked;
