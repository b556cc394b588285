@NullMarked
package io.quorumwatch.watcher.agent;

import org.jspecify.annotations.NullMarked;
