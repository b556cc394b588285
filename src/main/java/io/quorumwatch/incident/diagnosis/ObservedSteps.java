package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.catalogue.LinkSource;
import io.quorumwatch.catalogue.runbook.ActionSpec;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.state.link.Link;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps guesses out of the step of a situation. A finding keeps its remedy if it is proven, if a user wrote that, or if that checks what
 * was seen. Otherwise the step is the host and process of each member that does not respond, or else the members' logs. If
 * that concerns no member of the title, the step begins with those of the title.
 */
record ObservedSteps(CaseFile file, StepRenderer renderer, Instant now) {

    /** The checks of these causes examine the observation itself, such as the disk that a member measures as slow. */
    private static final Set<String> OBSERVATIONS = Set.of(
            Cause.DISK_SLOW,
            Cause.WATCHER_CUT_OFF,
            Cause.WRONG_PROFILE,
            Cause.MEMBER_RESTARTED,
            Cause.MEMBER_NEVER_JOINED,
            Cause.MEMBER_NOT_REJOINED,
            ClientCheckDiagnosis.FAILING,
            Cause.WRONG_SCHEME,
            "unmonitored-member-down");

    /** These are observations only where members report their links. */
    private static final Set<String> OF_LINKS = Set.of(
            Cause.NETWORK_PARTITION,
            Cause.NETWORK_SLOW,
            Cause.LINK_CUT,
            Cause.LINK_ONE_WAY,
            Cause.LINK_FLAPPING,
            Cause.WRONG_GROUP,
            Condition.PARTITION.key(),
            Condition.BOND_MISSING.key(),
            Condition.BOND_FLAPPING.key());

    /** A symptom that many faults share points to none of these. */
    private static final Set<Aspect> SUBSYSTEMS =
            Set.of(Aspect.NETWORK, Aspect.DISK, Aspect.CPU, Aspect.CLOCK, Aspect.PROCESS);

    /** Beside a guessed cause, a check of anything else would seem to follow from that guess. */
    private static final Set<Aspect> NEUTRAL = Set.of(Aspect.LOG, Aspect.STATUS);

    private static final String SILENT = "unknown.silent";

    /**
     * Returns the findings with their steps.
     *
     * @param leaderless the running majority, if it has no leader
     * @param titled the members or links that the title is about
     */
    List<Candidate> of(List<Candidate> group, List<String> leaderless, List<String> titled) {
        List<Candidate> steps =
                group.stream().flatMap(each -> of(each, leaderless)).toList();
        List<MemberCase> named =
                members(titled.stream().flatMap(ObservedSteps::ends).distinct());
        if (named.isEmpty() || group.stream().anyMatch(this::keepsItsStep) || !inspectOnlyOthers(steps, named)) {
            return steps;
        }
        Candidate first = group.get(0);
        List<Candidate> ofTitle = named.stream()
                .sorted(Comparator.comparing(MemberCase::answers))
                .map(member -> withStep(first, stepFor(member, first)))
                .toList();
        // A check of another kind stays in the full procedure. One of the same kind would share the message's step.
        Stream<Candidate> rest = steps.stream()
                .filter(step -> ofTitle.stream()
                        .noneMatch(
                                each -> each.step().remedy().equals(step.step().remedy())));
        return Stream.concat(ofTitle.stream(), rest).toList();
    }

    static boolean checksAbsentMember(Candidate finding) {
        return finding.step().remedy().equals(SILENT);
    }

    static Step networkCheck(List<String> ends) {
        return Step.of("unknown.links").with("ends", ends).with("between", Prose.list(ends));
    }

    private boolean keepsItsStep(Candidate finding) {
        return finding.isProven()
                || file.runbook().isCustom(finding.step().remedy())
                || file.members().isEmpty();
    }

    /** A step that does more than inspect may protect something, and so is never moved. */
    private boolean inspectOnlyOthers(List<Candidate> steps, List<MemberCase> named) {
        List<Action> actions = steps.stream()
                .flatMap(each -> renderer.actionsOf(each).stream())
                .toList();
        List<MemberCase> inspected = members(actions.stream().flatMap(action -> action.members().stream()));
        return actions.stream().allMatch(action -> action.kind() == Action.Kind.INSPECT)
                && !inspected.isEmpty()
                && inspected.stream().noneMatch(named::contains);
    }

    /** Returns the finding itself, or one with the step for each member concerned. */
    private Stream<Candidate> of(Candidate finding, List<String> leaderless) {
        if (keepsItsStep(finding)) {
            return Stream.of(finding);
        }
        if (checksWhatWasSeen(finding)) {
            return Stream.of(withNamedLinks(finding));
        }
        List<MemberCase> suspects = suspects(finding, leaderless);
        return stepOfProfile(finding, suspects)
                .map(Stream::of)
                .orElseGet(() -> (suspects.isEmpty() ? leaderOrAll() : suspects)
                        .stream().map(member -> stepFor(member, finding)))
                .map(step -> withStep(finding, step));
    }

    /** A profile's own first step for a condition is better than a general look at a log, unless another member stands out. */
    private Optional<Step> stepOfProfile(Candidate finding, List<MemberCase> suspects) {
        boolean isGuess = !finding.restatesCondition() && !finding.is(Cause.UNKNOWN);
        return finding.explained().stream()
                .filter(verdict -> !verdict.recovering())
                .filter(verdict ->
                        suspects.stream().allMatch(member -> member.name().equals(verdict.subject())))
                .sorted(new CauseGraph(file).mostSevereFirst())
                .map(verdict -> Step.about(verdict.condition() + Runbook.FIRST, verdict))
                .filter(step ->
                        Declarations.of(file.plan().catalogue()).remedies().contains(step.remedy()))
                .filter(step -> onlyInspects(step, isGuess ? NEUTRAL : Set.of(Aspect.values())))
                .findFirst();
    }

    private boolean onlyInspects(Step step, Set<Aspect> aspects) {
        return renderer.select(step).actions().stream()
                .map(ActionSpec::action)
                .allMatch(action -> action.kind() == Action.Kind.INSPECT && aspects.containsAll(action.aspects()));
    }

    private boolean checksWhatWasSeen(Candidate finding) {
        String remedy = finding.step().remedy();
        String owner = remedy.split("\\.", 2)[0];
        boolean aboutLinks = OF_LINKS.contains(owner)
                || file.runbook().has(owner, Behaviour.HEARTBEATS_ONLY)
                || "cut-off".equals(finding.step().details().get("reason"));
        if (aboutLinks) {
            return LinkSource.of(file.plan().catalogue()) == LinkSource.REPORTED;
        }
        if (remedy.endsWith(Runbook.FIRST)) {
            boolean symptom = file.runbook().isShared(owner) || owner.equals(Condition.MEMBER_BOOTING.key());
            return !symptom || !onlySuspects(finding.step(), SUBSYSTEMS);
        }
        if (owner.equals(Cause.MEMBER_STOPPED) || owner.equals(Cause.MEMBER_FROZEN)) {
            return members(finding.subjects()).stream().noneMatch(MemberCase::answers)
                    && !onlySuspects(finding.step(), Set.of(Aspect.STORAGE));
        }
        return finding.mayAct()
                || OBSERVATIONS.contains(owner)
                || file.runbook().has(owner, Behaviour.OBSERVATION)
                || isReported(finding);
    }

    private boolean onlySuspects(Step step, Set<Aspect> subsystems) {
        List<ActionSpec> actions = renderer.select(step).actions();
        return actions.stream().allMatch(spec -> spec.action().kind() == Action.Kind.INSPECT)
                && actions.stream()
                        .flatMap(spec -> spec.action().aspects().stream())
                        .anyMatch(subsystems::contains);
    }

    /** Whether a condition shows the fault itself, although it may not have lasted long enough to prove it. */
    private boolean isReported(Candidate finding) {
        CauseSpec cause = file.runbook().cause(finding.id().cause());
        String subject = finding.id().subject();
        return cause != null
                && file.verdicts().symptoms().stream()
                        .filter(verdict -> subject == null || subject.equals(verdict.subject()))
                        .anyMatch(verdict -> cause.when().contains(verdict.condition()));
    }

    /** The first step of a condition is also that of a Prometheus alert, and so names no members. */
    private Candidate withNamedLinks(Candidate finding) {
        boolean general = Stream.of(Condition.PARTITION, Condition.BOND_MISSING)
                .anyMatch(condition -> finding.step().remedy().equals(condition.key() + Runbook.FIRST));
        List<String> ends =
                file.state().picture(now).links().lacking().stream().sorted().toList();
        return general && ends.size() > 1 ? withStep(finding, networkCheck(ends)) : finding;
    }

    /**
     * The members that the finding names, unless they all serve while others fail. Without either, those that lack a link.
     */
    private List<MemberCase> suspects(Candidate finding, List<String> leaderless) {
        List<MemberCase> named = members(finding.subjects().flatMap(ObservedSteps::ends));
        List<MemberCase> failing = file.committee().stream()
                .filter(member -> member.answers() && !serves(member))
                .toList();
        return Stream.of(
                        members(leaderless.stream()),
                        named.stream()
                                .filter(member -> !serves(member) || finding.is(Cause.MEMBER_STARVED))
                                .toList(),
                        failing,
                        named,
                        lackingLinks())
                .filter(members -> !members.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private List<MemberCase> leaderOrAll() {
        List<MemberCase> leaders = members(file.leaders().stream());
        return !leaders.isEmpty()
                ? leaders
                : List.copyOf(file.committee().isEmpty() ? file.members() : file.committee());
    }

    /** The followers that lack a link. Their leader is a suspect only if several of them have lost it. */
    private List<MemberCase> lackingLinks() {
        List<Link> missing = file.state().picture(now).links().missing();
        List<String> leaders = file.leaders();
        List<Link> toLeader = missing.stream()
                .filter(link -> link.ends().stream().anyMatch(leaders::contains))
                .toList();
        return members((toLeader.isEmpty() ? missing : toLeader)
                .stream()
                        .flatMap(link -> link.ends().stream())
                        .filter(end -> toLeader.size() > 1 || !leaders.contains(end))
                        .distinct());
    }

    private static Step stepFor(MemberCase member, Candidate finding) {
        boolean late = finding.is(Cause.MEMBER_STARVED)
                && member.name().equals(finding.id().subject());
        boolean runs = member.answers() || member.look().isUnusable() || ProcessFacts.listensWithoutJoining(member);
        return Step.of(runs && !late ? "unknown.responding" : SILENT, member);
    }

    private static Candidate withStep(Candidate finding, Step step) {
        return Candidate.observed(finding.id(), Basis.NONE, step, finding.explained());
    }

    private static Stream<String> ends(String subject) {
        Link link = Link.parse(subject);
        return link == null ? Stream.of(subject) : link.ends().stream();
    }

    private List<MemberCase> members(Stream<String> names) {
        return names.flatMap(name -> Stream.ofNullable(file.member(name))).toList();
    }

    private boolean serves(MemberCase member) {
        return file.state().serving(member.name(), now).serves();
    }
}
