/**
 * The command line: one small class per command, and one place, {@link io.quorumwatch.cli.Commands}, that knows them all.
 *
 * <p>Most commands are here; {@code check} and {@code inspect} consist of many parts and have folders of their own. What commands share is
 * in {@code console} (how they speak) and in {@code agent} (how they run an agent or ask one). None of these folders knows this package.
 *
 * <p>A command is a {@code Callable<Integer>} with picocli's annotations. It gets everything it needs through its constructor, its
 * output and its collaborators included, writes its answer to {@link io.quorumwatch.cli.console.Console#out}, and returns one of the
 * codes of {@link io.quorumwatch.cli.console.ExitCode}. It never ends the process and never prints an error: what cannot be done is
 * thrown as a {@link io.quorumwatch.cli.console.CommandFailure} that says in one line what to do about it. So each command runs in a
 * unit test.
 *
 * <p>Only the requested command is instantiated.
 *
 * <p>To add a command: write its class, name it in {@link io.quorumwatch.cli.Commands}, and list its exit codes in its help.
 */
@NullMarked
package io.quorumwatch.cli;

import org.jspecify.annotations.NullMarked;
