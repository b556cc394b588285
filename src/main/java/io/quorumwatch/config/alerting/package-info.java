/** The settings that label, route and silence alerts, and the heartbeat. */
@NullMarked
package io.quorumwatch.config.alerting;

import org.jspecify.annotations.NullMarked;
