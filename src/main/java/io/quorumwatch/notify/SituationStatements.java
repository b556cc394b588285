package io.quorumwatch.notify;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.MessageComposer;
import io.quorumwatch.state.member.Serving;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a person's message says of its situations. The statements follow from rows and actions, so that wording is never news. */
final class SituationStatements {

    private static final Set<Statement> OF_THE_STEP =
            Set.of(Statement.FIRST_STEP, Statement.ACTION, Statement.DISRUPTIVE_STEP, Statement.LOG_STEP);

    private static final String RUN = Statement.ACTION.key(describe(Action.Kind.RUN, ""));

    private static final Set<String> PROTECTIVE_COMMANDS =
            Set.of("backup", "pause-writes", "divert-clients", "choose-side");

    private SituationStatements() {}

    /**
     * Returns the statements.
     *
     * @param known those of the latest message
     */
    static Set<String> of(IncidentSummary summary, Set<String> known) {
        Set<String> keys = new HashSet<>();
        List<Situation> situations = Situation.of(summary.incident());
        List<IncidentCondition> notified =
                summary.symptoms().stream().filter(IncidentCondition::unplanned).toList();
        for (Situation each : situations) {
            if (each.proven() && notified.stream().anyMatch(each::explains)) {
                keys.add(Statement.CAUSE.key(each.cause()));
                each.subjects().forEach(subject -> keys.add(Statement.MEMBER.key(subject)));
                if (each.cause().equals(Cause.MEMBERS_CRASHING)) {
                    // Members that fail again after each start are a further failure: starting them will not end the
                    // outage.
                    keys.add(Statement.MEMBER.key(each.cause()));
                }
            }
            if (each.cause().equals(Cause.MEMBER_STOPPED)) {
                each.subjects().forEach(subject -> keys.add(Statement.STOPPED.key(subject)));
            }
            // A step is not withdrawn while any row still gives it.
            disruptions(each, known).filter(known::contains).forEach(keys::add);
        }
        notified.stream()
                .filter(condition -> situations.stream().noneMatch(each -> each.proven() && each.explains(condition)))
                .forEach(condition -> keys.add(Statement.UNEXPLAINED.key(condition.condition())));
        Situation leading = summary.leading();
        ofStep(leading, known, awaitsVerdict(leading.explains(), summary.incident()))
                .forEach(keys::add);
        List<String> absent = summary.incident().facts().stream()
                .filter(fact -> fact.kind().isAbsence())
                .flatMap(fact -> fact.members().stream())
                .toList();
        absent.stream().map(Statement.ABSENT::key).forEach(keys::add);
        leading.subjects().stream()
                .filter(member -> absent.contains(member) && leading.explains().contains(Condition.MEMBER_DOWN.key()))
                .map(Statement.AWAITED::key)
                .forEach(keys::add);
        summary.dataConditions().map(Statement.DATA::key).forEach(keys::add);
        if (new MessageComposer(summary).showsNoFault()) {
            keys.add(Statement.NO_FAULT.key(""));
        }
        return keys;
    }

    private static Stream<String> ofStep(Situation leading, Set<String> known, boolean awaitsVerdict) {
        FirstStep step = leading.firstStep();
        String given = Statement.FIRST_STEP.key(leading.cause());
        if ((step == null || awaitsVerdict) && known.contains(given)) {
            // After a restart or a reload, the agent withholds the step until it has seen its evidence again.
            return known.stream().filter(SituationStatements::isOfStep);
        }
        // The steps of users and of older agents declare no actions, so that of each proven situation may be a new one.
        Stream<String> actions = step == null || step.actions().isEmpty()
                ? Stream.of(leading.cause()).filter(cause -> leading.proven())
                : step.actions().stream()
                        .filter(action -> action.kind() != Action.Kind.INSPECT && action.kind() != Action.Kind.WAIT)
                        .flatMap(SituationStatements::describe);
        return Stream.of(
                        Stream.of(given).filter(key -> step != null),
                        Stream.of(Statement.LOG_STEP.key("")).filter(key -> !leading.proven() && onlyReadsLogs(step)),
                        actions.map(Statement.ACTION::key),
                        disruptions(leading, known).filter(key -> leading.disruptive()))
                .flatMap(keys -> keys);
    }

    /** Whether every one of these conditions that is active has no verdict yet, as after a reload. */
    static boolean awaitsVerdict(List<String> conditions, Incident content) {
        Set<String> undecided = content.facts().stream()
                .filter(fact -> fact.kind() == IncidentFact.Kind.NOT_EVALUATED)
                .flatMap(fact -> Stream.ofNullable(fact.detail()))
                .collect(Collectors.toSet());
        return conditions.stream().anyMatch(undecided::contains)
                && content.conditions().stream()
                        .filter(each -> each.firing() && !each.recovering() && conditions.contains(each.condition()))
                        .allMatch(each -> undecided.contains(each.condition()));
    }

    private static boolean onlyReadsLogs(@Nullable FirstStep step) {
        return step != null
                && !step.actions().isEmpty()
                && step.actions().stream()
                        .allMatch(action -> action.kind() == Action.Kind.INSPECT
                                && action.aspects().equals(List.of(Action.Aspect.LOG)));
    }

    /** Whether the step is now that of a proven cause which no recent message has named, and which is more than routine work. */
    static boolean hasFirstProvenCause(News news) {
        return presentStep(news).stream()
                .map(step -> Statement.CAUSE.key(Statement.subjectOf(step)))
                .anyMatch(cause -> news.current().contains(cause)
                        && !news.earlier().contains(cause)
                        && !news.current().contains(Statement.ROUTINE.key(cause)));
    }

    /** The disruptive steps that would restart the members which are down, stop the fenced ones, or restart those that have just restarted. */
    static Stream<String> carriedOut(Incident content) {
        List<Action> done = new ArrayList<>();
        for (IncidentFact fact : content.facts()) {
            if (fact.kind() == IncidentFact.Kind.FENCED) {
                done.add(Action.of(Action.Kind.STOP, fact.members()));
            } else if (fact.kind() == IncidentFact.Kind.RESTARTED && isRecent(fact, content)) {
                done.add(Action.of(Action.Kind.RESTART, fact.members()));
            }
        }
        return Stream.concat(
                restartsUnderWay(content),
                done.stream().flatMap(SituationStatements::describe).map(Statement.DISRUPTIVE_STEP::key));
    }

    private static boolean isRecent(IncidentFact fact, Incident content) {
        return fact.since() != null && fact.since().isAfter(content.at().minus(NewsRule.CONFIRMATION));
    }

    /** Whether the disruptive step stops a member that has restarted and does not serve yet. A former leader can come up as a second one. */
    static boolean stopsRestartingMember(String key, Incident content) {
        Impact impact = content.impact();
        Map<String, String> failing = impact == null ? Map.of() : impact.members();
        return content.facts().stream()
                .filter(fact -> fact.kind() == IncidentFact.Kind.RESTARTED)
                .flatMap(fact -> fact.members().stream()
                        .filter(failing::containsKey)
                        .filter(member -> isRecent(fact, content)
                                || Serving.Reason.STARTING.word().equals(failing.get(member))))
                .map(SituationStatements::fenceOf)
                .anyMatch(key::equals);
    }

    /** The key of the disruptive step that stops the member. */
    static String fenceOf(String member) {
        return Statement.DISRUPTIVE_STEP.key(describe(Action.Kind.STOP, List.of()) + " " + member);
    }

    /** The disruptive steps that would restart the members which are down. */
    static Stream<String> restartsUnderWay(Incident content) {
        return content.facts().stream()
                .filter(fact -> fact.kind() == IncidentFact.Kind.REFUSING)
                .flatMap(fact -> describe(Action.of(Action.Kind.RESTART, fact.members())))
                .map(Statement.DISRUPTIVE_STEP::key);
    }

    /** Whether the reader may have just begun the disruptive step, or another restart of the same procedure. */
    static boolean mayBeUnderWay(String key, News news, Incident content) {
        return restartsLostMember(key, content)
                || (isImpliedRestart(key, news)
                        && news.latest().stream()
                                .anyMatch(
                                        other -> isImpliedRestart(other, news) && restartsLostMember(other, content)));
    }

    /** Whether the disruptive step restarts a member that its peers have just lost, while nothing is wrong with any other. */
    private static boolean restartsLostMember(String key, Incident content) {
        String restart = Statement.DISRUPTIVE_STEP.key(describe(Action.Kind.RESTART, List.of())) + " ";
        if (!key.startsWith(restart)) {
            return false;
        }
        List<String> member = List.of(key.substring(restart.length()));
        Instant recently = content.at().minus(NewsRule.GATHERING);
        List<IncidentFact> losses = content.facts().stream()
                .filter(fact -> fact.kind().isAbsence()
                        || fact.kind() == IncidentFact.Kind.SCRAPE_FAILING
                        || fact.kind() == IncidentFact.Kind.LINK_DOWN)
                .toList();
        return !losses.isEmpty()
                && losses.stream()
                        .allMatch(fact ->
                                fact.members().equals(member) || fact.peers().equals(member))
                && losses.stream()
                        .allMatch(fact -> fact.since() != null && fact.since().isAfter(recently));
    }

    /** Whether the statement is a command of the procedure that the latest message began. Its reader may be running it already. */
    static boolean continuesProcedure(String key, News news) {
        return key.startsWith(RUN) && news.stillSays(Statement.FIRST_STEP);
    }

    /** Whether the statement asks to save the data of a member that the latest message said to stop. Its reader may be about to start it. */
    static boolean followsFromStop(String key, News news) {
        String backup = RUN + "backup";
        return key.startsWith(backup)
                && news.latest()
                        .contains(Statement.ACTION.key(describe(Action.Kind.STOP, List.of()))
                                + key.substring(backup.length()));
    }

    /** Whether the statement asks to fence a member or to save data, or for any action while data is at risk. */
    static boolean protectsData(String key, News news) {
        return news.says(Statement.DATA)
                || key.startsWith(Statement.ACTION.key(describe(Action.Kind.STOP, "")))
                || PROTECTIVE_COMMANDS.stream().anyMatch(command -> key.startsWith(RUN + command));
    }

    /**
     * Whether the latest message gave the same step, and asked to run this command for other members. A step for every member grows as they
     * return, which is no news. To protect the data of a further failing member is.
     */
    static boolean repeatsStep(String key, News news) {
        int endOfCommand = key.indexOf(' ', RUN.length());
        return continuesProcedure(key, news)
                && endOfCommand > 0
                && !(protectsData(key, news)
                        && news.current().contains(Statement.MEMBER.key(key.substring(endOfCommand + 1))))
                && news.latest().stream()
                        .anyMatch(said -> said.startsWith(key.substring(0, endOfCommand + 1))
                                && news.current().contains(said));
    }

    /**
     * Whether the member of this {@link Statement#AWAITED} has returned, and the step is now about a fault that the latest message knew. Any
     * later fault is news by itself, unless it is routine or a guess. In an outage that goes on, even a guess is all that the reader has.
     */
    static boolean leavesAnotherStep(String awaited, News news) {
        if (news.current().contains(Statement.ABSENT.key(Statement.subjectOf(awaited)))) {
            return false;
        }
        boolean awaitsAnother = news.says(Statement.AWAITED);
        if (!awaitsAnother && news.stillSays(Statement.OUTAGE) && news.says(Statement.FIRST_STEP)) {
            return true;
        }
        Statement step = awaitsAnother ? Statement.AWAITED : Statement.FIRST_STEP;
        Statement fault = awaitsAnother ? Statement.ABSENT : Statement.CAUSE;
        return news.current().stream()
                .filter(key -> Statement.kindOf(key) == step)
                .map(key -> fault.key(Statement.subjectOf(key)))
                .anyMatch(key -> news.current().contains(key) && news.latest().contains(key));
    }

    /** Whether the disruptive step is a restart that only the full procedure has, and not the latest message itself. */
    static boolean isImpliedRestart(String key, News news) {
        return key.startsWith(Statement.DISRUPTIVE_STEP.key(describe(Action.Kind.RESTART, "")))
                && wasOnlyImplied(Statement.subjectOf(key), news.latest());
    }

    /** Identifies the present step. */
    static List<String> presentStep(News news) {
        return news.current().stream()
                .filter(key -> Statement.kindOf(key) == Statement.FIRST_STEP)
                .sorted()
                .toList();
    }

    /** Whether the key is about the step, and not about the cluster. */
    static boolean isOfStep(String key) {
        Statement kind = Statement.kindOf(key);
        return kind != null && OF_THE_STEP.contains(kind);
    }

    /**
     * The parts of the procedure that stop a member or lose writes. A refusal withdraws only one that a message has shown, because the
     * update would otherwise repeat that message.
     */
    private static Stream<String> disruptions(Situation situation, Set<String> known) {
        FirstStep step = situation.firstStep();
        List<Action> actions = step == null
                ? List.of()
                : Stream.concat(step.actions().stream(), step.then().stream())
                        .filter(action ->
                                action.restarts() || action.kind() == Action.Kind.STOP || action.losesWrites())
                        .toList();
        Stream<String> parts = actions.isEmpty()
                ? Stream.of(situation.cause() + " " + situation.subjects()).filter(key -> situation.disruptive())
                : actions.stream()
                        .flatMap(action ->
                                describe(action).filter(part -> !action.refused() || wasOnlyImplied(part, known)));
        return parts.map(Statement.DISRUPTIVE_STEP::key);
    }

    private static boolean wasOnlyImplied(String part, Set<String> known) {
        return known.contains(Statement.DISRUPTIVE_STEP.key(part)) && !known.contains(Statement.ACTION.key(part));
    }

    /** One for each member, so that what remains of an action is not new. */
    private static Stream<String> describe(Action action) {
        String what = describe(action.kind(), action.command() == null ? action.aspects() : action.command());
        return action.members().isEmpty()
                ? Stream.of(what)
                : action.members().stream().map(member -> what + " " + member);
    }

    private static String describe(Action.Kind kind, Object what) {
        return kind.word() + " " + what;
    }
}
