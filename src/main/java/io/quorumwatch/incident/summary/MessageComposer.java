package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.incident.situation.SituationTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** States the situations of an incident, and the facts that its reader needs for the next action. It leaves out whole sentences, and never cuts one. Pure. */
public final class MessageComposer {

    /** A further fault is behind the link. Those about data are never left out. */
    private static final int MAX_OTHER_FAULTS = 2;

    private final IncidentSummary summary;
    private final Incident incident;
    private final Observations observations;
    private final Situation leading;

    public MessageComposer(IncidentSummary summary) {
        this.summary = summary;
        incident = summary.incident();
        observations = new Observations(summary);
        leading = summary.leading();
    }

    /** Returns the message. The note is the notifier's own sentence about the alert, and may be empty. */
    public Message compose(String note) {
        return incident.resolved() ? resolution(note, summary.pastSymptom()) : report(note, false);
    }

    /** The message's title and all facts, without a limit on their number. */
    String inFull() {
        FactText seen = summary.facts();
        List<String> sentences = new ArrayList<>();
        if (incident.resolved()) {
            sentences.add(compose("").title() + ".");
            sentences.add(
                    incident.resolution() == Resolution.RECOVERED && incident.durations() != null
                            ? summary.durations().describe()
                            : "");
            sentences.add(incident.resolution() == Resolution.REMOVED ? "" : pastFaults(summary.pastSymptom()));
        } else {
            String fault = mainFault();
            sentences.add(title(impact(true), fault) + ".");
            sentences.add(also(otherFaults(Integer.MAX_VALUE)));
            sentences.addAll(context(""));
            Stream.concat(
                            observations.except(titled()).stream(),
                            Stream.of(seen.error(), seen.failure(), seen.certificateError()))
                    .filter(clause -> !clause.equals(fault))
                    .map(Prose::sentence)
                    .forEach(sentences::add);
        }
        boolean statesPast = incident.resolved() || (mainFault().isEmpty() && summary.service() == Service.SERVING);
        sentences.add(statesPast || leading.proven() ? "" : Prose.sentence(seen.restarts()));
        sentences.add(Prose.sentence(seen.failovers()));
        return sentences.stream().filter(each -> !each.isEmpty()).distinct().collect(Collectors.joining(" "));
    }

    /**
     * Returns the message without what the reader has from the previous one. A threat to data is always repeated, and so is the step.
     *
     * @param standsAlone whether it starts a thread, and so must leave out nothing
     */
    public Message composeUpdate(String note, Incident previous, boolean standsAlone) {
        IncidentSummary before = new IncidentSummary(previous, summary.plan());
        if (incident.resolved()) {
            String fault = new MessageComposer(before).mainFault();
            return resolution(note, fault.isEmpty() ? "" : "The alert was: " + fault + ".");
        }
        Message message = report(note, before.service() != Service.SERVING);
        Message earlier = new MessageComposer(before).compose(previous.flapping() ? note : "");
        int rise = incident.severity().compareTo(previous.severity());
        if (message.equals(earlier) && rise == 0) {
            return message;
        }

        List<String> kept =
                summary.dataConditions().findAny().isPresent() || !hasRoomForFault() ? essentialFacts() : List.of();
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

    /** Whether the open incident only waits for its recovery period: every member serves, no fault is left, and no data was lost. */
    public boolean awaitsRecovery() {
        Impact impact = incident.impact();
        return !incident.resolved()
                && impact != null
                && impact.service() == Service.SERVING
                && impact.members().isEmpty()
                && mainFault().isEmpty()
                && otherFaults(1).isEmpty()
                && summary.dataConditions().findAny().isEmpty();
    }

    /** Whether the message would report neither a present fault nor a past outage. */
    public boolean showsNoFault() {
        return incident.impact() != null
                && summary.service() == Service.SERVING
                && summary.durations().downMs() == 0
                && mainFault().isEmpty()
                && otherFaults(1).isEmpty();
    }

    /** The first safe action of the leading situation. */
    public String step() {
        FirstStep first = leading.firstStep();
        return first == null ? leading.next() : first.text();
    }

    /** The risks to data that the title does not name, and then up to this many further situations. */
    private List<String> otherFaults(int limit) {
        List<String> data = summary.dataConditions().toList();
        Predicate<Situation> aboutData =
                each -> each.urgent() || each.explains().stream().anyMatch(data::contains);
        String main = mainFault();
        return Stream.of(
                        data.stream().filter(key -> !summary.isInTitle(key)).map(this::describeRiskToData),
                        Stream.ofNullable(leading.title()),
                        summary.further().stream().filter(aboutData).map(Situation::title),
                        summary.further().stream()
                                .filter(aboutData.negate())
                                .limit(limit)
                                .map(Situation::title))
                .flatMap(clauses -> clauses)
                .filter(clause -> !main.equals(clause))
                .distinct()
                .toList();
    }

    private String describeRiskToData(String condition) {
        boolean present = incident.conditions().stream()
                .anyMatch(each -> each.condition().equals(condition) && each.firing() && !each.recovering());
        String reading = summary.describe(condition, incident.conditions());
        if (present) {
            return reading;
        }
        return Condition.isLossOfData(condition)
                ? "an earlier reading showed that " + reading
                : "the reading \"" + reading + "\" has cleared, but data may still be at risk";
    }

    private String title(String impact, String fault) {
        boolean serving = incident.impact() != null && summary.service() == Service.SERVING;
        if (fault.isEmpty()) {
            return showsNoFault() ? impact + " and shows no fault now" : impact;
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
        return List.of(hasRoomForFault() ? "" : Prose.sentence(mainFault()), also(otherFaults(MAX_OTHER_FAULTS)));
    }

    /** Only a reader who knows of the outage reads "serving again" beside a fault. For any other, the two would contradict each other. */
    private Message report(String note, boolean knowsOfOutage) {
        String fault = hasRoomForFault() ? mainFault() : summary.service() == Service.SERVING ? "it has a fault" : "";
        String detailed = impact(knowsOfOutage || fault.isEmpty());
        String impact = fits(title(detailed, fault)) ? detailed : state();
        List<String> facts = new ArrayList<>(essentialFacts());
        facts.addAll(context(note));
        facts.add(impact.equals(state()) ? pastOutage() : "");
        facts.add(observations.effectOn(leading));
        String label = step().equals(summary.nextSteps()) ? "Details" : "Full procedure";
        String details = label + ": `quorumwatch explain " + incident.watched() + "`";
        WatchPlan plan = summary.plan();
        String step = plan == null ? step() : MemberHosts.addTo(step(), plan.members());
        boolean canExplain = incident.impact() != null && (plan == null || plan.hasApi());
        return new Message(title(impact, fault), facts, step, canExplain ? details : "");
    }

    /** The sentences that may fill the remaining room, the most useful first. What merely follows from a proven fault is left out. */
    private List<String> context(String note) {
        FactText seen = summary.facts();
        String fault = mainFault();
        boolean serving = summary.service() == Service.SERVING;
        boolean explained = leading.title() != null && leading.proven();
        boolean ownError = leading.subjects().equals(seen.members(Kind.ERROR));
        boolean leadershipMatters = (summary.quorum().isEmpty() || serving)
                && (!explained || seen.has(Kind.NO_LEADER) || (leading.urgent() && seen.has(Kind.LEADING)));
        List<String> observed = explained ? observations.independentOf(titled()) : observations.except(titled());
        return Stream.of(
                        seen.has(Kind.AGENT_OVERLOADED)
                                ? "The agent is short of CPU, which can make its requests time out."
                                : "",
                        fault.isEmpty() && serving ? pastFaults(summary.pastSymptom()) : "",
                        Prose.sentence(seen.fatalError()),
                        Prose.sentence(seen.addressChange()),
                        explained ? "" : Prose.sentence(seen.certificateError()),
                        !explained || ownError ? Prose.sentence(seen.error()) : "",
                        summary.quorum(),
                        observed.stream()
                                .filter(clause -> !clause.equals(fault))
                                .findFirst()
                                .map(Prose::sentence)
                                .orElse(""),
                        ownFact(),
                        summary.durations().outages() > 1 ? "" : note,
                        leadershipMatters ? Prose.sentence(seen.leadership()) : "",
                        outageStart())
                .filter(sentence -> !sentence.equals(Prose.sentence(fault)))
                .toList();
    }

    /** A built-in guess stays behind the link. The step that a user wrote for an unproven cause makes sense only beside that cause. */
    private String ownFact() {
        WatchPlan plan = summary.plan();
        boolean guess = leading.title() == null && SituationTable.mayGuess(leading.row());
        boolean custom = plan != null && Runbook.of(plan.catalogue()).isCustom(leading.cause());
        return guess && !custom ? "" : Objects.requireNonNullElse(leading.fact(), "");
    }

    /** The members that a title is about. */
    private Set<String> titled() {
        return Stream.concat(Stream.of(leading), summary.further().stream())
                .filter(each -> each.title() != null)
                .flatMap(each -> each.subjects().stream())
                .collect(Collectors.toSet());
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

    /** The row's title. Without one, it is what is seen of the members, or else the most severe condition that the row accounts for. */
    private String mainFault() {
        String own = leading.title();
        if (own != null && mayExplainImpact()) {
            return own;
        }
        Set<String> others = new HashSet<>(titled());
        Situation.of(incident).stream()
                .filter(each -> leading.explainsOutage() && each.proven() && !each.explainsOutage())
                .forEach(each -> others.addAll(each.subjects()));
        leading.subjects().forEach(others::remove);
        Optional<String> observed =
                observations.except(others).stream().findFirst().map(this::aboutMemberOfStep);
        List<String> unstated = summary.unstatedSymptoms()
                .filter(each -> leading.explains().isEmpty() || leading.explains(each))
                .map(IncidentCondition::condition)
                .toList();
        if (!mayExplainImpact()) {
            return observed.orElseGet(this::lastResort);
        }
        // A row about a condition states that, whatever else is seen.
        return (unstated.contains(leading.cause()) ? Optional.of(describe(leading.cause())) : observed)
                .or(() -> unstated.stream().findFirst().map(this::describe))
                .orElseGet(this::lastResort);
    }

    /** While the cluster serves, the last row's step is about the one member that dropped out. The title must not name only others. */
    private String aboutMemberOfStep(String clause) {
        List<String> dropped = incident.conditions().stream()
                .filter(each -> each.firing() && each.condition().equals(Condition.MEMBER_NOT_SERVING.key()))
                .flatMap(each -> Stream.ofNullable(each.subject()))
                .toList();
        Impact impact = incident.impact();
        boolean aboutOthers = leading.row().equals("observed")
                && impact != null
                && impact.service() == Service.SERVING
                && dropped.size() == 1
                && !impact.members().isEmpty()
                && !impact.members().containsKey(dropped.get(0));
        return aboutOthers ? dropped.get(0) + " failed to serve its clients earlier" : clause;
    }

    private String lastResort() {
        String leadership = summary.facts().leadership();
        return leadership.isEmpty()
                ? summary.statedByImpact().map(this::describe).orElse("")
                : leadership;
    }

    /** The title of an outage gives a reason, so a situation that cannot stop the service is only a further fault. */
    private boolean mayExplainImpact() {
        return summary.service() != Service.NOT_SERVING
                || leading.urgent()
                || leading.explainsOutage()
                || leading.explains().stream().anyMatch(summary::canStopService);
    }

    private String describe(String condition) {
        return summary.describe(condition, summary.symptoms());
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
            // The total still grows during an outage, and a reminder repeats it.
            String total = summary.service() == Service.NOT_SERVING ? "at least " + downtime : downtime;
            return state() + (again ? " again (" : " (") + durations.outages() + " outages, " + total + " in total)";
        }
        // It may also have been down while it could not be seen.
        String bound = durations.unseenMs() > durations.downMs() ? "at least " : "";
        return again ? state() + " again after " + bound + downtime : state();
    }

    private Message resolution(String note, String lastFault) {
        String cluster = incident.watched();
        if (incident.resolution() == Resolution.REMOVED) {
            return new Message(cluster + " is no longer monitored", List.of(note), "", "");
        }
        if (incident.resolution() == null) {
            return new Message(cluster + ": this alert has ended", List.of(note, pastFaults(lastFault)), "", "");
        }
        return new Message(
                cluster + " has recovered",
                List.of(summary.durations().describeOutages("It"), pastFaults(lastFault), note),
                "",
                "");
    }

    /**
     * What was observed, once it is over. A cause is only inferred, and stays behind the link.
     *
     * @param lastFault stated if nothing else is. After an outage, it would be taken for the cause
     */
    private String pastFaults(String lastFault) {
        List<String> losses = summary.dataConditions()
                .filter(key -> incident.resolved())
                .map(key -> summary.describe(key, incident.conditions()))
                .toList();
        String members = observations.past();
        String faults = losses.isEmpty()
                ? (members.isEmpty() && summary.durations().downMs() == 0 ? lastFault : members)
                : members + " The alert was: " + String.join("; ", losses) + ".";
        if (losses.isEmpty() && summary.hadSplit()) {
            faults += " Writes that only one side of the split accepted may be lost.";
        }
        return (faults + " " + summary.facts().outcome()).strip();
    }

    private static String also(List<String> faults) {
        return faults.isEmpty() ? "" : "Also, " + String.join("; ", faults) + ".";
    }
}
