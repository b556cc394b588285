package io.quorumwatch.profile.patroni;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.incident.diagnosis.StartOrder;
import io.quorumwatch.state.picture.Leadership;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The primary is gone and its lock is free, but Patroni may promote none of the running replicas. */
public final class SuccessorDiagnosis implements Diagnosis {

    private static final String CAUSE = "no-successor";
    private static final String WATCHDOG_FAILED = "watchdog-failed";
    private static final double MEGABYTE = 1e6;

    /** Nodes that were last scraped within this time of each other may have failed together. */
    private static final Duration SAME_FAILURE = Duration.ofSeconds(30);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        Leadership leadership = file.state().picture(now).leadership();
        MemberCase primary = file.member(leadership.last());
        if (primary == null || primary.answers() || !leadership.leaders().isEmpty()) {
            return List.of();
        }

        List<MemberCase> replicas = file.committee().stream()
                .filter(member -> member.answers() && member.claim().isInGroup())
                .toList();
        List<MemberCase> absent = file.committee().stream()
                .filter(member -> !member.name().equals(primary.name()) && !replicas.contains(member))
                .toList();
        List<Fact> obstacles = replicas.stream()
                .flatMap(replica -> obstacle(replica, primary, absent).stream())
                .map(text -> Fact.observed(() -> text))
                .toList();
        if (obstacles.size() < replicas.size()
                || replicas.isEmpty()
                || leadership.kind() != Leadership.Kind.NONE
                || replicas.stream().anyMatch(replica -> signals(replica).get("locked") != 0)) {
            // This proposes nothing, but only a primary ends the fault, and not a missed scrape of a replica.
            Fact unseen = Fact.unknown(() -> "whether a replica can be promoted");
            return List.of(Hypothesis.likely(CAUSE, null, List.of(unseen), () -> stepFor(primary, file, now)));
        }

        MemberCase candidate = Collections.min(
                replicas,
                Comparator.comparingDouble((MemberCase replica) -> lag(replica, primary))
                        .thenComparing(MemberCase::name));
        Step step = stepFor(primary, file, now)
                .with("candidate", candidate.name())
                .with("loss", loss(candidate, primary, replicas));
        return List.of(Hypothesis.proven(
                CAUSE,
                null,
                obstacles,
                () -> withFailedWatchdogs(withBetterReplicas(step, absent, candidate, primary), replicas)));
    }

    private static Step stepFor(MemberCase primary, CaseFile file, Instant now) {
        Step step = Step.of(CAUSE, primary);
        return StartOrder.replace(step, file, now).orElse(step);
    }

    private static Step withFailedWatchdogs(Step step, List<MemberCase> replicas) {
        List<String> failed = replicas.stream()
                .filter(replica -> signals(replica).isTrue(WATCHDOG_FAILED))
                .map(MemberCase::name)
                .toList();
        return failed.isEmpty()
                ? step
                : step.with("watchdog_failed", failed).with("watchdog_failed_described", Prose.list(failed));
    }

    /** Adds the absent replicas that can have writes which the candidate lacks. */
    private static Step withBetterReplicas(
            Step step, List<MemberCase> absent, MemberCase candidate, MemberCase primary) {
        Map<String, String> better = new TreeMap<>();
        for (MemberCase replica : absent) {
            advantage(replica, candidate, primary)
                    .ifPresent(reason -> better.put(replica.name(), replica.name() + " (" + reason + ")"));
        }
        return better.isEmpty()
                ? step
                : step.with("better_replicas", List.copyOf(better.keySet()))
                        .with("better_replicas_described", Fact.list(List.copyOf(better.values())));
    }

    /** Empty only if the replica had left before the primary, and the candidate has everything that it had then. */
    private static Optional<String> advantage(MemberCase replica, MemberCase candidate, MemberCase primary) {
        if (isSynchronous(replica)) {
            return Optional.of("it was a synchronous standby");
        }
        double lead = lag(candidate, replica);
        if (lead > 0) {
            return Optional.of("it was further ahead");
        }
        MemberReading own = replica.page();
        MemberReading last = primary.page();
        boolean leftEarlier = own != null
                && last != null
                && own.answeredAt().plus(SAME_FAILURE).isBefore(last.answeredAt());
        return leftEarlier && lead <= 0 ? Optional.empty() : Optional.of("it may be further ahead");
    }

    private static boolean isSynchronous(MemberCase replica) {
        return signals(replica).isTrue("synchronous");
    }

    private static Optional<String> obstacle(MemberCase replica, MemberCase primary, List<MemberCase> absent) {
        Signals signals = signals(replica);
        if (signals.isTrue("paused")) {
            return Optional.of(replica.name() + " reports that failover is paused");
        }
        if (signals.isTrue(WATCHDOG_FAILED)) {
            return Optional.of(replica.name() + " reports that its watchdog has failed");
        }
        if (signals.isFalse(Signal.CAN_LEAD)) {
            return Optional.of(replica.name() + " is excluded by its tags or synchronous mode");
        }
        // With quorum commit, that many standbys can have confirmed a write that no running one has.
        if (absent.stream().filter(SuccessorDiagnosis::isSynchronous).count() >= signals.get("synchronous-count")) {
            return Optional.of(replica.name() + " cannot compare its position with the absent synchronous standbys");
        }
        return lag(replica, primary) > signals.get("max-takeover-lag")
                ? Optional.of(replica.name() + " is further behind " + primary.name()
                        + " than maximum_lag_on_failover allows")
                : Optional.empty();
    }

    /** A lower bound, because the primary may have written more after its last scrape. */
    private static double lag(MemberCase replica, MemberCase primary) {
        return signals(primary).get(Signal.COMMIT_INDEX) - signals(replica).get(Signal.COMMIT_INDEX);
    }

    /** A restarted replica reports only the WAL that it has replayed, so the figure is in doubt if one had received more. */
    private static String loss(MemberCase candidate, MemberCase primary, List<MemberCase> replicas) {
        long megabytes = (long) (lag(candidate, primary) / MEGABYTE);
        if (megabytes < 1) {
            return "any writes that were not replicated";
        }
        String loss = "at least " + megabytes + " MB of writes";
        MemberCase furthest = Collections.max(replicas, Comparator.comparingDouble(SuccessorDiagnosis::received));
        double neverReceived = signals(primary).get(Signal.COMMIT_INDEX) - received(furthest);
        return neverReceived < megabytes * MEGABYTE
                ? loss + " unless they are recovered from " + furthest.name() + "'s WAL"
                : loss;
    }

    private static double received(MemberCase replica) {
        return replica.history().replication().highestIndex();
    }

    private static Signals signals(MemberCase member) {
        return member.history().observed().signals();
    }
}
