/**
 * Time, and how far the agent may trust its own sense of it.
 *
 * <p>Nothing to the right of the sources reads a clock or sets a timer; what needs the time is given it. The few that really
 * wait use this package: {@link io.quorumwatch.internal.time.PollLoop} for what is done again and again, {@link
 * io.quorumwatch.internal.time.Alarm} for one exact deadline. Both reach the timers of Vert.x through {@link
 * io.quorumwatch.internal.time.Timers} only, so the same code runs in virtual time.
 *
 * <p>A watcher that was asleep must not blame others for what it has missed. One {@link io.quorumwatch.internal.time.LoopMonitor} per
 * event loop measures its lag, and detects pauses and jumps of the wall clock.
 *
 * <p>Promises: a loop never overlaps itself and never bursts after a stall; an alarm never rings early; nothing here keeps a
 * timer after it was stopped.
 */
@NullMarked
package io.quorumwatch.internal.time;

import org.jspecify.annotations.NullMarked;
