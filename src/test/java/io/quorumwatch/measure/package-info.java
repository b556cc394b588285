/**
 * Benchmarks of the packaged agent, run by {@code scripts/benchmark}.
 *
 * <p>Each {@link io.quorumwatch.measure.Measure} is a named part that returns rows of the result table. Targets are ratios within one run,
 * because absolute figures depend on the machine. Nothing here is a test.
 */
@NullMarked
package io.quorumwatch.measure;

import org.jspecify.annotations.NullMarked;
