/**
 * The fault lab. {@link io.quorumwatch.lab.Lab} plans seeded trials; each injects a fault into a fresh cluster of real servers while the
 * packaged agent watches and a client writes through every member. A trial leaves the ground truth, the responses of the agent and a
 * recording, so that it can be scored again without servers. Another system is added by implementing
 * {@link io.quorumwatch.lab.SystemUnderTest}.
 */
@NullMarked
package io.quorumwatch.lab;

import org.jspecify.annotations.NullMarked;
