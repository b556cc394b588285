package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.LinkSource;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.runbook.AgentCommands;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Restarts;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.restart.Prerequisite;
import io.quorumwatch.restart.RestartApprovals;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the procedures of one evaluation from the runbook. None orders a restart that restart advice refuses. */
public final class Procedures {

    /** Starts the sentence that follows a procedure with a refused restart. */
    public static final String REFUSAL = "`quorumwatch safe-to-restart` refuses to restart ";

    /** A longer text without a brief is left to the link, because a part of it could lack its warnings. */
    private static final int MAX_SHOWN_CHARACTERS = 400;

    private static final String LEADERLESS = "leader-absent.majority";
    private static final String PAUSE_WRITES = "pause-writes";

    private final CaseFile file;
    private final Instant now;
    private final StepRenderer renderer;

    public Procedures(CaseFile file, Instant now) {
        this.file = file;
        this.now = now;
        renderer = new StepRenderer(file, now);
    }

    /** Returns the members that the procedure for these alike findings would restart, whatever restart advice says. */
    public List<String> restarts(List<Candidate> group, List<Verdict> noted) {
        // The restart of a member with a protected role has a price, so it waits until no other member needs one.
        List<Candidate> others =
                group.stream().filter(each -> !hasProtectedRole(each)).toList();
        return whole(ordered(others.isEmpty() ? group : others, member -> false), noted)
                .restarts();
    }

    /**
     * Returns the procedure for findings that are alike.
     *
     * @param noted the conditions whose notes it includes
     */
    public Procedure write(List<Candidate> group, List<Verdict> noted, RestartApprovals approvals) {
        return compose(group, noted, List.of(), approvals);
    }

    /**
     * Returns the procedure of a situation, which guesses nothing. It includes the logs of a running majority that has no leader.
     *
     * @param titled the members or links that the message's title is about; empty if another situation gives the message its step
     */
    public Procedure writeObserved(
            List<Candidate> group,
            List<Verdict> noted,
            List<String> leaderless,
            List<String> titled,
            RestartApprovals approvals) {
        return compose(
                new ObservedSteps(file, renderer, now).of(group, leaderless, titled), noted, leaderless, approvals);
    }

    private Procedure compose(
            List<Candidate> group, List<Verdict> noted, List<String> leaderless, RestartApprovals approvals) {
        List<Candidate> ordered =
                ordered(group, member -> approvals.prerequisite(List.of(member)).isPresent());
        Candidate first = ordered.get(0);
        Instruction own = approved(shown(ordered, noted), first.step(), approvals);
        Instruction logs = logsBefore(own, leaderless);
        Instruction network = networkAfter(own, leaderless);
        Instruction whole = inOrder(first, logs, withStartPause(whole(ordered, noted), approvals), network);
        Instruction shown = inOrder(first, logs, withStartPause(own, approvals), network);
        List<Action> rest = whole.actions().stream()
                .filter(action -> !shown.actions().contains(action))
                .map(action -> action.restarts()
                                && approvals.prerequisite(action.members()).isPresent()
                        ? action.asRefused()
                        : action)
                .toList();
        // One refusal is enough: the operator must check each member anyway.
        String refusal = prerequisite(whole, approvals)
                .map(before -> REFUSAL + before.member() + " now. " + before.text())
                .orElse("");
        return new Procedure(
                adapt(String.join(
                                " ",
                                renderer.restartWarning(whole, first.step()).text(),
                                whole.text(),
                                refusal)
                        .strip()),
                new FirstStep(
                        adapt(shown.text()),
                        !shown.restarts().isEmpty(),
                        restores(first, shown),
                        shown.actions(),
                        rest),
                isDisruptive(whole),
                whole.restarts());
    }

    /** The majority's logs come first, unless a member loops, or all that is known is that it does not respond. */
    private static Instruction inOrder(Candidate first, Instruction logs, Instruction own, Instruction network) {
        boolean ownFirst =
                ObservedSteps.checksAbsentMember(first) || (first.isProven() && first.is(Condition.CRASH_LOOP.key()));
        return Instruction.join(ownFirst ? List.of(own, logs, network) : List.of(logs, own, network));
    }

    /** Adds the pause of writes that a start needs, unless the step already has one. */
    private static Instruction withStartPause(Instruction step, RestartApprovals approvals) {
        if (step.actions().stream().anyMatch(action -> PAUSE_WRITES.equals(action.command()))) {
            return step;
        }
        Action pause = new Action(Action.Kind.RUN, List.of(), 0, List.of(), PAUSE_WRITES, false, false);
        return step.actions().stream()
                .filter(action -> action.kind() == Action.Kind.START)
                .flatMap(action -> action.members().stream())
                .flatMap(member -> approvals.startPause(member).stream())
                .findFirst()
                .map(text ->
                        Instruction.join(List.of(new Instruction(text, List.of(pause), List.of(), false, false), step)))
                .orElse(step);
    }

    /** Their logs say why they elect nobody. Nothing may delay fencing, though. */
    private Instruction logsBefore(Instruction step, List<String> leaderless) {
        boolean readsThem = step.actions().stream()
                .anyMatch(action -> action.aspects().contains(Action.Aspect.LOG)
                        && action.members().stream().anyMatch(leaderless::contains));
        return leaderless.isEmpty() || (readsThem && !file.runbook().isCustom(LEADERLESS)) || step.fences()
                ? Instruction.NONE
                : renderer.render(Step.of(LEADERLESS)
                        .with("running", leaderless)
                        .with("running_described", Prose.list(leaderless)));
    }

    /** The repair of another member may not connect them. */
    private Instruction networkAfter(Instruction step, List<String> leaderless) {
        List<String> ends = disconnected(leaderless);
        boolean checksIt =
                step.actions().stream().anyMatch(action -> action.aspects().contains(Action.Aspect.NETWORK));
        return ends.isEmpty() || checksIt || step.fences()
                ? Instruction.NONE
                : renderer.render(ObservedSteps.networkCheck(ends));
    }

    /** Returns those of the members that are reported to lack a link to another of them, sorted. */
    public List<String> disconnected(List<String> members) {
        if (LinkSource.of(file.plan().catalogue()) != LinkSource.REPORTED) {
            return List.of();
        }
        return file.state().picture(now).links().missing().stream()
                .filter(link -> members.containsAll(link.ends()))
                .flatMap(link -> link.ends().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** What remains to be done about a fault that has ended; empty if nothing does. */
    String followUp(Candidate ended) {
        String member = ended.step().member();
        boolean guessed = ended.basis() == Basis.INFERENCE || ended.basis() == Basis.POSSIBILITY;
        // Without its member, the step would name the leader instead.
        return guessed || (member != null && !file.plan().knows(member))
                ? ""
                : renderer.optional(new Step(
                                ended.id().cause() + Runbook.RECOVERED,
                                member,
                                ended.step().details()))
                        .text();
    }

    /** The text of a remedy that is about no member. */
    public String text(String remedy) {
        return adapt(renderer.render(Step.of(remedy)).text());
    }

    private String adapt(String text) {
        return AgentCommands.adapt(text, file.plan());
    }

    /** The templates rendered so far, which identify the advice whatever its figures are. */
    public Set<String> templates() {
        return renderer.templates();
    }

    /** Members that service needs come first. Those whose role the profile protects, or whose restart is refused, come last. */
    private List<Candidate> ordered(List<Candidate> group, Predicate<String> refused) {
        Predicate<Candidate> restartsMember =
                each -> each.step().member() != null && remedy(each).restarts() == Restarts.MEMBER;
        return group.stream()
                .sorted(Comparator.comparing((Candidate each) -> !QuorumFacts.restoresService(each.step()))
                        .thenComparing(each -> restartsMember.test(each) && hasProtectedRole(each))
                        .thenComparing(each -> restartsMember.test(each)
                                && refused.test(each.step().member())))
                .toList();
    }

    private boolean hasProtectedRole(Candidate finding) {
        MemberCase member = file.member(finding.step().member());
        return member != null
                && RestartPolicy.of(file.plan().catalogue()).refusals().stream()
                        .anyMatch(refusal -> !refusal.anyMember()
                                && member.history().observed().signals().get(refusal.signal())
                                        > refusal.above().in(file.plan()));
    }

    /** Each remedy once, and then the notes. A destructive step is for one member only, and needs a proof even in a note. */
    private Instruction whole(List<Candidate> group, List<Verdict> noted) {
        List<Instruction> parts = new ArrayList<>();
        stepsByRemedy(group)
                .forEach((remedy, steps) -> parts.add(
                        remedy.destructive()
                                ? renderer.render(remedy, steps.get(0))
                                : renderer.renderForAll(remedy, steps)));
        noted.stream()
                .map(verdict -> renderer.optional(noteOf(verdict)))
                .filter(note -> group.get(0).isProven()
                        || (!note.destructive() && note.restarts().isEmpty()))
                .forEach(parts::add);
        return Instruction.join(parts);
    }

    /** The first step of the first remedy. A note with a brief comes before it, and replaces a restart or a start that it contradicts. */
    private Instruction shown(List<Candidate> group, List<Verdict> noted) {
        Instruction notes = Instruction.join(noted.stream()
                .filter(verdict -> !verdict.recovering())
                .map(verdict -> renderer.briefOfNote(noteOf(verdict)))
                .toList());
        Remedy remedy = remedy(group.get(0));
        Instruction own =
                brief(remedy, Objects.requireNonNull(stepsByRemedy(group).get(remedy)));
        boolean contradicts = !own.restartChoices().isEmpty()
                || (notes.fences() && !QuorumFacts.restoresService(group.get(0).step()));
        return notes.text().isEmpty() ? own : contradicts ? notes : Instruction.join(List.of(notes, own));
    }

    private Instruction brief(Remedy remedy, List<Step> steps) {
        Remedy first = remedy.firstStep();
        if (first.destructive()) {
            return Instruction.of(
                    "Read the full procedure before you act: it starts with a backup, and can lose data.");
        }
        if (remedy.brief().isEmpty() && first.template().length() > MAX_SHOWN_CHARACTERS) {
            return Instruction.of("Follow the full procedure, which is too long for this message.");
        }
        if (remedy.destructive() || (first.restarts() != Restarts.NONE && first.restarts() != Restarts.UNDECLARED)) {
            return renderer.render(first, steps.get(0));
        }
        return renderer.renderForAll(
                first,
                steps.stream()
                        .sorted(Comparator.comparing(step -> String.valueOf(step.member())))
                        .toList());
    }

    /** A refused restart gives way to what must come first, and an approved one states its price. A text that only may restart is kept. */
    private Instruction approved(Instruction shown, Step step, RestartApprovals approvals) {
        Optional<Prerequisite> before = prerequisite(shown, approvals);
        String warning =
                before.map(each -> "Do not restart " + each.member() + " yet.").orElse("");
        if (before.isPresent() && !shown.restarts().isEmpty()) {
            return new Instruction(
                    warning + " " + before.get().text(), List.of(before.get().action()), List.of(), false, false);
        }
        String price =
                shown.restarts().size() == 1 ? approvals.price(shown.restarts().get(0)) : "";
        return Instruction.join(
                List.of(renderer.restartWarning(shown, step), shown, Instruction.of(warning), Instruction.of(price)));
    }

    private static Optional<Prerequisite> prerequisite(Instruction instruction, RestartApprovals approvals) {
        return instruction.restartChoices().stream()
                .flatMap(choices -> approvals.prerequisite(choices).stream())
                .findFirst();
    }

    private boolean restores(Candidate finding, Instruction shown) {
        return QuorumFacts.restoresService(finding.step())
                || (finding.isProven()
                        && file.state().service(now).fails()
                        && shown.actions().stream()
                                .anyMatch(action -> action.kind() == Action.Kind.REPAIR
                                        && !action.aspects().contains(Action.Aspect.AGENT)));
    }

    private boolean isDisruptive(Instruction whole) {
        return whole.destructive()
                || whole.fences()
                || Stream.concat(
                                whole.restarts().stream(),
                                whole.suggestsRestart() ? whole.mayRestart().stream() : Stream.empty())
                        .anyMatch(member -> file.state().serving(member, now).serves());
    }

    private Map<Remedy, List<Step>> stepsByRemedy(List<Candidate> group) {
        return group.stream()
                .collect(Collectors.groupingBy(
                        this::remedy, LinkedHashMap::new, Collectors.mapping(Candidate::step, Collectors.toList())));
    }

    private Remedy remedy(Candidate finding) {
        return renderer.select(finding);
    }

    /**
     * The detail {@code kept_stopped} lets a note that starts absent members except those which another step keeps stopped. With
     * {@code discovered}, it can say how to release a member that discovery keeps.
     */
    private Step noteOf(Verdict verdict) {
        Step note = Step.about(verdict.condition() + Runbook.NOTE, verdict);
        DiscoverConfig discover = file.plan().cluster().discover();
        if (discover != null && discover.mayOmitRunningMembers()) {
            note = note.with("discovered", "true");
        }
        List<String> kept = file.members().stream()
                .filter(member -> !member.answers() && QuorumFacts.mustStayStopped(member, file, now))
                .map(MemberCase::name)
                .toList();
        return kept.isEmpty() ? note : note.with("kept_stopped", Prose.list(kept));
    }
}
