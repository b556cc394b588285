/**
 * One verticle per concern. Each evaluates its rules, which are in the subpackage of that concern, and reports to the health
 * aggregator over the event bus.
 */
@NullMarked
package io.quorumwatch.watcher;

import org.jspecify.annotations.NullMarked;
