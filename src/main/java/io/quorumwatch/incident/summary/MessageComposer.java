package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.incident.diagnosis.Headlines;
import io.quorumwatch.incident.situation.SituationTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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
    private final Faults faults;

    public MessageComposer(IncidentSummary summary) {
        this.summary = summary;
        incident = summary.incident();
        observations = new Observations(summary);
        leading = summary.leading();
        faults = new Faults(summary);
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
                            ? summary.durations().describe(foundDown())
                            : "");
            sentences.add(incident.resolution() == Resolution.REMOVED ? "" : pastFaults(summary.pastSymptom()));
        } else {
            String fault = mainFault();
            boolean apart = faults.isBesideRiskToData();
            List<Clause> others = otherFaults(Integer.MAX_VALUE);
            sentences.add(title(impact(true), apart ? "" : headline()) + ".");
            sentences.add(apart ? Prose.sentence(fault) : "");
            sentences.add(also(others));
            sentences.addAll(context("", unnamedAbsences(others)));
            Stream.concat(
                            observations.except(faults.titled()).stream()
                                    .filter(clause -> !isStatedAsAbsent(clause))
                                    .map(Clause::text),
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
     * Returns the message without what the reader has from the previous one. A threat to data is always repeated, and so are the absent
     * voters of an outage and the step.
     *
     * @param standsAlone whether it starts a thread, and so must leave out nothing
     */
    public Message composeUpdate(String note, Incident previous, boolean standsAlone) {
        IncidentSummary before = new IncidentSummary(previous, summary.plan());
        if (incident.resolved()) {
            Faults last = new Faults(before);
            String fault = last.isBesideRiskToData() ? "" : last.main().text();
            return resolution(note, fault.isEmpty() ? "" : "The alert was: " + fault + ".");
        }
        Message message = report(note, before.service() != Service.SERVING);
        Message earlier = new MessageComposer(before).compose(previous.flapping() ? note : "");
        int rise = incident.severity().compareTo(previous.severity());
        if (message.equals(earlier) && rise == 0) {
            return message;
        }

        List<String> facts = new ArrayList<>(message.facts());
        if (!standsAlone) {
            // Any fact but the start of the outage can say why a more severe alert cannot wait.
            facts.removeIf(fact -> earlier.facts().contains(fact)
                    && (rise > 0 ? fact.equals(outageStart()) : !isAlwaysRepeated(fact)));
            boolean sameOutages =
                    before.durations().outages() == summary.durations().outages();
            facts.removeIf(fact -> sameOutages && fact.equals(pastOutage()));
        }

        if (rise != 0 && message.title().equals(earlier.title())) {
            facts.add("The severity " + (rise > 0 ? "rose" : "fell") + " from "
                    + previous.severity().word() + ", and the incident has been open since "
                    + summary.facts().time(incident.openedAt()) + ".");
        }
        return new Message(message.title(), facts, message.step(), message.details());
    }

    private boolean isAlwaysRepeated(String fact) {
        Set<String> inTitle =
                isFaultInTitle() ? withMainFault(absencesInTitle()).named().collect(Collectors.toSet()) : Set.of();
        boolean keepsFaults = summary.dataConditions().findAny().isPresent() || !isFaultInTitle();
        return (keepsFaults && essentialFacts(otherFaults(MAX_OTHER_FAULTS)).contains(fact))
                || faults.absentVoters().stream()
                        .anyMatch(voter -> !inTitle.contains(voter) && Prose.mentions(fact, voter));
    }

    /** The members or links that the title's fault is about. */
    public List<String> subjectsOfTitle() {
        return faults.isBesideRiskToData() ? List.of() : faults.main().members();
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

    private String mainFault() {
        return faults.main().text();
    }

    /** The main fault, and the absent voters that the title adds to it. */
    private String headline() {
        return withMainFault(absencesInTitle()).text();
    }

    private Clause withMainFault(List<Clause> added) {
        return Clause.join(
                Stream.concat(Stream.of(faults.main()), added.stream()).toList());
    }

    /** The reader may have known of a crash loop for long, and would take the title of its outage for the same news. */
    private List<Clause> absencesInTitle() {
        if (!leading.cause().equals(Condition.CRASH_LOOP.key()) || !mainFault().equals(leading.title())) {
            return List.of();
        }
        List<Clause> absences = faults.absencesBeyond(List.of(faults.main()));
        return fits(title(state(), withMainFault(absences).text())) ? absences : List.of();
    }

    private List<Clause> otherFaults(int limit) {
        List<Clause> inTitle = absencesInTitle();
        return faults.others(limit).stream()
                .filter(clause -> !inTitle.contains(clause))
                .toList();
    }

    /** The absent voters that neither the title nor these further faults name. */
    private Clause unnamedAbsences(List<Clause> others) {
        return Clause.join(faults.absencesBeyond(Stream.of(List.of(faults.main()), absencesInTitle(), others)
                .flatMap(List::stream)
                .toList()));
    }

    /** Whether the clause is only about absent voters, which the title or a fact of their own names. */
    private boolean isStatedAsAbsent(Clause clause) {
        return !clause.members().isEmpty()
                && (faults.absentVoters().containsAll(clause.members())
                        || faults.absencesBeyond(List.of(faults.main())).contains(clause));
    }

    private boolean isFaultInTitle() {
        return fits(title(state(), mainFault())) && !faults.isBesideRiskToData();
    }

    /** The faults that the title does not have. */
    private List<String> essentialFacts(List<Clause> others) {
        return List.of(isFaultInTitle() ? "" : Prose.sentence(mainFault()), also(others));
    }

    /** The facts, the most useful first. Absent voters that would be cut off join the further faults, or else become the last fact. */
    private List<String> facts(String note) {
        List<Clause> others = otherFaults(MAX_OTHER_FAULTS);
        Clause absences = unnamedAbsences(others);
        List<String> facts = Stream.concat(essentialFacts(others).stream(), context(note, absences).stream())
                .filter(fact -> !fact.isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
        String absent = Prose.sentence(absences.text());
        if (facts.indexOf(absent) < Message.MAX_FACTS) {
            return facts;
        }
        facts.remove(absent);
        if (others.isEmpty()) {
            facts.add(Message.MAX_FACTS - 1, absent);
        } else {
            List<Clause> all =
                    Stream.concat(others.stream(), Stream.of(absences)).toList();
            facts.set(facts.indexOf(also(others)), also(all));
        }
        return facts;
    }

    private String title(String impact, String fault) {
        boolean serving = incident.impact() != null && summary.service() == Service.SERVING;
        if (fault.isEmpty()) {
            return showsNoFault() ? impact + " and shows no fault now" : impact;
        }
        return impact + (serving ? ", but " : ": ") + fault;
    }

    private static boolean fits(String title) {
        return title.chars().map(character -> character < 0x80 ? 1 : 3).sum() <= Message.MAX_TITLE_BYTES;
    }

    /** Only a reader who knows of the outage reads "serving again" beside a fault. For any other, the two would contradict each other. */
    private Message report(String note, boolean knowsOfOutage) {
        String fault = isFaultInTitle() ? headline() : shortFault();
        String detailed = impact(knowsOfOutage || fault.isEmpty());
        String impact = fits(title(detailed, fault)) ? detailed : state();
        List<String> facts = new ArrayList<>(facts(note));
        facts.add(impact.equals(state()) ? pastOutage() : "");
        facts.add(observations.effectOn(leading));
        String label = step().equals(summary.nextSteps()) ? "Details" : "Full procedure";
        String details = label + ": `quorumwatch explain " + incident.watched() + "`";
        WatchPlan plan = summary.plan();
        String step = plan == null ? step() : MemberHosts.addTo(step(), plan.members());
        boolean canExplain = incident.impact() != null && (plan == null || plan.hasApi());
        return new Message(title(impact, fault), facts, step, canExplain ? details : "");
    }

    /** Stands for a fault that the title cannot hold. Without an impact, as for the agent itself, it is all that the title says. */
    private String shortFault() {
        if (incident.impact() != null) {
            return summary.service() == Service.SERVING ? "it has a fault" : "";
        }
        String fault = mainFault();
        while (!fault.isEmpty() && !fits(title(state(), fault + "…"))) {
            fault = fault.substring(0, Math.max(0, fault.lastIndexOf(' ')));
        }
        return fault.isEmpty() ? leading.cause() : fault + "…";
    }

    /** The sentences that may fill the remaining room, the most useful first. What merely follows from a proven fault is left out. */
    private List<String> context(String note, Clause absences) {
        FactText seen = summary.facts();
        String fault = mainFault();
        boolean serving = summary.service() == Service.SERVING;
        boolean explained = leading.title() != null && leading.proven();
        boolean ownError = leading.subjects().equals(seen.members(Kind.ERROR));
        boolean leadershipMatters = (summary.quorum().isEmpty() || serving)
                && (!explained || seen.has(Kind.NO_LEADER) || (leading.urgent() && seen.has(Kind.LEADING)));
        Set<String> titled = faults.titled();
        List<Clause> observed = explained ? observations.independentOf(titled) : observations.except(titled);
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
                        Prose.sentence(absences.text()),
                        observed.stream()
                                .filter(clause -> !clause.text().equals(fault))
                                .findFirst()
                                .filter(clause -> !isStatedAsAbsent(clause))
                                .map(clause -> Prose.sentence(clause.text()))
                                .orElse(""),
                        ownFact(),
                        summary.durations().outages() > 1 ? "" : note,
                        leadershipMatters ? Prose.sentence(seen.leadership()) : "",
                        outageStart(),
                        !explained && seen.has(Kind.SCRAPE_FAILING) && !seen.has(Kind.CERTIFICATE_REJECTED)
                                ? Prose.sentence(seen.failure())
                                : "")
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

    /** A firewall against the agent and a full listen queue look the same, so neither an outage nor its absence is claimed. */
    private boolean failsOnlyNewConnections() {
        return !summary.facts().has(Kind.CERTIFICATE_REJECTED)
                && leading.cause().equals(Condition.CONNECTIONS_FAILING.key());
    }

    private String outageStart() {
        if (failsOnlyNewConnections() && summary.service() == Service.NOT_SERVING) {
            return summary.facts().has(Kind.KEPT_COMMITTING)
                    ? "Writes have still committed meanwhile, but other new clients may fail too."
                    : "Other new clients may fail too.";
        }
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
            return durations.describeOutages(incident.watched(), foundDown());
        }
        return summary.service() == Service.SERVING && durations.downMs() > 0
                ? "Earlier, " + durations.describeOutages(incident.watched(), foundDown())
                : "";
    }

    private String state() {
        if (incident.impact() == null) {
            return incident.watched();
        }
        return incident.watched()
                + switch (summary.service()) {
                    case SERVING -> " is serving";
                    case NOT_SERVING -> failsOnlyNewConnections() ? " may not be serving" : " is down";
                    case DATA_AT_RISK -> " may serve wrong data";
                    case UNKNOWN -> " may not be serving";
                };
    }

    /** The state with the downtime so far. */
    private String impact(boolean withRecovery) {
        Durations durations = summary.durations();
        // The total still grows during an outage, and a reminder repeats it.
        String downtime = durations.formatDowntime(foundDown() || summary.service() == Service.NOT_SERVING);
        if (incident.impact() == null || durations.downMs() == 0 || summary.service() == Service.DATA_AT_RISK) {
            return state();
        }
        boolean again = withRecovery && summary.service() == Service.SERVING;
        if (durations.outages() > 1) {
            return state() + (again ? " again (" : " (") + durations.outages() + " outages, " + downtime + " in total)";
        }
        return again ? state() + " again after " + downtime : state();
    }

    private boolean foundDown() {
        return IncidentFact.foundDown(incident.facts());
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
                cluster + ending(),
                List.of(summary.durations().describeOutages("It", foundDown()), pastFaults(lastFault), note),
                "",
                "");
    }

    private String ending() {
        if (summary.lostData()) {
            // New writes end such an alert too, and bring nothing back.
            return ": this alert has ended, which does not mean that the data is back";
        }
        return Stream.ofNullable(summary.plan())
                .map(plan -> Headlines.of(plan.catalogue()))
                .flatMap(headlines -> incident.conditions().stream()
                        .flatMap(each -> Stream.ofNullable(headlines.resolution(each.condition()))))
                .findFirst()
                .or(() -> summary.facts()
                        .facts(Set.of(Kind.UNCONFIRMED))
                        .findFirst()
                        .map(fact -> "this alert has ended, but " + fact.detail()))
                .map(title -> ": " + title)
                .orElse(" has recovered");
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
        String past = losses.isEmpty()
                ? (members.isEmpty() && summary.durations().downMs() == 0 ? lastFault : members)
                : members + " The alert was: " + String.join("; ", losses) + ".";
        if (losses.isEmpty() && summary.hadSplit()) {
            past += " Writes that only one side of the split accepted may be lost.";
        }
        return (past + " " + summary.facts().outcome()).strip();
    }

    private static String also(List<Clause> others) {
        return others.isEmpty()
                ? ""
                : others.stream().map(Clause::text).collect(Collectors.joining("; ", "Also, ", "."));
    }
}
