package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Restarts;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.health.restart.RestartGate;
import io.quorumwatch.health.restart.RestartObstacle;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import io.quorumwatch.incident.diagnosis.Review.Entry;
import io.quorumwatch.incident.diagnosis.Review.Role;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the entries of one review into ranked causes, each with a next step that fits the present. */
final class CauseReport {

    private static final String SPLIT_BRAIN = "split-brain";

    private final CaseFile file;
    private final Instant now;
    private final StepRenderer renderer;
    private final FirstSteps firstSteps;
    private final OutageSteps outage;
    private final RecoverySteps recovery;
    private final RestartGate gate;
    private final List<List<String>> restartChoices = new ArrayList<>();

    /** Entries with the same key are reported as one cause with several subjects. */
    private record GroupKey(
            String cause, String headline, Likelihood likelihood, boolean proven, Phase phase, boolean voter) {}

    private record NextStep(String text, @Nullable FirstStep first, boolean disruptive, List<String> restarts) {}

    CauseReport(CaseFile file, RestartGate gate, Instant now) {
        this.gate = gate;
        this.file = file;
        this.now = now;
        outage = new OutageSteps(file, now);
        renderer = new StepRenderer(file, now);
        firstSteps = new FirstSteps(file, gate, now);
        recovery = new RecoverySteps(file, renderer, firstSteps, now);
    }

    List<RankedCause> open(List<Entry> entries, List<Verdict> firing) {
        return report(entries, group -> nextStep(group, entries, firing));
    }

    private NextStep nextStep(List<Entry> group, List<Entry> all, List<Verdict> firing) {
        Candidate first = group.get(0).cause();
        Procedure procedure = first.phase() == Phase.ENDED ? recovery.of(group, all, firing) : stepsWithNotes(group);
        Instruction whole = procedure.whole();
        restartChoices.addAll(whole.restartChoices());
        boolean disruptive = whole.destructive()
                || group.stream().anyMatch(this::fences)
                || whole.restartChoices().stream()
                        .flatMap(List::stream)
                        .anyMatch(member -> file.state().serving(member, now).serves());
        String warning = renderer.restartWarning(whole, first.step()).text();
        // One caveat is enough: the operator must check each member anyway.
        String caveat = gate.firstObstacle(whole.restartChoices())
                .map(RestartObstacle::caveat)
                .orElse("");
        return new NextStep(
                String.join(" ", warning, whole.text(), caveat).strip(),
                firstStep(procedure),
                disruptive,
                whole.restarts());
    }

    private FirstStep firstStep(Procedure procedure) {
        Instruction first = procedure.first();
        List<Action> rest = procedure.whole().actions().stream()
                .filter(action -> !first.actions().contains(action))
                .map(gate::mark)
                .toList();
        return new FirstStep(first.text(), !first.restarts().isEmpty(), procedure.restores(), first.actions(), rest);
    }

    /** Whether the whole step applies, and not only its checks: it follows from a present proof, or from an observation. */
    private static boolean mayAct(Candidate cause) {
        return (cause.isProven() && cause.phase() != Phase.UNCONFIRMED)
                || cause.basis() == Basis.NONE
                || cause.step().remedy().startsWith(Cause.UNKNOWN + ".")
                || (cause.phase() == Phase.PRESENT && cause.restatesCondition());
    }

    /** Fencing stops a member, but declares no restart because it must not wait for restart advice. */
    private boolean fences(Entry entry) {
        CauseSpec split = file.runbook().cause(SPLIT_BRAIN);
        return entry.cause().phase() == Phase.PRESENT
                && mayAct(entry.cause())
                && (entry.cause().is(SPLIT_BRAIN)
                        || entry.leads().stream()
                                .anyMatch(verdict -> Condition.SPLIT_BRAIN_RISK.isOf(verdict)
                                        || (split != null && split.when().contains(verdict.condition()))));
    }

    /** A note follows from its firing condition, whatever the cause. Without a proof it must not restart or destroy anything. */
    private Procedure stepsWithNotes(List<Entry> group) {
        List<Candidate> causes = group.stream()
                .map(Entry::cause)
                .sorted(Comparator.comparing((Candidate cause) -> !QuorumFacts.restoresService(cause.step()))
                        .thenComparing(this::restartsLast)
                        .thenComparing(this::isRefused))
                .toList();
        List<Instruction> parts = new ArrayList<>(List.of(steps(causes)));
        List<Verdict> noted = new ArrayList<>();
        for (Entry entry : group) {
            if (entry.cause().phase() != Phase.AWAITING_SERVICE) {
                entry.leads().stream().filter(verdict -> !verdict.recovering()).forEach(noted::add);
                for (Verdict verdict : entry.leads()) {
                    Instruction note = renderer.optional(Step.about(verdict.condition() + Runbook.NOTE, verdict));
                    if (entry.cause().isProven()
                            || (!note.destructive() && note.restarts().isEmpty())) {
                        parts.add(note);
                    }
                }
            }
        }

        Optional<Step> check = lossUnderGuess(group).or(() -> outage.checkBefore(causes.get(0), parts.get(0)));
        if (check.isPresent()) {
            parts.add(0, renderer.render(check.get()));
            return new Procedure(Instruction.join(parts), firstSteps.of(check.get(), noted), false);
        }
        Remedy first = remedy(causes.get(0));
        List<Step> alike = causes.stream()
                .filter(cause -> remedy(cause).equals(first))
                .map(Candidate::step)
                .toList();
        Instruction brief = firstSteps.of(first, alike, noted);
        return new Procedure(Instruction.join(parts), brief, outage.restores(causes.get(0), brief));
    }

    /** The check for a guess must not come before the step that limits a loss of data. */
    private static Optional<Step> lossUnderGuess(List<Entry> group) {
        return group.stream()
                .filter(entry -> !mayAct(entry.cause()))
                .flatMap(entry -> entry.leads().stream())
                .filter(Condition.HISTORY_REWRITTEN::isOf)
                .findFirst()
                .map(verdict -> Step.about(verdict.condition() + Runbook.FIRST, verdict));
    }

    /** The profile protects the member's role, such as Netsy's Elector, so its peers restart before it. */
    private boolean restartsLast(Candidate cause) {
        MemberCase member = file.member(cause.step().member());
        return member != null
                && remedy(cause).restarts() == Restarts.MEMBER
                && RestartPolicy.of(file.plan().catalogue()).refusals().stream()
                        .anyMatch(refusal -> !refusal.anyMember()
                                && member.history().observed().signals().get(refusal.signal())
                                        > refusal.above().in(file.plan()));
    }

    private boolean isRefused(Candidate cause) {
        String member = cause.step().member();
        return member != null && remedy(cause).restarts() == Restarts.MEMBER && gate.refuses(member);
    }

    List<RankedCause> resolved(List<TrackedCause> causes) {
        return report(
                causes.stream()
                        .map(each -> new Entry(
                                each, each.best().in(Phase.ENDED, each.best().step()), Role.PAST_FAULT, List.of()))
                        .toList(),
                group -> new NextStep(
                        ("The incident is resolved. "
                                        + recovery.followUp(group.get(0).cause())
                                                .text())
                                .strip(),
                        null,
                        false,
                        List.of()));
    }

    /** Causes from the journal. A step that may be destructive is withheld, because its precondition has not been observed again. */
    List<RankedCause> restored(List<RankedCause> causes) {
        if (causes.stream()
                .noneMatch(cause -> cause.disruptive()
                        || (cause.firstStep() == null && file.runbook().mayBeDestructive(cause.next())))) {
            return causes;
        }
        String step = renderer.render(Step.of("unknown.restored")).text();
        return causes.stream().map(cause -> cause.withHarmlessStep(step)).toList();
    }

    /** The restarts in all steps of this report, each as the members to choose from. */
    List<List<String>> restartChoices() {
        return restartChoices;
    }

    /** The templates of all steps in this report. */
    Set<String> templates() {
        return renderer.templates();
    }

    private List<RankedCause> report(List<Entry> entries, Function<List<Entry>, NextStep> steps) {
        Map<GroupKey, List<Entry>> groups = entries.stream()
                .collect(Collectors.groupingBy(
                        entry -> groupKey(entry.cause()), LinkedHashMap::new, Collectors.toList()));
        List<RankedCause> causes = new ArrayList<>();
        groups.forEach((key, group) -> {
            Evidence evidence = group.stream()
                    .map(entry -> entry.cause().evidence())
                    .reduce(Evidence::plus)
                    .orElseThrow();
            List<String> subjects = group.stream()
                    .flatMap(entry -> subjects(entry.cause()))
                    .distinct()
                    .sorted()
                    .toList();
            NextStep next = steps.apply(group);
            causes.add(new RankedCause(
                    key.cause(),
                    key.likelihood(),
                    subjects,
                    evidence.supporting(),
                    evidence.against(),
                    evidence.unknown(),
                    next.text(),
                    group.stream().flatMap(this::conditions).distinct().sorted().toList(),
                    key.phase() == Phase.ENDED,
                    Headlines.of(file.plan().catalogue()).render(file, key.headline(), subjects, key.phase()),
                    next.disruptive(),
                    group.stream().allMatch(entry -> entry.role() == Role.ALTERNATIVE),
                    next.restarts(),
                    key.proven(),
                    next.first()));
        });
        return causes;
    }

    private GroupKey groupKey(Candidate candidate) {
        MemberCase member = file.member(candidate.id().subject());
        return new GroupKey(
                candidate.id().cause(),
                Headlines.of(file.plan().catalogue()).keyOf(candidate),
                candidate.likelihood(),
                candidate.isProven(),
                candidate.phase() == Phase.UNCONFIRMED ? Phase.PRESENT : candidate.phase(),
                member == null || member.inCommittee());
    }

    private static Stream<String> subjects(Candidate candidate) {
        return candidate.is(Cause.UNKNOWN)
                ? candidate.explained().stream().flatMap(verdict -> UnknownCause.lateMembers(verdict).stream())
                : Stream.ofNullable(
                        CauseId.isClusterWide(candidate.id().cause())
                                ? candidate.step().member()
                                : candidate.id().subject());
    }

    /** The firing conditions that it explains, and those that it explained and that have cleared. */
    private Stream<String> conditions(Entry entry) {
        Set<String> conditions = new HashSet<>();
        entry.tracked().topics().forEach(topic -> conditions.add(topic.condition()));
        file.verdicts().firing(now).forEach(verdict -> conditions.remove(verdict.condition()));
        entry.cause().explained().forEach(verdict -> conditions.add(verdict.condition()));
        return conditions.stream();
    }

    /** Each remedy once, for its first subject. A destructive step is never extended to other members. */
    private Instruction steps(List<Candidate> group) {
        Map<Remedy, List<Step>> byRemedy = group.stream()
                .collect(Collectors.groupingBy(
                        this::remedy, LinkedHashMap::new, Collectors.mapping(Candidate::step, Collectors.toList())));
        List<Instruction> parts = new ArrayList<>();
        byRemedy.forEach((remedy, steps) -> parts.add(
                remedy.destructive() ? renderer.render(remedy, steps.get(0)) : renderer.renderForAll(remedy, steps)));
        return Instruction.join(parts);
    }

    private Remedy remedy(Candidate cause) {
        return mayAct(cause) ? renderer.select(cause.step()) : renderer.selectCheck(cause.step());
    }
}
