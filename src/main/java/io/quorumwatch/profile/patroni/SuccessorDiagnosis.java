package io.quorumwatch.profile.patroni;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.picture.Leadership;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The primary is gone and its lock is free, but Patroni may promote none of the running replicas. */
public final class SuccessorDiagnosis implements Diagnosis {

    private static final String CAUSE = "no-successor";
    private static final double MEGABYTE = 1e6;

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
        List<Fact> obstacles = replicas.stream()
                .flatMap(replica -> obstacle(replica, primary).stream())
                .map(text -> Fact.observed(() -> text))
                .toList();
        if (obstacles.size() < replicas.size()
                || replicas.isEmpty()
                || leadership.kind() != Leadership.Kind.NONE
                || replicas.stream().anyMatch(replica -> signals(replica).get("locked") != 0)) {
            // This proposes nothing, but only a primary ends the fault, and not a missed scrape of a replica.
            Fact unseen = Fact.unknown(() -> "whether a replica can be promoted");
            return List.of(Hypothesis.likely(CAUSE, null, List.of(unseen), () -> Step.of(CAUSE, primary)));
        }

        MemberCase candidate = Collections.min(
                replicas,
                Comparator.comparingDouble((MemberCase replica) -> lag(replica, primary))
                        .thenComparing(MemberCase::name));
        Step step =
                Step.of(CAUSE, primary).with("candidate", candidate.name()).with("loss", loss(lag(candidate, primary)));
        return List.of(Hypothesis.proven(CAUSE, null, obstacles, () -> step));
    }

    private static Optional<String> obstacle(MemberCase replica, MemberCase primary) {
        Signals signals = signals(replica);
        if (signals.isTrue("paused")) {
            return Optional.of(replica.name() + " reports that failover is paused");
        }
        if (signals.isFalse(Signal.CAN_LEAD)) {
            return Optional.of(replica.name() + " is excluded by its tags, its watchdog or synchronous mode");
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

    private static String loss(double bytes) {
        return bytes >= MEGABYTE
                ? "at least " + (long) (bytes / MEGABYTE) + " MB of writes"
                : "any writes that were not replicated";
    }

    private static Signals signals(MemberCase member) {
        return member.history().observed().signals();
    }
}
