package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One cause with one subject, as it competes in a review.
 *
 * @param explained the firing conditions that it explains
 */
record Candidate(
        CauseId id,
        Status status,
        Likelihood likelihood,
        Evidence evidence,
        Step step,
        List<Verdict> explained,
        Hypothesis.Reach reach) {

    record CauseId(String cause, @Nullable String subject) {

        static final CauseId UNKNOWN = new CauseId(Cause.UNKNOWN, null);

        /** Whether the cause is one fault of the cluster, whichever members it currently points to. */
        static boolean isClusterWide(String cause) {
            return cause.equals(Cause.UNKNOWN) || cause.equals(Cause.NETWORK_PARTITION);
        }

        boolean isOnSameMember(CauseId other) {
            return subject != null && subject.equals(other.subject);
        }
    }

    /** Of the candidates that explain equally severe conditions, the lower tier ranks first. */
    enum Status {
        /** The evidence shows it now. */
        ACTIVE(0),
        /** Established earlier; the evidence shows neither that it continues nor that it has ended. */
        EARLIER(1),
        /** Its evidence is gone, but its member or cluster has not served since. */
        AWAITING_SERVICE(1),
        /** Established earlier, and it has ended. */
        RECOVERED(1),
        /** The evidence shows it, but it may be a side effect of another cause or of the recovery. */
        SECONDARY(2),
        /** A self-explanatory condition that stands in as its own cause. */
        FALLBACK(3),
        /** A fact that it requires cannot be observed. */
        GUESS(4),
        UNKNOWN(5);

        final int tier;

        Status(int tier) {
            this.tier = tier;
        }

        /** Whether it only fills in until a better explanation is found. */
        boolean isProvisional() {
            return tier >= FALLBACK.tier;
        }

        boolean isPast() {
            return tier == RECOVERED.tier;
        }
    }

    boolean is(String cause) {
        return id.cause().equals(cause);
    }

    /** Whether it is a lasting fault that the evidence clearly shows now. */
    boolean isCertain() {
        return status == Status.ACTIVE
                && likelihood == Likelihood.VERY_LIKELY
                && !reach.tentative()
                && reach.happenedAt() == null;
    }

    /** Whether its fault lasts and is more than a guess or a side effect. */
    boolean needsAction(Runbook runbook) {
        CauseSpec spec = runbook.cause(id.cause());
        return !isDormant()
                && (reach.happenedAt() == null || status == Status.AWAITING_SERVICE)
                && switch (status) {
                    case ACTIVE, FALLBACK, AWAITING_SERVICE -> true;
                    case EARLIER -> !explained.isEmpty();
                    case SECONDARY ->
                        spec != null && !spec.when().isEmpty() && spec.likelihood() == Likelihood.VERY_LIKELY;
                    case UNKNOWN -> explained.stream().anyMatch(verdict -> !verdict.recovering());
                    case RECOVERED, GUESS -> false;
                };
    }

    /** Whether the fault has ended, or comes and goes and is absent at this moment. */
    boolean isDormant() {
        return status == Status.RECOVERED
                || (reach.overAt() != null && status != Status.AWAITING_SERVICE && !is(Cause.PLANNED_WORK));
    }

    Candidate as(Status other) {
        return as(other, step);
    }

    Candidate as(Status other, Step next) {
        return new Candidate(id, other, likelihood, evidence, next, explained, reach);
    }

    boolean explains(Topic topic) {
        return explained.stream().anyMatch(verdict -> verdict.topic().equals(topic));
    }

    long conditionCount() {
        return explained.stream().map(Verdict::condition).distinct().count();
    }

    /** Adds the evidence and conditions of another candidate. */
    Candidate plus(Candidate other) {
        return new Candidate(
                id,
                status,
                likelihood,
                evidence.plus(other.evidence),
                step,
                Stream.concat(explained.stream(), other.explained.stream())
                        .distinct()
                        .toList(),
                reach);
    }
}
