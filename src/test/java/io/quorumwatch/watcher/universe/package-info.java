@NullMarked
package io.quorumwatch.watcher.universe;

import org.jspecify.annotations.NullMarked;
