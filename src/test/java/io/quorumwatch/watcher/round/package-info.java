@NullMarked
package io.quorumwatch.watcher.round;

import org.jspecify.annotations.NullMarked;
