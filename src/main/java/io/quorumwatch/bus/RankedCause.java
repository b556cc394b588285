package io.quorumwatch.bus;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One cause of an incident, as the runbook ranks it on what is known.
 *
 * @param cause its key, for example {@code member-stopped} (design, section 12)
 * @param likelihood how well it is supported
 * @param subjects the members or links that it is about, sorted; empty for the cluster as a whole
 * @param supporting the facts that speak for it, with values and times
 * @param against the facts that speak against it
 * @param unknown what would have to be known to be surer
 * @param next the next command or step, with the cluster's own names filled in
 * @param explains the keys of the incident's conditions that it explains, sorted
 * @param recovered whether the fault has ended; the cause stays listed so that the incident keeps its root cause
 * @param headline the cause as part of a sentence, such as "etcd-2 has stopped"; null if no cause is known, and from an older agent
 * @param disruptive whether the next step stops a member that serves, or can lose data
 * @param alternative whether it is only another possible explanation of what a cause before it explains
 * @param restarts the members that the next step declares to restart, sorted; it may leave the choice among them to the reader
 * @param proven whether the evidence proves it. Otherwise it is a guess, and its next step only says what to check. False for
 *     {@link #UNKNOWN}, and from an older agent
 * @param firstStep what a message shows instead of {@code next}; null if it shows all of that, as once resolved or from an older agent
 */
public record RankedCause(
        String cause,
        Likelihood likelihood,
        List<String> subjects,
        List<String> supporting,
        List<String> against,
        List<String> unknown,
        String next,
        List<String> explains,
        boolean recovered,
        @Nullable String headline,
        boolean disruptive,
        boolean alternative,
        List<String> restarts,
        boolean proven,
        @Nullable FirstStep firstStep) {

    /** The key of the honest answer. */
    public static final String UNKNOWN = "unknown";

    public RankedCause {
        subjects = List.copyOf(subjects);
        supporting = List.copyOf(supporting);
        against = List.copyOf(against);
        unknown = List.copyOf(unknown);
        explains = List.copyOf(explains);
        restarts = List.copyOf(restarts);
    }

    /** A cause without a headline, whose step is not disruptive. */
    public RankedCause(
            String cause,
            Likelihood likelihood,
            List<String> subjects,
            List<String> supporting,
            List<String> against,
            List<String> unknown,
            String next,
            List<String> explains,
            boolean recovered) {
        this(
                cause,
                likelihood,
                subjects,
                supporting,
                against,
                unknown,
                next,
                explains,
                recovered,
                null,
                false,
                false,
                List.of(),
                false,
                null);
    }

    /** An active cause that is not linked to conditions. */
    public RankedCause(
            String cause,
            Likelihood likelihood,
            List<String> subjects,
            List<String> supporting,
            List<String> against,
            List<String> unknown,
            String next) {
        this(cause, likelihood, subjects, supporting, against, unknown, next, List.of(), false);
    }

    /** Whether it names a cause without proof. One that only restates a condition of the incident claims nothing. */
    public boolean guessed() {
        return !proven && !cause.equals(UNKNOWN) && !explains.contains(cause);
    }

    /** Returns this cause as a proven one. */
    public RankedCause asProven() {
        return new RankedCause(
                cause,
                likelihood,
                subjects,
                supporting,
                against,
                unknown,
                next,
                explains,
                recovered,
                headline,
                disruptive,
                alternative,
                restarts,
                true,
                firstStep);
    }

    /** Returns this cause with another step, which restarts nothing. */
    public RankedCause withHarmlessStep(String step) {
        return new RankedCause(
                cause,
                likelihood,
                subjects,
                supporting,
                against,
                unknown,
                step,
                explains,
                recovered,
                headline,
                false,
                alternative,
                List.of(),
                proven,
                null);
    }

    /** Returns this cause with a caveat added to its step. The caveat replaces a first step that orders a restart. */
    public RankedCause withNote(String note) {
        return new RankedCause(
                cause,
                likelihood,
                subjects,
                supporting,
                against,
                unknown,
                next + " " + note,
                explains,
                recovered,
                headline,
                disruptive,
                alternative,
                restarts,
                proven,
                firstStep != null && firstStep.restarts()
                        ? FirstStep.of(note + " Read the full procedure before any restart.")
                        : firstStep);
    }
}
