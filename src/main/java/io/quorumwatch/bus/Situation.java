package io.quorumwatch.bus;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A row of the table of situations that matches an incident. It gives a message its title and step.
 *
 * @param row the name of the row; {@link #NO_ROW} if it stands for a cause
 * @param cause the key of the cause or condition whose remedy it gives
 * @param subjects the members or links that it is about, sorted
 * @param explains the keys of the conditions that it accounts for, sorted
 * @param title a clause such as "m1 has stopped"; null if the incident's facts state what is observed
 * @param fact a further sentence for the message, such as a runbook's guess; null if there is none
 * @param next the whole procedure
 * @param firstStep what a message shows instead of {@code next}; null if it shows all of that
 * @param restarts the members whose restart it permits, sorted. Restart advice can still refuse them
 * @param proven whether it was observed directly. Otherwise its step only says what to check
 * @param disruptive whether the procedure stops a member that serves, or can lose data
 * @param urgent whether it comes before a page even as a warning, because waiting loses data
 */
public record Situation(
        String row,
        String cause,
        List<String> subjects,
        List<String> explains,
        @Nullable String title,
        @Nullable String fact,
        String next,
        @Nullable FirstStep firstStep,
        List<String> restarts,
        boolean proven,
        boolean disruptive,
        boolean urgent) {

    public static final String NO_ROW = "none";

    /** The condition that a situation explains if it can account for the present outage, even before that fires. */
    private static final String OUTAGE = "cluster-not-ready";

    /** The name of a condition, and of its own row. */
    private static final String CRASH_LOOP = "crash-loop";

    /** Such a page only counts what other faults have done. */
    private static final String REPEATED = "outages-repeated";

    /** The conditions whose cause is urgent where no row says so. */
    private static final Set<String> URGENT =
            Set.of("split-brain-risk", "primary-without-lock", "own-cluster", "history-lost", "history-rewritten");

    public Situation {
        subjects = List.copyOf(subjects);
        explains = List.copyOf(explains);
        restarts = List.copyOf(restarts);
    }

    /**
     * Returns the incident's situations in the order of the table; never empty. Its causes stand in where it has none: once it is
     * resolved, for the agent's own incidents, and from an agent before 0.7.0.
     */
    public static List<Situation> of(Incident incident) {
        if (!incident.situations().isEmpty()) {
            return incident.situations();
        }
        return incident.causes().stream()
                .filter(cause -> !cause.alternative() || cause.equals(incident.firstCause()))
                .map(cause -> of(cause, incident))
                .sorted(Comparator.comparing(Situation::urgent)
                        .thenComparing(Situation::restoresService)
                        .thenComparing(each -> each.proven() && each.explains().contains("member-down"))
                        .reversed())
                .toList();
    }

    /** The facts say more exactly how a member has stopped. An incident without an impact has none, so it shows the cause's evidence. */
    private static Situation of(RankedCause cause, Incident incident) {
        boolean present = !cause.guessed() && !cause.recovered();
        boolean refusing = cause.cause().equals("member-stopped")
                && incident.facts().stream().anyMatch(fact -> fact.kind() == IncidentFact.Kind.REFUSING);
        return new Situation(
                NO_ROW,
                cause.cause(),
                cause.subjects(),
                cause.explains(),
                present && !refusing ? cause.headline() : null,
                incident.impact() == null && !cause.guessed() ? String.join("; ", cause.supporting()) : null,
                cause.next(),
                cause.firstStep(),
                cause.recovered() || cause.likelihood() == Likelihood.POSSIBLE ? List.of() : cause.restarts(),
                cause.proven() && !cause.recovered(),
                cause.disruptive(),
                present && cause.explains().stream().anyMatch(URGENT::contains));
    }

    private boolean restoresService() {
        return firstStep != null && firstStep.restores();
    }

    /** Returns the situation that gives the title and the step: the first that is urgent, else that accounts for an outage or a page, or else the first. */
    public static Situation leading(List<Situation> situations, List<IncidentCondition> conditions) {
        List<IncidentCondition> pages = conditions.stream()
                .filter(each -> each.unplanned()
                        && !each.recovering()
                        && each.severity().pages())
                .filter(each -> !each.condition().equals(REPEATED))
                .toList();
        return situations.stream()
                .filter(situation -> situation.urgent
                        || situation.explainsOutage()
                        || (pages.stream().anyMatch(situation::explains) && !situation.hasYielded(situations)))
                .min(Comparator.comparing(situation -> !situation.urgent))
                .orElse(situations.get(0));
    }

    /** Whether it is a crash loop that the table has put behind another member's absence, because its own member serves. */
    private boolean hasYielded(List<Situation> situations) {
        return cause.equals(CRASH_LOOP)
                && !row.equals(CRASH_LOOP)
                && situations.subList(0, situations.indexOf(this)).stream()
                        .anyMatch(each -> each.explains.contains("member-down")
                                && !each.subjects.isEmpty()
                                && Collections.disjoint(each.subjects, subjects));
    }

    /** Returns those of the incident's situations that account for any of these conditions. */
    public static List<Situation> explaining(Incident incident, List<IncidentCondition> conditions) {
        return incident.situations().stream()
                .filter(situation -> conditions.stream().anyMatch(situation::explains))
                .toList();
    }

    /** Whether it accounts for the condition. */
    public boolean explains(IncidentCondition condition) {
        return explains.contains(condition.condition());
    }

    /** Returns this situation with another procedure, and the restarts that it permitted before. */
    public Situation withStep(String procedure, @Nullable FirstStep first, boolean isDisruptive) {
        return new Situation(
                row, cause, subjects, explains, title, fact, procedure, first, restarts, proven, isDisruptive, urgent);
    }

    /** Returns this situation with another procedure, which permits no restart. */
    public Situation withHarmlessStep(String procedure) {
        return new Situation(
                row, cause, subjects, explains, title, fact, procedure, null, List.of(), proven, false, urgent);
    }

    /** Whether it can account for the present outage. */
    public boolean explainsOutage() {
        return explains.contains(OUTAGE);
    }
}
