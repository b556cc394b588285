@NullMarked
package io.quorumwatch.watcher.rule;

import org.jspecify.annotations.NullMarked;
