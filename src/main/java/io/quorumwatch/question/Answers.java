package io.quorumwatch.question;

import io.quorumwatch.blindspot.BlindSpot;
import io.quorumwatch.blindspot.BlindSpots;
import io.quorumwatch.blindspot.UncheckedSubjects;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.ClusterTerms;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Question;
import io.quorumwatch.catalogue.ServiceNeeds;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterOptions.Backup;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.question.Answer.State;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Service;
import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.picture.Leadership;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.verdict.ServiceFindings;
import io.quorumwatch.state.verdict.VerdictEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Evaluates the questions of one cluster at one time. A yes needs current proof of everything that the question names. */
public final class Answers {

    /** A condition with such a pending period is true at times in a healthy cluster, as when a batch waits for its turn. */
    private static final Duration ROUTINE_WAIT = Duration.ofMinutes(30);

    private static final Set<String> BACKUP = Set.of(Backup.CONDITION, Backup.UNREADABLE);

    private final ClusterSnapshot cluster;
    private final @Nullable String downStore;
    private final WatchPlan plan;
    private final Instant now;
    private final CurrentValues values;

    /** Answers from the cluster's own evidence alone. */
    public Answers(ClusterSnapshot cluster, Instant now) {
        this(cluster, null, now);
    }

    /** {@code downStore} is the store whose outage puts the cluster's service in doubt, or null. */
    public Answers(ClusterSnapshot cluster, @Nullable String downStore, Instant now) {
        this.downStore = downStore;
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
        List<Objection> proof = proof(question.proof()).toList();
        List<Objection> objections = Stream.of(
                        proof.stream(),
                        required(question),
                        unchecked(question),
                        minimums(question),
                        contradictions(question))
                .flatMap(each -> each)
                .toList();
        State state = objections.stream()
                .map(Objection::state)
                .max(Comparator.naturalOrder())
                .orElse(State.YES);
        if (state == State.YES && given != null && (given.state() == State.NO || given.state() == State.UNKNOWN)) {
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
        // What decided the answer comes first. No member that is not working is left out.
        return new Answer(
                question,
                state,
                Objection.lines(Stream.concat(
                                objections.stream().filter(each -> each.state() == state),
                                proof.stream().filter(each -> question.proof() == Question.Proof.MEMBERS))
                        .toList()));
    }

    /** The active conditions that a yes would contradict: those that the question lists, and those about the same thing as its proof. */
    private Stream<Objection> contradictions(Question question) {
        List<String> group = question.proof() == Question.Proof.MEMBERS ? values.group() : List.of();
        return cluster.table().entries().stream()
                .filter(VerdictEntry::hurts)
                .filter(entry -> {
                    String subject = entry.subject();
                    Concern concern = entry.verdict().concern();
                    boolean listed = question.also().contains(entry.condition());
                    if (subject != null && group.contains(subject)) {
                        // The proof names a member that does not work. A message is the fault of its chain, not of a
                        // node.
                        return values.works(subject) && (listed || concern != Concern.MESSAGE);
                    }
                    return listed
                            || (question.proof() == Question.Proof.LEADER && concern == Concern.LEADER)
                            || (BACKUP.contains(entry.condition()) && question.shows(Question.Computed.BACKUP_AGE));
                })
                .flatMap(this::whileFiring);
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

    /** The parts of the question's subject that the agent does not watch. */
    private Stream<Objection> unchecked(Question question) {
        Membership membership = cluster.state().membership();
        boolean aboutEachMember = question.proof() == Question.Proof.MEMBERS
                || question.conditions().contains(Condition.MEMBER_LAGGING.key());
        return Stream.concat(
                aboutEachMember && membership.votes() > membership.voters().size()
                        ? unknown("needs every voter to be watched")
                        : Stream.empty(),
                UncheckedSubjects.of(cluster.state(), question).stream().flatMap(spot -> unknown(spot.remedy())));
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
            case UNKNOWN -> needs(verdict);
        };
    }

    private Stream<Objection> pending(VerdictEntry entry) {
        Verdict verdict = entry.verdict();
        if (plan.periods().firesBy(verdict, verdict.since().plus(ROUTINE_WAIT).minusMillis(1))) {
            return about(verdict, State.WARNING, "not confirmed yet: ");
        }
        return entry.everFine() ? Stream.empty() : about(verdict, State.UNKNOWN, "needs more time to rule out: ");
    }

    /** A fault that can no longer be evaluated has not ended. */
    private Stream<Objection> whileFiring(VerdictEntry entry) {
        Verdict verdict = entry.verdict();
        return verdict.firing() && values.isCurrent(entry) ? firing(verdict, State.WARNING) : unlessFalse(entry);
    }

    private Stream<Objection> firing(Verdict verdict, State state) {
        return verdict.recovering() ? about(verdict, State.WARNING, "just ended: ") : about(verdict, state, "");
    }

    private Stream<Objection> minimums(Question question) {
        return question.atLeast().entrySet().stream()
                .filter(minimum -> values.number(minimum.getKey()) < values.number(minimum.getValue()))
                .sorted(Map.Entry.comparingByKey())
                .flatMap(minimum -> Objection.of(
                        State.NO,
                        Objects.requireNonNullElse(
                                question.otherwise(),
                                minimum.getKey() + " is below "
                                        + minimum.getValue().replaceFirst("\\.0$", ""))));
    }

    private Stream<Objection> proof(Question.Proof proof) {
        return switch (proof) {
            case NONE -> Stream.empty();
            case SERVICE -> service(State.NO);
            case ROUNDS -> Stream.concat(rounds(), service(roundsContinue() ? State.WARNING : State.NO));
            case LEADER -> leader();
            case MEMBERS -> members();
        };
    }

    /** Whether rounds are still being finalized in spite of an outage, such as one with two leaders. */
    private boolean roundsContinue() {
        ServiceFindings findings = cluster.serviceFindings();
        return findings.outage() != null
                && findings.lastRoundAt() != null
                && findings.lastRoundAt().isAfter(findings.outage().since())
                && !findings.isRoundOverdue(plan.terms(), now);
    }

    /** {@code onVerdict} is the answer if only a verdict denies the service. */
    private Stream<Objection> service(State onVerdict) {
        Service service = cluster.state().service(now);
        if (service.fails()) {
            return Objection.of(State.NO, failure(Objects.requireNonNull(service.reason())));
        }
        if (cluster.state().timeline().isDown()) {
            // The timeline changes only with a scrape, so a verdict may have ended the outage already.
            ServiceFindings findings = cluster.serviceFindings();
            if (findings.outage() != null) {
                return about(findings.outage(), onVerdict, "");
            }
            if (findings.isRoundOverdue(plan.terms(), now)) {
                return Objection.of(State.NO, "no round has finalized since the outage began");
            }
            if (!service.ready()) {
                return Objection.of(State.NO, "it has not been seen serving since the outage began");
            }
        }
        if (downStore != null) {
            return unknown("needs its store " + downStore + ", which is down");
        }
        if (!service.serves() || cluster.state().timeline().kind() != ServiceTimeline.Kind.SERVING) {
            return unknown(
                    service.reason() != null
                                    && Service.isUnseen(service.reason().word())
                            ? "needs a response from more " + term("members")
                            : "needs fresh proof of service");
        }
        // A cluster can serve data that cannot be trusted.
        Stream<Objection> risks = cluster.table().entries().stream()
                .filter(entry -> entry.hurts() && plan.availability(entry.condition()) != Availability.AFFECTED)
                .flatMap(entry -> firing(Objects.requireNonNull(entry.fired()), State.WARNING));
        return Stream.concat(risks, partialOutage());
    }

    /** Where members cannot stand in for each other, the clients of one that fails have no other. */
    private Stream<Objection> partialOutage() {
        ServiceNeeds needs = plan.serviceNeeds();
        return needs.kind() != ServiceNeeds.Kind.ANY_MEMBER || needs.anyMember()
                ? Stream.empty()
                : values.group().stream().flatMap(name -> member(name, State.WARNING));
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
        return age * 1000 > due.toMillis() ? Objection.of(State.WARNING, "the next round is overdue") : Stream.empty();
    }

    private Stream<Objection> leader() {
        Picture picture = cluster.state().picture(now);
        Leadership.Kind kind = picture.leadership().kind();
        if (kind != Leadership.Kind.SEVERAL
                && plan.needsQuorum()
                && picture.quorum().isLost()) {
            return Objection.of(State.NO, "there is no quorum, so no " + term("member") + " can lead");
        }
        if (!picture.leadership().exists() && cluster.state().service(now).reason() == Service.Reason.NO_LEADER) {
            return Objection.of(State.NO, "there is no " + term("leader"));
        }
        return switch (kind) {
            case ONE -> Stream.empty();
            case SEVERAL -> Objection.of(State.NO, "there is more than one " + term("leader"));
            case NONE -> Objection.of(State.NO, "there is no " + term("leader"));
            case HIDDEN, UNKNOWN ->
                unknown("needs a response from more " + term("members") + ", because none that responds is the "
                        + term("leader"));
        };
    }

    private Stream<Objection> members() {
        List<String> group = values.group();
        return group.isEmpty()
                ? unknown("needs the metrics of a " + term("member"))
                : group.stream().flatMap(name -> member(name, State.NO));
    }

    private Stream<Objection> member(String name, State ifFailing) {
        if (values.works(name)) {
            return Stream.empty();
        }
        Serving serving = cluster.state().serving(name, now);
        if (serving.serves() || serving.reason() == Serving.Reason.UNKNOWN) {
            return Stream.of(new Objection(
                    State.UNKNOWN,
                    "proof",
                    name,
                    names ->
                            "needs proof that " + Objection.names(names) + (names.size() == 1 ? " serves" : " serve")));
        }
        String reason = serving.label().replace('-', ' ');
        return Stream.of(new Objection(
                ifFailing,
                "not serving: " + reason,
                name,
                names -> Objection.names(names) + (names.size() == 1 ? " is" : " are") + " not serving: " + reason));
    }

    private Stream<Objection> needs(Verdict verdict) {
        UnknownReason reason = Stream.of(UnknownReason.values())
                .filter(each -> each.word().equals(verdict.reason()))
                .findFirst()
                .orElse(UnknownReason.STALE);
        String subject = verdict.subject();
        if (subject != null && (reason == UnknownReason.MEMBER_UNSEEN || reason == UnknownReason.MEMBER_HIDDEN)) {
            return Stream.of(subject.split("->", -1))
                    .map(name -> new Objection(
                            State.UNKNOWN,
                            "response",
                            name,
                            names -> "needs a response from " + Objection.names(names)));
        }
        return unknown(needs(reason, verdict));
    }

    private String needs(UnknownReason reason, Verdict verdict) {
        return switch (reason) {
            case NO_SIGNAL -> missingInput(verdict);
            case NOT_LOOKED_YET, NEEDS_TIME -> "needs more scrapes";
            case MEMBER_UNSEEN, MEMBER_HIDDEN, NO_MEMBERS, MAJORITY_UNSEEN ->
                "needs a response from more " + term("members");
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

    private Stream<Objection> about(Verdict verdict, State state, String prefix) {
        String condition = verdict.condition();
        return Stream.of(new Objection(state, prefix + condition, verdict.subject(), subjects -> {
            String summary = plan.text().summary(condition, subjects.size() == 1 ? subjects.get(0) : null);
            return prefix + Prose.about(Prose.clause(summary), subjects);
        }));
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
        return Objection.of(State.UNKNOWN, needs);
    }
}
