/** Bounded history for the web UI: 30 days of availability, 24 hours of cluster status and one hour of chart values. Unobserved time stays unknown. */
@NullMarked
package io.quorumwatch.health.history;

import org.jspecify.annotations.NullMarked;
