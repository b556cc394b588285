@NullMarked
package io.quorumwatch.watcher.member;

import org.jspecify.annotations.NullMarked;
