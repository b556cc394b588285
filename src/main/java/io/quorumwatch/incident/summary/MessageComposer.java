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
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.incident.diagnosis.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects from an incident what the reader needs for the next action. It leaves out whole sentences, and never cuts one. Pure. */
public final class MessageComposer {

    /** As guesses, these only repeat what the title says of a member, a link or the leader. */
    private static final Set<String> RESTATEMENTS = Set.of(
            Cause.MEMBER_STOPPED,
            Cause.MEMBER_FROZEN,
            Cause.MEMBER_STARVED,
            Cause.WATCHER_CUT_OFF,
            Cause.NETWORK_PARTITION,
            Cause.LINK_CUT,
            Cause.LINK_ONE_WAY,
            Cause.MEMBER_RESTARTED,
            Condition.SYNC_BEHIND.key(),
            "election-unsettled",
            "client-requests-failing");

    /** New writes end these conditions, but bring back nothing that was lost. */
    private static final Set<String> LOSSES = Set.of(Condition.HISTORY_LOST.key(), Condition.HISTORY_REWRITTEN.key());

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
        return incident.resolved() ? resolution(note) : report(note, false);
    }

    /** The message's title and all facts, without a limit on their number. */
    String inFull() {
        FactText seen = summary.facts();
        List<String> sentences = new ArrayList<>();
        if (incident.resolved()) {
            Message message = resolution("");
            sentences.add(message.title() + ".");
            sentences.add(
                    incident.resolution() == Resolution.RECOVERED && incident.durations() != null
                            ? summary.durations().describe()
                            : "");
            sentences.add(incident.resolution() == Resolution.REMOVED ? "" : pastFaults());
        } else {
            String fault = mainFault();
            sentences.add(title(impact(true), fault) + ".");
            sentences.add(also(otherFaults()));
            sentences.addAll(context(""));
            Stream.concat(observations.unexplained().stream(), Stream.of(seen.error(), seen.failure()))
                    .filter(clause -> !clause.equals(fault))
                    .map(Prose::sentence)
                    .forEach(sentences::add);
            // The agent's own incidents have no impact, and their conditions are their causes.
            boolean ownCause = incident.impact() == null
                    && !urgent.guessed()
                    && !urgent.cause().equals(RankedCause.UNKNOWN);
            sentences.add(ownCause || summary.leadsWithCause() || fault.isEmpty() ? "" : "The cause is not proven.");
            summary.guess().map(MessageComposer::asGuess).ifPresent(sentences::add);
        }
        sentences.add(summary.cause().proven() ? "" : Prose.sentence(seen.restarts()));
        sentences.add(Prose.sentence(seen.failovers()));
        return sentences.stream().filter(each -> !each.isEmpty()).distinct().collect(Collectors.joining(" "));
    }

    /**
     * Returns the message without what the reader has from the previous one. A threat to data is always repeated, and so is the step.
     *
     * @param standsAlone whether it starts a thread, and so must leave out nothing
     */
    public Message composeUpdate(String note, Incident previous, boolean standsAlone) {
        if (incident.resolved()) {
            return resolution(note);
        }
        IncidentSummary before = new IncidentSummary(previous, summary.plan());
        Message message = report(note, before.service() != Service.SERVING);
        Message earlier = new MessageComposer(before).compose(previous.flapping() ? note : "");
        int rise = incident.severity().compareTo(previous.severity());
        if (message.equals(earlier) && rise == 0) {
            return message;
        }

        List<String> kept = dataConditions().findAny().isPresent() || !hasRoomForFault() ? essentialFacts() : List.of();
        List<String> facts = new ArrayList<>(message.facts());
        facts.removeIf(fact -> !standsAlone && earlier.facts().contains(fact) && !kept.contains(fact));
        facts.removeIf(fact -> !standsAlone
                && fact.equals(pastOutage())
                && before.durations().outages() == summary.durations().outages());
        if (rise != 0 && message.title().equals(earlier.title())) {
            facts.add("The severity " + (rise > 0 ? "rose" : "fell") + " from "
                    + previous.severity().word() + ", and the incident has been open since "
                    + summary.facts().time(incident.openedAt()) + ".");
        }
        return new Message(message.title(), facts, message.step(), message.details());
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
        return Stream.of(
                        losses,
                        stated.stream()
                                .filter(cause -> !summary.isAftermath(cause))
                                .map(observations::headline),
                        unexplained)
                .flatMap(clauses -> clauses)
                .filter(clause -> !clause.equals(main))
                .distinct()
                .toList();
    }

    /** The conditions that threaten data now, and losses of data, even once their condition recovers. */
    public Stream<String> dataConditions() {
        return incident.conditions().stream()
                .filter(each -> LOSSES.contains(each.condition())
                        || (each.firing() && (!each.recovering() || each.severity() == Severity.CRITICAL)))
                .map(IncidentCondition::condition)
                .filter(summary::threatensData)
                .distinct();
    }

    private String title(String impact, String fault) {
        boolean serving = incident.impact() != null && summary.service() == Service.SERVING;
        if (fault.isEmpty()) {
            return serving && summary.durations().downMs() == 0 && otherFaults().isEmpty()
                    ? impact + " and shows no fault now"
                    : impact;
        }
        return impact + (serving ? ", but " : ": ") + fault;
    }

    private boolean hasRoomForFault() {
        return fits(title(state(), mainFault()));
    }

    private static boolean fits(String title) {
        return title.chars().map(character -> character < 0x80 ? 1 : 3).sum() <= Message.MAX_TITLE_BYTES;
    }

    /** The faults that the title has no room for. */
    private List<String> essentialFacts() {
        return List.of(hasRoomForFault() ? "" : Prose.sentence(mainFault()), also(otherFaults()));
    }

    /** Only a reader who was told of the outage reads "serving again" beside a fault. For any other, the two would contradict each other. */
    private Message report(String note, boolean knowsOfOutage) {
        String fault = hasRoomForFault() ? mainFault() : summary.service() == Service.SERVING ? "it has a fault" : "";
        String detailed = impact(knowsOfOutage || fault.isEmpty());
        String impact = fits(title(detailed, fault)) ? detailed : state();
        List<String> facts = new ArrayList<>(essentialFacts());
        if (incident.impact() == null) {
            // The agent's own incidents have no facts, and nothing else shows their errors.
            facts.add(urgent.guessed() ? "" : String.join("; ", urgent.supporting()));
        }
        facts.addAll(context(note));
        facts.add(impact.equals(state()) ? pastOutage() : "");
        String label = step().equals(summary.nextSteps()) ? "Details" : "Full procedure";
        String details = label + ": `quorumwatch explain " + incident.watched() + "`";
        WatchPlan plan = summary.plan();
        String step = plan == null ? step() : MemberHosts.addTo(step(), plan.members());
        return new Message(title(impact, fault), facts, step, incident.impact() == null ? "" : details);
    }

    /** The sentences that may fill the remaining room, the most useful first. What merely follows from a known cause is left out. */
    private List<String> context(String note) {
        FactText seen = summary.facts();
        String fault = mainFault();
        boolean serving = summary.service() == Service.SERVING;
        boolean explained = titleNamesCause() && !urgent.cause().equals(Condition.CLUSTER_NOT_READY.key());
        boolean ownError = urgent.subjects().equals(seen.members(Kind.ERROR));
        boolean leadershipMatters = (summary.quorum().isEmpty() || serving)
                && !seen.leadership().equals(fault)
                && (!explained || seen.has(Kind.NO_LEADER) || new StepChoice(summary).fences(urgent));
        return List.of(
                seen.has(Kind.AGENT_OVERLOADED)
                        ? "The agent is short of CPU, which can make its requests time out."
                        : "",
                fault.isEmpty() && serving ? summary.past() : "",
                !explained || ownError ? Prose.sentence(seen.error()) : "",
                summary.quorum(),
                (explained ? observations.independent() : observations.unexplained())
                        .stream()
                                .filter(clause -> !clause.equals(fault))
                                .findFirst()
                                .map(Prose::sentence)
                                .orElse(""),
                asGuess(urgent),
                summary.durations().outages() > 1 ? "" : note,
                leadershipMatters ? Prose.sentence(seen.leadership()) : "",
                outageStart());
    }

    private static String asGuess(RankedCause cause) {
        return cause.guessed()
                        && !cause.recovered()
                        && cause.headline() != null
                        && !RESTATEMENTS.contains(cause.cause())
                ? "A guess: " + cause.headline() + "."
                : "";
    }

    private String outageStart() {
        String time = summary.facts().outageStart();
        if (time.isEmpty()) {
            return "";
        }
        return summary.service() == Service.NOT_SERVING
                ? (summary.durations().outages() > 1 ? "This" : "The") + " outage began at " + time + "."
                : "It went down at " + time + ", and has not been seen serving since.";
    }

    private String pastOutage() {
        Durations durations = summary.durations();
        if (durations.outages() > 1) {
            return durations.describeOutages(incident.watched());
        }
        return summary.service() == Service.SERVING && durations.downMs() > 0
                ? "Earlier, " + durations.describeOutages(incident.watched())
                : "";
    }

    private boolean titleNamesCause() {
        return summary.stated().contains(urgent) && summary.mayExplainImpact(urgent);
    }

    /** The cause that the step is about if it is known, and otherwise what is seen. */
    private String mainFault() {
        if (titleNamesCause()) {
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

    private String state() {
        if (incident.impact() == null) {
            return incident.watched();
        }
        return incident.watched()
                + switch (summary.service()) {
                    case SERVING -> " is serving";
                    case NOT_SERVING -> " is down";
                    case DATA_AT_RISK -> " may serve wrong data";
                    case UNKNOWN -> " may not be serving";
                };
    }

    /** The state with the downtime so far. */
    private String impact(boolean withRecovery) {
        Durations durations = summary.durations();
        String downtime = Durations.format(durations.downMs());
        if (incident.impact() == null || durations.downMs() == 0 || summary.service() == Service.DATA_AT_RISK) {
            return state();
        }
        boolean again = withRecovery && summary.service() == Service.SERVING;
        if (durations.outages() > 1) {
            return state() + (again ? " again (" : " (") + durations.outages() + " outages, " + downtime + " in total)";
        }
        return again ? state() + " again after " + downtime : state();
    }

    private Message resolution(String note) {
        String cluster = incident.watched();
        if (incident.resolution() == Resolution.REMOVED) {
            return new Message(cluster + " is no longer monitored", List.of(note), "", "");
        }
        if (incident.resolution() == null) {
            return new Message(cluster + ": this alert has ended", List.of(note, pastFaults()), "", "");
        }
        return new Message(
                cluster + " has recovered",
                List.of(summary.durations().describeOutages("It"), pastFaults(), note),
                "",
                "");
    }

    /** What was observed in a resolved incident. Its cause is only inferred, and stays behind the link. */
    private String pastFaults() {
        List<String> losses = incident.conditions().stream()
                .map(IncidentCondition::condition)
                .filter(summary::threatensData)
                .distinct()
                .map(key -> summary.describe(key, incident.conditions()))
                .toList();
        String members = observations.past();
        if (losses.isEmpty()) {
            return members.isEmpty() ? summary.pastSymptom() : members;
        }
        return (members + " The alert was: " + String.join("; ", losses) + ".").strip();
    }

    private static String also(List<String> faults) {
        return faults.isEmpty() ? "" : "Also, " + String.join("; ", faults) + ".";
    }
}
