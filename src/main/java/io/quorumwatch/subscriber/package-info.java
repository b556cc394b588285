/** Follows one cluster on the event bus. Every public type is supported API, except for {@code ClusterEndpoint}. */
@NullMarked
package io.quorumwatch.subscriber;

import org.jspecify.annotations.NullMarked;
