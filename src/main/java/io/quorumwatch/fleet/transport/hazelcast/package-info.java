/**
 * The fleet transport on vertx-hazelcast.
 *
 * <p>It runs on a second, clustered Vert.x instance, so that monitoring never waits for Hazelcast. Hazelcast's protocol is unauthenticated
 * in the community edition, so it only supplies the member list and the subscriptions. All fleet state travels on the event bus.
 */
@NullMarked
package io.quorumwatch.fleet.transport.hazelcast;

import org.jspecify.annotations.NullMarked;
