/** What an application's own watcher implements and reads. {@code watcher.registered} runs it. */
@NullMarked
package io.quorumwatch.custom;

import org.jspecify.annotations.NullMarked;
