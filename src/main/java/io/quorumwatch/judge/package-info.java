/** What a rule in Java implements and reads. {@code watcher.rule} runs the rules. */
@NullMarked
package io.quorumwatch.judge;

import org.jspecify.annotations.NullMarked;
