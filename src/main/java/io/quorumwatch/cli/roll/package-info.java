/**
 * Runs the user's command for one member or host after the other. {@link io.quorumwatch.cli.roll.Roll} has the steps, and
 * {@code Survey} the order and the refusals. They reach the agent only through {@link io.quorumwatch.cli.roll.RollAgent}, and
 * processes and time only through {@link io.quorumwatch.cli.roll.Machine}.
 */
@NullMarked
package io.quorumwatch.cli.roll;

import org.jspecify.annotations.NullMarked;
