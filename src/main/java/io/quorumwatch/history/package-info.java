/**
 * What happened to each cluster: one stored record of 30 days, which availability, the status strips, the list of outages and the
 * timelines of incidents all read, and one hour of chart values. Unobserved time stays unknown.
 */
@NullMarked
package io.quorumwatch.history;

import org.jspecify.annotations.NullMarked;
