/**
 * The guard: an admission webhook that delays deletions and evictions of pods until they do not reduce what serves. {@code GuardServer}
 * speaks the protocol, {@code PodGuard} gathers the facts into a {@code Situation}, and {@code GuardRules} decides. {@code Retries} and
 * {@code Stalls} look after callers that do not retry.
 */
@NullMarked
package io.quorumwatch.guard;

import org.jspecify.annotations.NullMarked;
