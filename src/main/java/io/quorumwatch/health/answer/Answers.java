package io.quorumwatch.health.answer;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.ClusterTerms;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Question;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.answer.Answer.State;
import io.quorumwatch.health.blindspot.BlindSpot;
import io.quorumwatch.health.blindspot.BlindSpots;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Service;
import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.Serving;
import io.quorumwatch.state.VerdictEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates the questions of one cluster at one time. A yes needs current proof of everything that the question names. */
public final class Answers {

    /** A condition with such a pending period is true at times in a healthy cluster, as when a batch waits for its turn. */
    private static final Duration ROUTINE_WAIT = Duration.ofMinutes(30);

    private static final int MAX_REASONS = 2;

    /** Evidence against a yes. The text is empty where the figures show it. */
    private record Objection(State state, String text) {}

    private final ClusterSnapshot cluster;
    private final WatchPlan plan;
    private final Instant now;
    private final CurrentValues values;

    public Answers(ClusterSnapshot cluster, Instant now) {
        this.cluster = cluster;
        this.now = now;
        plan = cluster.state().plan();
        values = new CurrentValues(cluster, now);
    }

    /** In the profile's order, without the questions whose conditions are all turned off. */
    public List<Answer> all() {
        Map<String, Answer> answers = new LinkedHashMap<>();
        for (Question question : Question.of(plan.catalogue())) {
            if (question.proof() != Question.Proof.NONE
                    || enabled(question.conditions()).findAny().isPresent()) {
                answers.put(question.key(), answer(question, answers.get(question.given())));
            }
        }
        return List.copyOf(answers.values());
    }

    /** The keys of the question's conditions that are turned on for this cluster. */
    public List<String> conditions(Question question) {
        return Stream.concat(enabled(question.conditions()), enabled(question.also()))
                .toList();
    }

    /** The keys of all conditions that are known to be false for each of their subjects. */
    public List<String> passing() {
        if (!values.areScraped()) {
            return List.of();
        }
        return plan.enabled().stream()
                .map(ConditionSpec::key)
                .filter(key -> entries(key).findAny().isPresent())
                .filter(key -> entries(key)
                        .allMatch(entry ->
                                values.isCurrent(entry) && entry.verdict().state() == VerdictState.OK))
                .sorted()
                .toList();
    }

    private Answer answer(Question question, @Nullable Answer given) {
        if (!values.areScraped()) {
            return new Answer(question, State.UNKNOWN, List.of("needs a current scrape"));
        }
        List<Objection> objections = Stream.of(
                        required(question),
                        enabled(question.also()).flatMap(this::entries).flatMap(this::whileFiring),
                        proof(question.proof()),
                        minimums(question))
                .flatMap(each -> each)
                .toList();
        State state = objections.stream()
                .map(Objection::state)
                .max(Comparator.naturalOrder())
                .orElse(State.YES);
        boolean unexplained = state == State.YES
                || (objections.stream()
                                .filter(each -> each.state() == state)
                                .allMatch(each -> each.text().isEmpty())
                        && new FigureText(cluster, now).of(question).isEmpty());
        if (unexplained && given != null && (given.state() == State.NO || given.state() == State.UNKNOWN)) {
            return new Answer(
                    question,
                    State.UNKNOWN,
                    List.of("needs a yes to \"" + given.question().ask() + "\""));
        }
        String withoutFigures = question.withoutFigures();
        if (state == State.YES
                && withoutFigures != null
                && new FigureText(cluster, now).of(question).isEmpty()) {
            return new Answer(question, State.UNKNOWN, List.of(withoutFigures));
        }
        return new Answer(
                question,
                state,
                objections.stream()
                        .filter(each -> each.state() == state && !each.text().isEmpty())
                        .map(Objection::text)
                        .distinct()
                        .limit(MAX_REASONS)
                        .toList());
    }

    private Stream<Objection> required(Question question) {
        List<VerdictEntry> entries =
                enabled(question.conditions()).flatMap(this::entries).toList();
        // A condition may have no subject here, but its watcher must have reported.
        boolean unreported = enabled(question.conditions())
                .anyMatch(key -> entries(key).findAny().isEmpty()
                        && cluster.table()
                                .entries(plan.catalogue().require(key).concern())
                                .isEmpty());
        return Stream.concat(
                entries.stream().flatMap(this::unlessFalse),
                unreported || (entries.isEmpty() && question.proof() == Question.Proof.NONE)
                        ? unknown("needs a first evaluation")
                        : Stream.empty());
    }

    private Stream<Objection> unlessFalse(VerdictEntry entry) {
        if (!values.isCurrent(entry)) {
            return unknown("needs a current evaluation");
        }
        Verdict verdict = entry.verdict();
        return switch (verdict.state()) {
            case OK -> Stream.empty();
            case FIRING -> firing(verdict, State.NO);
            case PENDING -> pending(entry);
            case UNKNOWN -> unknown(needs(verdict));
        };
    }

    private Stream<Objection> pending(VerdictEntry entry) {
        Verdict verdict = entry.verdict();
        if (plan.firesBy(verdict, verdict.since().plus(ROUTINE_WAIT).minusMillis(1))) {
            return objection(State.WARNING, "not confirmed yet: " + summary(verdict));
        }
        return entry.everFine() ? Stream.empty() : unknown("needs more time to rule out: " + summary(verdict));
    }

    /** A fault that can no longer be evaluated has not ended. */
    private Stream<Objection> whileFiring(VerdictEntry entry) {
        if (!entry.hurts()) {
            return Stream.empty();
        }
        Verdict verdict = entry.verdict();
        return verdict.firing() && values.isCurrent(entry) ? firing(verdict, State.WARNING) : unlessFalse(entry);
    }

    private Stream<Objection> firing(Verdict verdict, State state) {
        return verdict.recovering()
                ? objection(State.WARNING, "just ended: " + summary(verdict))
                : objection(state, summary(verdict));
    }

    private Stream<Objection> minimums(Question question) {
        return question.atLeast().entrySet().stream()
                .filter(minimum -> values.number(minimum.getKey()) < values.number(minimum.getValue()))
                .map(minimum -> new Objection(State.NO, ""));
    }

    private Stream<Objection> proof(Question.Proof proof) {
        return switch (proof) {
            case NONE -> Stream.empty();
            case SERVICE -> service();
            case ROUNDS -> Stream.concat(rounds(), service());
            case LEADER -> leader();
            case MEMBERS -> members();
        };
    }

    private Stream<Objection> service() {
        Service service = cluster.state().service(now);
        if (service.fails()) {
            return objection(State.NO, failure(Objects.requireNonNull(service.reason())));
        }
        if (cluster.state().timeline().isDown()) {
            Verdict outage = cluster.state().findings().outage();
            return objection(State.NO, outage == null ? "" : summary(outage));
        }
        if (!service.serves() || cluster.state().timeline().kind() != ServiceTimeline.Kind.SERVING) {
            return unknown(
                    service.reason() == Service.Reason.CANNOT_SEE
                            ? "needs a response from more " + term("members")
                            : "needs fresh proof of service");
        }
        // A cluster can serve data that cannot be trusted.
        return cluster.table().entries().stream()
                .filter(entry -> entry.hurts() && plan.availability(entry.condition()) != Availability.AFFECTED)
                .flatMap(entry -> firing(Objects.requireNonNull(entry.fired()), State.WARNING));
    }

    private String failure(Service.Reason reason) {
        return switch (reason) {
            case BOOTING -> "the " + term("members") + " are starting";
            case NO_LEADER -> "there is no working " + term("leader");
            case WRITES_FAILING -> "the write check fails";
            default -> "clients are not served";
        };
    }

    private Stream<Objection> rounds() {
        double age = values.number(Question.Computed.ROUND_AGE.word());
        if (Double.isNaN(age)) {
            return unknown("needs to see a round");
        }
        ClusterTerms terms = plan.terms();
        Duration due = terms.roundPeriod()
                .plus(terms.foldDeadline())
                .plus(terms.pollEvery().multipliedBy(2));
        return age * 1000 > due.toMillis() ? objection(State.WARNING, "the next round is overdue") : Stream.empty();
    }

    private Stream<Objection> leader() {
        return switch (cluster.state().picture(now).leadership().kind()) {
            case ONE -> Stream.empty();
            case SEVERAL -> objection(State.NO, "there is more than one " + term("leader"));
            case NONE -> objection(State.NO, "there is no " + term("leader"));
            case HIDDEN, UNKNOWN ->
                unknown("needs a response from more " + term("members") + ", because none that responds is the "
                        + term("leader"));
        };
    }

    private Stream<Objection> members() {
        List<String> group = values.group();
        return group.isEmpty()
                ? unknown("needs the metrics of a " + term("member"))
                : group.stream().flatMap(this::member);
    }

    private Stream<Objection> member(String name) {
        if (values.works(name)) {
            return Stream.empty();
        }
        Serving serving = cluster.state().serving(name, now);
        return serving.serves() || serving.reason() == Serving.Reason.UNKNOWN
                ? unknown("needs proof that " + name + " serves")
                : objection(
                        State.NO, name + " is not serving: " + serving.label().replace('-', ' '));
    }

    private String needs(Verdict verdict) {
        UnknownReason reason = Stream.of(UnknownReason.values())
                .filter(each -> each.word().equals(verdict.reason()))
                .findFirst()
                .orElse(UnknownReason.STALE);
        return switch (reason) {
            case NO_SIGNAL -> missingInput(verdict);
            case NOT_LOOKED_YET, NEEDS_TIME -> "needs more scrapes";
            case MEMBER_UNSEEN, MEMBER_HIDDEN ->
                "needs a response from "
                        + Objects.requireNonNullElse(verdict.subject(), "more " + term("members"))
                                .replace("->", " and ");
            case NO_MEMBERS, MAJORITY_UNSEEN -> "needs a response from more " + term("members");
            case LEADER_UNKNOWN, NO_SINGLE_LEADER ->
                cluster.state().soleLeader(now) == null
                        ? "needs a single known " + term("leader")
                        : "needs more data from the new " + term("leader");
            case BOOTING -> "needs the " + term("members") + " to finish starting";
            case NO_COMMIT_YET -> "needs a first commit";
            case BACKFILLING -> "needs the scan of earlier blocks to finish";
            case STALE, PAUSED, CLOCK_JUMPED, RULE_FAILED, UNDETERMINED -> "needs a current evaluation";
        };
    }

    private String missingInput(Verdict verdict) {
        Map<String, Signals> signals = cluster.state().members().stream()
                .collect(Collectors.toMap(ObservedMember::name, ObservedMember::signals));
        return BlindSpots.ofVerdicts(plan, List.of(verdict), signals).stream()
                .map(BlindSpot::remedy)
                .findFirst()
                .orElse("needs a signal that this " + term("cluster") + " does not have");
    }

    private String summary(Verdict verdict) {
        return Prose.about(
                Prose.clause(plan.text().summary(verdict.condition(), verdict.subject())),
                Stream.ofNullable(verdict.subject()).toList());
    }

    private Stream<String> enabled(List<String> keys) {
        return keys.stream().filter(key -> plan.enabled().contains(plan.condition(key)));
    }

    private Stream<VerdictEntry> entries(String condition) {
        return cluster.table().entries(condition).stream();
    }

    private String term(String generic) {
        return plan.catalogue().term(generic);
    }

    private static Stream<Objection> unknown(String needs) {
        return objection(State.UNKNOWN, needs);
    }

    private static Stream<Objection> objection(State state, String text) {
        return Stream.of(new Objection(state, text));
    }
}
