/** Follows one cluster on the event bus. {@code ClusterSubscription} and {@code ClusterReport} are the API; the endpoint is internal. */
@NullMarked
package io.quorumwatch.subscriber;

import org.jspecify.annotations.NullMarked;
