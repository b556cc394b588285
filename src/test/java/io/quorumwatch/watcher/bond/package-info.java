@NullMarked
package io.quorumwatch.watcher.bond;

import org.jspecify.annotations.NullMarked;
