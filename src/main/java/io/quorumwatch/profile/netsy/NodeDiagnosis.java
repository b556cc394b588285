package io.quorumwatch.profile.netsy;

import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Faults of a single node that no condition proves by itself: stuck loading, a failed start, and a Primary that object storage took down. */
public final class NodeDiagnosis implements Diagnosis {

    static final String LOADING = "loading-stuck";
    private static final String BOOTSTRAP = "bootstrap-failed";
    private static final String STORAGE = "object-storage-failing";

    /** A restarted node normally loads within a few seconds. */
    private static final Duration NORMAL_LOADING = Duration.ofSeconds(20);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase node : file.committee()) {
            List<Fact> stuck = List.of(stuckLoading(node, now));
            hypotheses.add(new Hypothesis(
                            LOADING,
                            node.name(),
                            stuck,
                            logged(node, "loading-stage-started"),
                            List.of(),
                            () -> Step.of(LOADING, node)
                                    .with("stage", stage(node))
                                    .with("awaits_primary", awaitsPrimary(node, now)))
                    .provenBy(stuck));
            hypotheses.add(stoppedByStorage(node));
            hypotheses.add(failedStart(node));
        }
        return hypotheses;
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        MemberCase node = file.member(other.subject());
        if (node == null) {
            return List.of();
        }
        return switch (other.cause()) {
            case Cause.MEMBER_NEVER_JOINED, Cause.MEMBER_RESTARTED ->
                List.of(stuckLoading(node, now), bootstrapFailed(node));
            case Cause.MEMBER_STOPPED, LOADING, "local-db-rebuilt" -> List.of(bootstrapFailed(node));
            default -> List.of();
        };
    }

    private static Hypothesis failedStart(MemberCase node) {
        List<Fact> proof = new ArrayList<>(List.of(bootstrapFailed(node)));
        proof.addAll(logged(node, BOOTSTRAP));
        LogEvent failure = node.events().lastEvent(BOOTSTRAP);
        String error = failure == null ? null : failure.field("error");
        Step step = Step.of(BOOTSTRAP, node);
        return Hypothesis.proven(
                BOOTSTRAP,
                node.name(),
                proof,
                () -> error != null && error.contains("integrity") ? step.with("integrity_error", true) : step);
    }

    /** Holds until the node has loaded, so that a supervisor's next attempt does not hide the failure. */
    private static Fact bootstrapFailed(MemberCase node) {
        LogEvent failure = node.events().lastEvent(BOOTSTRAP);
        LogEvent loaded = node.events().lastEvent("catch-up-finished");
        MemberReading last = node.page();
        boolean failed = failure != null
                && (loaded == null || loaded.at().isBefore(failure.at()))
                && (last == null
                        || !last.signals().isTrue(Signal.IN_GROUP)
                        || last.askedAt().isBefore(failure.at()));
        return Fact.of(
                failed,
                () -> "the last start of " + node.name() + " failed",
                () -> "no start of " + node.name() + " has failed since it last loaded");
    }

    static Fact stuckLoading(MemberCase node, Instant now) {
        // A node of another cluster has not joined either, but none of its state is read.
        boolean ours = !Double.isNaN(node.signal(Signal.DEGRADED));
        return Fact.of(
                ours && node.outsideFor(NORMAL_LOADING, now),
                () -> node.name() + " is still in the " + stage(node) + " stage of loading",
                () -> node.name() + " is not stuck loading");
    }

    /** A loading node retries the Primary of its registration every second, and never learns of another. */
    private static boolean awaitsPrimary(MemberCase node, Instant now) {
        LogEvent retry = node.events().lastEvent("stream-ended");
        return retry != null && now.isBefore(retry.at().plus(NORMAL_LOADING));
    }

    private static String stage(MemberCase node) {
        return lastSignals(node).isTrue("registration-completed") ? "backfill" : "registration";
    }

    /** One failed synchronous write makes the Primary drain, and it may exit before the next scrape. */
    private static Hypothesis stoppedByStorage(MemberCase node) {
        LogEvent error = node.events().lastEvent("storage-error");
        MemberReading last = node.page();
        boolean failed = lastSignals(node).get(StorageErrors.SIGNAL) > 0
                || (error != null && last != null && error.at().isAfter(last.askedAt()));
        List<Fact> proof = new ArrayList<>();
        proof.add(Fact.of(
                failed && (node.gone() || node.signal(Signal.CHANGES_LEAD) == 1),
                () -> "the last object storage write of " + node.name() + " failed, and it stopped accepting writes",
                () -> "object storage is not blocking " + node.name()));
        proof.addAll(logged(node, "storage-error"));
        return Hypothesis.proven(STORAGE, node.name(), proof, () -> Step.of(STORAGE, node));
    }

    /** The signals of the last successful scrape, also of a node that has stopped since. */
    static Signals lastSignals(MemberCase node) {
        MemberReading reading = node.page();
        return reading == null ? Signals.NONE : reading.signals();
    }

    static List<Fact> logged(MemberCase node, String event) {
        LogEvent last = node.events().lastEvent(event);
        return last == null ? List.of() : List.of(Fact.observed(() -> node.name() + " logged: " + last.line()));
    }
}
