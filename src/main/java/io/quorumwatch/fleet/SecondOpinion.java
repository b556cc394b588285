package io.quorumwatch.fleet;

import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether failed scrapes of one cluster are this agent's own fault.
 *
 * <p>The agent publishes a token for its failure. A peer refutes the token with scrapes that began after it received it. The agent is cut off
 * if a scrape that began after the refutation fails again. Neither the start nor the end of a real outage produces that sequence, and no
 * two clocks are compared.
 */
final class SecondOpinion {

    /** The allowance for messages, in addition to the time for scrapes. */
    private static final Duration EXCHANGE_TIME = Duration.ofSeconds(3);

    private final String watch;
    private long failures;
    private Set<String> unreachable = Set.of();
    private Map<String, Instant> tokensReceivedAt = Map.of();
    private @Nullable Instant refutedAt;
    private @Nullable Long waitingSinceNanos;

    /** The members that only this agent could not reach, as long as the resulting conditions are suppressed. */
    private Set<String> disputed = Set.of();

    private @Nullable Incident reported;
    private boolean unanimous;

    /** The observation without what is suppressed. */
    record Result(Reachability reachability, @Nullable Incident incident, List<Verdict> verdicts) {}

    SecondOpinion(String watch, @Nullable Incident inherited) {
        this.watch = watch;
        reported = inherited;
    }

    /** Compares the local observation with those of the other ready watchers. */
    Result evaluate(Observation local, List<Reachability> peers, Instant now, long nanos) {
        if (!unreachable.containsAll(local.failed().keySet())) {
            failures++;
            refutedAt = null;
        }
        unreachable = Set.copyOf(local.failed().keySet());
        String failure = watch + "/" + failures;
        Set<String> confirmed = confirm(local, peers, failure, now);
        Incident open = local.open();
        List<Verdict> verdicts = local.verdicts();
        if (open != null && (!confirmed.isEmpty() || hasRecovered())) {
            reported = withoutUnreachability(open, local.catalogue());
            verdicts = verdicts.stream()
                    .filter(verdict -> !local.catalogue().secondOpinion(verdict.condition()))
                    .toList();
            disputed = confirmed.isEmpty() ? disputed : confirmed;
            waitingSinceNanos = null;
        } else if (open == null || !awaitsPeers(local, open, peers, nanos)) {
            reported = local.incident();
            disputed = Set.of();
            waitingSinceNanos = null;
        }
        unanimous = peers.stream().allMatch(peer -> peer.unreachable().equals(unreachable));
        boolean cutOff = !confirmed.isEmpty() || !disputed.isEmpty();
        return new Result(
                new Reachability(local.reached().size(), unreachable, failure, refute(local, peers, now), cutOff),
                reported,
                verdicts);
    }

    /** Whether no exchange is under way, so that neither time nor a repeated scrape changes the result. */
    boolean isSettled() {
        return unanimous && disputed.isEmpty();
    }

    /** Whether the agent reaches the members again. The suppressed conditions are in their recovery period and must be discarded. */
    boolean hasRecovered() {
        return !disputed.isEmpty() && Collections.disjoint(disputed, unreachable);
    }

    private Set<String> confirm(Observation local, List<Reachability> peers, String failure, Instant now) {
        Set<String> members = new HashSet<>();
        peers.stream()
                .filter(peer -> peer.refutes().contains(failure))
                .forEach(peer -> members.addAll(excess(unreachable, peer.unreachable())));
        Instant since = Objects.requireNonNullElse(refutedAt, now);
        refutedAt = members.isEmpty() ? null : since;
        return members.stream().anyMatch(member -> beganAfter(local.failed(), member, since)) ? members : Set.of();
    }

    private Set<String> refute(Observation local, List<Reachability> peers, Instant now) {
        Map<String, Instant> received = new HashMap<>();
        Set<String> refuted = new HashSet<>();
        for (Reachability peer : peers) {
            Instant at = tokensReceivedAt.getOrDefault(peer.failure(), now);
            received.put(peer.failure(), at);
            Instant since = Instants.later(at, now.minus(local.freshFor()));
            Set<String> members = excess(peer.unreachable(), unreachable);
            if (!members.isEmpty() && members.stream().allMatch(member -> beganAfter(local.reached(), member, since))) {
                refuted.add(peer.failure());
            }
        }
        tokensReceivedAt = received;
        return refuted;
    }

    /** Delays new unreachability conditions for a bounded time while a peer may still refute them. */
    private boolean awaitsPeers(Observation local, Incident open, List<Reachability> peers, long nanos) {
        boolean contested = !disputed.isEmpty()
                || peers.stream()
                        .anyMatch(
                                peer -> !excess(unreachable, peer.unreachable()).isEmpty());
        if (!contested || IncidentRules.covers(reported, open)) {
            return false;
        }
        Incident other = withoutUnreachability(open, local.catalogue());
        if (other != null && !IncidentRules.covers(reported, other)) {
            return false;
        }
        if (waitingSinceNanos == null) {
            waitingSinceNanos = nanos;
        }
        return nanos - waitingSinceNanos < local.freshFor().plus(EXCHANGE_TIME).toNanos();
    }

    /** Returns what only {@code worse} contains; nothing unless it contains all of {@code better}, so two agents never excuse each other. */
    private static Set<String> excess(Set<String> worse, Set<String> better) {
        return worse.containsAll(better)
                ? worse.stream().filter(member -> !better.contains(member)).collect(Collectors.toSet())
                : Set.of();
    }

    private static boolean beganAfter(Map<String, Instant> scrapes, String member, Instant time) {
        return scrapes.getOrDefault(member, Instant.MIN).isAfter(time);
    }

    /** Returns null if no firing condition remains. */
    private static @Nullable Incident withoutUnreachability(Incident incident, Catalogue catalogue) {
        List<IncidentCondition> kept = incident.conditions().stream()
                .filter(condition -> condition.firing() && !catalogue.secondOpinion(condition.condition()))
                .map(SecondOpinion::withoutUniverseInhibition)
                .toList();
        if (kept.isEmpty()) {
            return null;
        }
        return new Incident(
                        incident.watched(),
                        incident.id(),
                        incident.state(),
                        incident.at(),
                        incident.openedAt(),
                        null,
                        kept.get(0).severity(),
                        kept,
                        kept.stream().map(incident::causeOf).distinct().toList())
                .withSituations(Situation.explaining(incident, kept));
    }

    /** A suppressed universe incident cannot page in place of the condition. */
    private static IncidentCondition withoutUniverseInhibition(IncidentCondition each) {
        return each.heldBackBy() == HeldBackBy.UNIVERSE_INCIDENT
                ? new IncidentCondition(
                        each.condition(),
                        each.subject(),
                        each.severity(),
                        each.since(),
                        true,
                        null,
                        each.flapping(),
                        false)
                : each;
    }
}
