/** What the etcd profile cannot declare in YAML: its API probes, their metrics-only fallbacks, and the rules for alarms and the quota. */
@NullMarked
package io.quorumwatch.profile.etcd;

import org.jspecify.annotations.NullMarked;
