/**
 * Checks the messages between the chains of an OP Stack dependency set. An executing message references a log on a source chain; if that log
 * does not exist, the executing block is invalid and must be replaced.
 *
 * <p>Each member has a {@code ChainFollower}. Its {@code HeadTracker} detects reorgs, its {@code Coverage} records which blocks are
 * outstanding, and its {@code BlockScanner} finds their messages. {@code MessageVerifier} then decides each message. None of them does I/O:
 * they list the calls that they need and accept responses, so the same code runs live, in replays and in virtual-time tests.
 */
@NullMarked
package io.quorumwatch.profile.interop;

import org.jspecify.annotations.NullMarked;
