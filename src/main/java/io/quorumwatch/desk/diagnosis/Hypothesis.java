package io.quorumwatch.desk.diagnosis;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.state.history.Episodes;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A cause that may be the one, with what was found about it.
 *
 * @param cause what it would be
 * @param subject the member or link that it is about; null for the cluster as a whole
 * @param required what must be true for it
 * @param supporting what speaks for it when it is true
 * @param excluding what rules it out when it is true
 * @param next the next step
 * @param reach which symptoms it can have brought about, by the time at which they began
 * @param proof what proves it when all of it is true; empty for a hypothesis that is never more than a guess
 */
public record Hypothesis(
        String cause,
        @Nullable String subject,
        List<Fact> required,
        List<Fact> supporting,
        List<Fact> excluding,
        Supplier<Step> next,
        Reach reach,
        List<Fact> proof) {

    /**
     * @param from what began before is not its doing; null while that may be
     * @param happenedAt when it happened, where it is over at once; null for what stands
     * @param overAt from when on nothing that begins is its doing; null while that may be
     * @param tentative whether it rests on nothing but what has not been true for long enough to fire
     * @param ended whether the fault is known to be repaired, so that it only explains symptoms that have yet to clear
     * @param inNetwork whether it is a fault of the network, which ends only when the members exchange entries again
     */
    public record Reach(
            @Nullable Instant from,
            @Nullable Instant happenedAt,
            @Nullable Instant overAt,
            boolean tentative,
            boolean ended,
            boolean inNetwork) {

        public static final Reach ALL = new Reach(null, null, null, false);
        public static final Reach NETWORK = new Reach(null, null, null, false, false, true);

        public Reach(
                @Nullable Instant from, @Nullable Instant happenedAt, @Nullable Instant overAt, boolean tentative) {
            this(from, happenedAt, overAt, tentative, false, false);
        }

        public Reach endedIf(boolean repaired) {
            return new Reach(from, happenedAt, overAt, tentative, repaired, inNetwork);
        }

        /**
         * This reach for a fault that comes and goes: between two interruptions, it causes nothing new.
         *
         * @hidden
         */
        public Reach during(Episodes episodes) {
            Instant quietSince = episodes.endedAt();
            Instant end = quietSince == null ? null : quietSince.plus(CaseFile.SETTLES);
            return new Reach(from, happenedAt, end, tentative, ended, inNetwork);
        }

        /** Whether it can have produced a symptom that began at this time. */
        public boolean covers(Instant began) {
            return (from == null || !began.isBefore(from)) && (overAt == null || began.isBefore(overAt));
        }
    }

    public Hypothesis(
            String cause,
            @Nullable String subject,
            List<Fact> required,
            List<Fact> supporting,
            List<Fact> excluding,
            Supplier<Step> next) {
        this(cause, subject, required, supporting, excluding, next, Reach.ALL);
    }

    /** A guess, unless {@link #provenBy} adds a proof. */
    public Hypothesis(
            String cause,
            @Nullable String subject,
            List<Fact> required,
            List<Fact> supporting,
            List<Fact> excluding,
            Supplier<Step> next,
            Reach reach) {
        this(cause, subject, required, supporting, excluding, next, reach, List.of());
    }

    public Hypothesis {
        proof = List.copyOf(proof);
        required = List.copyOf(required);
        supporting = List.copyOf(supporting);
        excluding = List.copyOf(excluding);
    }

    /** A cause that these facts prove. */
    public static Hypothesis proven(String cause, @Nullable String subject, List<Fact> facts, Supplier<Step> next) {
        return new Hypothesis(cause, subject, facts, facts, List.of(), next).provenBy(facts);
    }

    /** A cause that these facts suggest, without excluding others. */
    public static Hypothesis likely(String cause, @Nullable String subject, List<Fact> facts, Supplier<Step> next) {
        return new Hypothesis(cause, subject, facts, List.of(), List.of(), next);
    }

    /** Returns this hypothesis with the facts that, together with the required ones, prove it. */
    public Hypothesis provenBy(List<Fact> facts) {
        return new Hypothesis(cause, subject, required, supporting, excluding, next, reach, facts);
    }

    /** Returns this hypothesis with its required facts as the proof, if they leave no other explanation. */
    public Hypothesis provenIf(boolean conclusive) {
        return conclusive ? provenBy(required) : this;
    }

    /** Whether it has a proof, and that and all required facts are observed. */
    public boolean isProven() {
        return !proof.isEmpty()
                && !reach.tentative()
                && !ruledOut()
                && proof.stream().allMatch(Fact::isTrue)
                && required.stream().allMatch(Fact::isTrue);
    }

    /**
     * Whether something that it needs is known not to be so.
     *
     * @hidden
     */
    public boolean isNotSo() {
        return anyIs(Truth.FALSE, required);
    }

    /**
     * Whether something is known to be true that cannot be when it is the cause.
     *
     * @hidden
     */
    public boolean ruledOut() {
        return anyIs(Truth.TRUE, excluding);
    }

    /**
     * How well it is supported; null when it is ruled out or nothing that it needs is known to be true.
     *
     * @hidden
     */
    @Nullable
    public Likelihood likelihood() {
        if (ruledOut() || anyIs(Truth.FALSE, required) || !anyIs(Truth.TRUE, required)) {
            return null;
        }
        if (anyIs(Truth.UNKNOWN, required)) {
            return Likelihood.POSSIBLE;
        }
        return anyIs(Truth.TRUE, supporting) ? Likelihood.VERY_LIKELY : Likelihood.LIKELY;
    }

    private static boolean anyIs(Truth truth, List<Fact> facts) {
        for (Fact fact : facts) {
            if (fact.truth() == truth) {
                return true;
            }
        }
        return false;
    }
}
