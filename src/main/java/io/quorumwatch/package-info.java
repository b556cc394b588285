/**
 * Quorumwatch monitors Raft-like clusters, and says whether each is healthy, why not, and what to do next.
 *
 * <p>Data flows through the packages in this order: {@code source}, {@code profile}, {@code state}, {@code watcher}, {@code health},
 * {@code incident}, and then {@code notify}, {@code web}, {@code metrics} and {@code log}. {@link io.quorumwatch.Agent} starts and stops
 * their verticles.
 */
@NullMarked
package io.quorumwatch;

import org.jspecify.annotations.NullMarked;
