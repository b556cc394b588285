/** The shape that all built-in rules share, and the composite that runs them. */
@NullMarked
package io.quorumwatch.watcher.rule;

import org.jspecify.annotations.NullMarked;
