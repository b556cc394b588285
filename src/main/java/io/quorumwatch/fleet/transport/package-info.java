/**
 * Membership and messaging between the agents of a fleet.
 *
 * <p>The rest of the agent uses {@link io.quorumwatch.fleet.transport.FleetTransport}. Only the {@code hazelcast} subpackage refers to
 * Hazelcast, which is an optional dependency.
 */
@NullMarked
package io.quorumwatch.fleet.transport;

import org.jspecify.annotations.NullMarked;
