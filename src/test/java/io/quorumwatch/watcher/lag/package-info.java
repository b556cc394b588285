@NullMarked
package io.quorumwatch.watcher.lag;

import org.jspecify.annotations.NullMarked;
