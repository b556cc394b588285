package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.state.member.AuthorityExpiry;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One cause with one subject, as the evidence shows it.
 *
 * @param explained the firing conditions that it explains
 */
public record Candidate(
        CauseId id,
        Phase phase,
        Basis basis,
        Likelihood likelihood,
        Evidence evidence,
        Step step,
        List<Verdict> explained,
        Hypothesis.Reach reach) {

    public record CauseId(String cause, @Nullable String subject) {

        /** Whether the cause is one fault of the cluster, whichever members it currently points to. */
        static boolean isClusterWide(String cause) {
            return cause.equals(Cause.UNKNOWN) || cause.equals(Cause.NETWORK_PARTITION);
        }

        boolean isOnSameMember(CauseId other) {
            return subject != null && subject.equals(other.subject);
        }
    }

    /** How far the fault has got. */
    public enum Phase {
        /** The evidence shows it now. */
        PRESENT,
        /** It was found earlier, and its end is not proven: the evidence is unclear, or its member or cluster has not served since. */
        UNCONFIRMED,
        ENDED
    }

    /** What the cause rests on, the strongest first. */
    public enum Basis {
        /** Its declared proof was observed. */
        PROOF,
        /** A firing condition that is a fault in itself. */
        CONDITION,
        /** All that it requires was observed, but other faults look the same. */
        INFERENCE,
        /** A firing condition that only shows that some fault exists. */
        SYMPTOM,
        /** A fact that it requires cannot be observed. */
        POSSIBILITY,
        /** No cause is known. */
        NONE;

        boolean isProven() {
            return this == PROOF || this == CONDITION;
        }

        /** Whether it only fills in until a better explanation is found. */
        boolean isProvisional() {
            return compareTo(INFERENCE) > 0;
        }
    }

    /** A finding that rests on a direct observation, and so has no evidence to weigh. */
    public static Candidate observed(CauseId id, Basis basis, Step step, List<Verdict> explained) {
        return new Candidate(
                id, Phase.PRESENT, basis, Likelihood.LIKELY, Evidence.NONE, step, explained, Hypothesis.Reach.ALL);
    }

    public boolean is(String cause) {
        return id.cause().equals(cause);
    }

    public boolean isProven() {
        return basis.isProven();
    }

    /** Whether it only restates a firing condition, so that its step follows from an observation. */
    public boolean restatesCondition() {
        return explained.stream().anyMatch(verdict -> is(verdict.condition()));
    }

    /** The members or links that it points to. The agent's {@code ca-file} is no member's fault, whichever handshake has shown its expiry. */
    public Stream<String> subjects() {
        if (step.details().containsKey(AuthorityExpiry.EVIDENCE)) {
            return Stream.empty();
        }
        return is(Cause.UNKNOWN)
                ? explained.stream().flatMap(verdict -> UnknownCause.lateMembers(verdict).stream())
                : Stream.ofNullable(CauseId.isClusterWide(id.cause()) ? step.member() : id.subject());
    }

    /** Whether the whole remedy applies, and not only its checks: it follows from a proof, or from an observation. */
    boolean mayAct() {
        return isProven()
                || basis == Basis.NONE
                || step.remedy().startsWith(Cause.UNKNOWN + ".")
                || restatesCondition();
    }

    Candidate in(Phase other, Evidence facts, List<Verdict> conditions) {
        return new Candidate(id, other, basis, likelihood, facts, step, conditions, reach);
    }

    /** Adds the evidence and conditions of another candidate. */
    Candidate plus(Candidate other) {
        return plus(other.evidence, other.explained);
    }

    Candidate plus(Evidence more, List<Verdict> conditions) {
        List<Verdict> all = Stream.concat(explained.stream(), conditions.stream())
                .distinct()
                .toList();
        return new Candidate(id, phase, basis, likelihood, evidence.plus(more), step, all, reach);
    }
}
