/**
 * Runs the watchers that an application registers.
 *
 * <p>A registration adds a condition to its cluster's catalogue, as a profile's rule does. {@code WatcherScheduler} calls the watchers, and
 * {@code RegisteredRules} passes their latest results to the same evaluation that built-in conditions go through.
 */
@NullMarked
package io.quorumwatch.watcher.registered;

import org.jspecify.annotations.NullMarked;
