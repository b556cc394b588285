@NullMarked
package io.quorumwatch.watcher.leader;

import org.jspecify.annotations.NullMarked;
