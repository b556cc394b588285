@NullMarked
package io.quorumwatch.watcher.raft;

import org.jspecify.annotations.NullMarked;
