package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.incident.diagnosis.Cause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Selects from an incident what the reader needs for the next action. It leaves out whole sentences, and never cuts one. Pure. */
public final class MessageComposer {

    /** As guesses, these only repeat that a member or a link does not respond. */
    private static final Set<String> RESTATEMENTS = Set.of(
            Cause.MEMBER_STOPPED,
            Cause.MEMBER_FROZEN,
            Cause.MEMBER_STARVED,
            Cause.WATCHER_CUT_OFF,
            Cause.NETWORK_PARTITION,
            Cause.LINK_CUT,
            Cause.LINK_ONE_WAY,
            "client-requests-failing");

    private static final Duration STILL_ON_SCREEN = Duration.ofMinutes(5);

    private final IncidentSummary summary;
    private final Incident incident;
    private final Observations observations;
    private final RankedCause urgent;

    public MessageComposer(IncidentSummary summary) {
        this.summary = summary;
        incident = summary.incident();
        observations = new Observations(summary);
        urgent = new StepChoice(summary).ordered().get(0);
    }

    /** Returns the message. The note is the notifier's own sentence about the alert, and may be empty. */
    public Message compose(String note) {
        return incident.resolved() ? resolution(note) : report(note);
    }

    /**
     * Returns the message without what the reader has from the previous one. A threat to data is always repeated, and so is a step that
     * fences, or whose message may have scrolled away.
     *
     * @param standsAlone whether it starts a thread, and so must leave out nothing
     */
    public Message composeUpdate(String note, Incident previous, boolean standsAlone) {
        Message message = compose(note);
        Message earlier = new MessageComposer(new IncidentSummary(previous, summary.plan())).compose("");
        int rise = incident.severity().compareTo(previous.severity());
        if (incident.resolved() || (message.equals(earlier) && rise == 0)) {
            return message;
        }
        List<String> kept = dataConditions().findAny().isPresent() || !hasRoomForFault() ? essentialFacts() : List.of();
        List<String> facts = new ArrayList<>(message.facts());
        facts.removeIf(fact -> !standsAlone && earlier.facts().contains(fact) && !kept.contains(fact));
        if (rise != 0 && message.title().equals(earlier.title())) {
            facts.add("The severity " + (rise > 0 ? "rose" : "fell") + " from "
                    + previous.severity().word() + ", and the incident has been open since "
                    + summary.facts().time(incident.openedAt()) + ".");
        }
        boolean known = !standsAlone
                && message.step().equals(earlier.step())
                && !new StepChoice(summary).fences(urgent)
                && incident.at().isBefore(previous.at().plus(STILL_ON_SCREEN));
        return new Message(
                message.title(), facts, known ? "The step is unchanged." : message.step(), message.details());
    }

    /** The cause whose step the message gives. */
    public RankedCause urgentCause() {
        return urgent;
    }

    /** The first safe action of the {@link #urgentCause}. */
    public String step() {
        FirstStep first = urgent.firstStep();
        return first == null ? urgent.next() : first.text();
    }

    /** The further faults whose change is worth a message. In an outage, only a threat to data is. */
    public List<String> notableFaults() {
        Stream<String> others = summary.service() == Service.NOT_SERVING ? Stream.empty() : otherFaults().stream();
        return Stream.concat(dataConditions(), others).sorted().toList();
    }

    /** The faults that the title does not name. None is ever left out, because any of them may be a loss of data. */
    private List<String> otherFaults() {
        List<RankedCause> stated = summary.stated();
        Stream<String> losses = dataConditions()
                .filter(key -> stated.stream().noneMatch(cause -> summary.isShownBy(cause, key)))
                .map(key -> summary.describe(key, incident.conditions()));
        Stream<String> unexplained = summary.unstatedSymptoms()
                .filter(each ->
                        each.unplanned() && incident.causeOf(each).cause().equals(RankedCause.UNKNOWN))
                .filter(each -> !repeatsObservation(each.condition()))
                .limit(1)
                .map(each -> summary.describe(each.condition(), summary.symptoms()));
        String main = mainFault();
        return Stream.of(losses, stated.stream().map(observations::headline), unexplained)
                .flatMap(clauses -> clauses)
                .filter(clause -> !clause.equals(main))
                .distinct()
                .toList();
    }

    private Stream<String> dataConditions() {
        return incident.conditions().stream()
                .filter(each -> each.firing() && (!each.recovering() || each.severity() == Severity.CRITICAL))
                .map(IncidentCondition::condition)
                .filter(summary::threatensData)
                .distinct();
    }

    private String title(String fault) {
        boolean serving = incident.impact() != null && summary.service() == Service.SERVING;
        return fault.isEmpty() ? impact() : impact() + (serving ? ", but " : ": ") + fault;
    }

    private boolean hasRoomForFault() {
        int mostBytes = title(mainFault())
                .chars()
                .map(character -> character < 0x80 ? 1 : 3)
                .sum();
        return mostBytes <= Message.MAX_TITLE_BYTES;
    }

    /** The faults that the title has no room for. */
    private List<String> essentialFacts() {
        return List.of(hasRoomForFault() ? "" : Prose.sentence(mainFault()), also(otherFaults()));
    }

    private Message report(String note) {
        String fault = mainFault();
        String title = title(hasRoomForFault() ? fault : summary.service() == Service.SERVING ? "it has a fault" : "");
        List<String> facts = new ArrayList<>(essentialFacts());
        if (incident.impact() == null) {
            // The agent's own incidents have no facts, and nothing else shows their errors.
            facts.add(urgent.guessed() ? "" : String.join("; ", urgent.supporting()));
        }
        facts.addAll(context(fault, note));
        String label = step().equals(summary.nextSteps()) ? "Details" : "Full procedure";
        String details = label + ": `quorumwatch explain " + incident.watched() + "`";
        return new Message(title, facts, step(), incident.impact() == null ? "" : details);
    }

    /** The sentences that may fill the remaining room, the most useful first. */
    private List<String> context(String fault, String note) {
        FactText seen = summary.facts();
        boolean serving = summary.service() == Service.SERVING;
        String quorum = summary.quorum();
        String leadership = seen.has(Kind.COMMITTING) && !summary.stated().isEmpty() ? "" : seen.leadership();
        boolean leadershipMatters = (quorum.isEmpty() || serving) && !leadership.isEmpty();
        return List.of(
                seen.has(Kind.AGENT_OVERLOADED)
                        ? "The agent is short of CPU, which can make its requests time out."
                        : "",
                fault.isEmpty() && serving ? summary.past() : "",
                Prose.sentence(seen.error()),
                quorum,
                observations.unexplained().stream()
                        .filter(clause -> !clause.equals(fault))
                        .findFirst()
                        .map(Prose::sentence)
                        .orElse(""),
                urgent.guessed()
                                && !urgent.recovered()
                                && urgent.headline() != null
                                && !RESTATEMENTS.contains(urgent.cause())
                        ? "A guess: " + urgent.headline() + "."
                        : "",
                summary.durations().outages() > 1 ? "" : note,
                leadership.equals(fault) ? "" : leadershipMatters ? Prose.sentence(leadership) : outageStart());
    }

    /** The durations survive a restart of the agent, and include the election that health allows for. */
    private String outageStart() {
        Durations durations = summary.durations();
        return summary.service() == Service.NOT_SERVING && durations.outages() == 1 && durations.unseenMs() == 0
                ? "The outage began at " + summary.facts().time(incident.at().minusMillis(durations.downMs())) + "."
                : "";
    }

    /** The cause that the step is about if it is known, and otherwise what is seen. */
    private String mainFault() {
        if (summary.stated().contains(urgent) && summary.mayExplainImpact(urgent)) {
            return observations.headline(urgent);
        }
        return summary.leadingSymptom()
                .filter(key -> !summary.isOfUnlinkedMember(key))
                .filter(key -> !repeatsObservation(key))
                .map(key -> summary.describe(key, summary.symptoms()))
                .or(() -> observations.unexplained().stream().findFirst())
                .orElseGet(() -> summary.facts().leadership());
    }

    /** Lag follows from whatever else is seen of a member. */
    private boolean repeatsObservation(String condition) {
        return condition.equals(Condition.MEMBER_LAGGING.key())
                && !observations.unexplained().isEmpty();
    }

    private String impact() {
        if (incident.impact() == null) {
            return incident.watched();
        }
        String repeated = summary.durations().outages() > 1 ? " (" + outages() + ")" : "";
        return incident.watched()
                + switch (summary.service()) {
                    case SERVING ->
                        summary.durations().downMs() == 0 ? " is serving" : " is serving again" + downtime();
                    case NOT_SERVING -> " is down" + repeated;
                    case DATA_AT_RISK -> " may serve wrong data";
                    case UNKNOWN -> " may not be serving" + repeated;
                };
    }

    private String downtime() {
        Durations durations = summary.durations();
        return durations.outages() > 1 ? " (" + outages() + ")" : " after " + Durations.format(durations.downMs());
    }

    private String outages() {
        Durations durations = summary.durations();
        return durations.outages() + " outages, " + Durations.format(durations.downMs()) + " in total";
    }

    private Message resolution(String note) {
        String cluster = incident.watched();
        if (incident.resolution() == Resolution.REMOVED) {
            return new Message(cluster + " is no longer monitored", List.of(note), "", "");
        }
        RankedCause first = incident.firstCause();
        List<String> losses = incident.conditions().stream()
                .map(IncidentCondition::condition)
                .filter(summary::threatensData)
                .distinct()
                .filter(key -> !first.proven() || !summary.isShownBy(first, key))
                .map(key -> summary.describe(key, incident.conditions()))
                .filter(loss -> !summary.pastFault().contains(loss))
                .toList();
        String fault =
                summary.pastFault() + (losses.isEmpty() ? "" : " It also reported: " + String.join("; ", losses) + ".");
        if (incident.resolution() == null) {
            return new Message(cluster + ": this alert has ended", List.of(note, fault), "", "");
        }
        return new Message(
                cluster + " has recovered", List.of(summary.durations().describeOutages("It"), fault, note), "", "");
    }

    private static String also(List<String> faults) {
        return faults.isEmpty() ? "" : "Also, " + String.join("; ", faults) + ".";
    }
}
