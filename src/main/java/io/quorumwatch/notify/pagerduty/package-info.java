/** Delivery to PagerDuty: each key gets a trigger, its repeats and a resolution. */
@NullMarked
package io.quorumwatch.notify.pagerduty;

import org.jspecify.annotations.NullMarked;
