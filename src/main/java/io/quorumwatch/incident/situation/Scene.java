package io.quorumwatch.incident.situation;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ServiceNeeds;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.incident.diagnosis.Candidate;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import io.quorumwatch.incident.diagnosis.CauseGraph;
import io.quorumwatch.incident.diagnosis.ProcessFacts;
import io.quorumwatch.incident.diagnosis.Proposal;
import io.quorumwatch.incident.diagnosis.QuorumFacts;
import io.quorumwatch.incident.diagnosis.UnknownCause;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.Service;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.state.picture.Voters;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the predicates of the table read: the present evidence and its recent history, but no ranking.
 *
 * @param firing the firing conditions, without {@code cluster-not-ready}
 * @param stopped the fenced members, each with the cause for which it was stopped
 */
public record Scene(
        CaseFile file,
        Proposal proposal,
        List<Verdict> firing,
        List<IncidentCondition> published,
        @Nullable Impact impact,
        List<IncidentFact> facts,
        Map<String, String> stopped,
        Instant now) {

    /**
     * A member runs between any two crashes, so its page yields only after this long. The update that follows 30 s after its repair must find
     * that done, although the member can serve later than its cluster, and an incident is evaluated only every 5 s.
     */
    private static final Duration LOOP_SETTLES = Duration.ofSeconds(20);

    /** The present findings of these causes, proven or likely, in that order of the causes. */
    Stream<Candidate> found(String... causes) {
        return Stream.of(causes).flatMap(this::possible).filter(Scene::isLikely);
    }

    /** The present findings of the cause, even if some of their evidence cannot be observed. */
    Stream<Candidate> possible(String cause) {
        return present().filter(each -> each.is(cause));
    }

    static boolean isLikely(Candidate finding) {
        return finding.basis() != Basis.POSSIBILITY;
    }

    Stream<Candidate> proven(String... causes) {
        return found(causes).filter(Candidate::isProven);
    }

    /** The findings of the causes that have these behaviours, in that order. */
    Stream<Candidate> found(Behaviour... behaviours) {
        return found(Stream.of(behaviours)
                .flatMap(behaviour -> file.runbook().keys(behaviour).stream())
                .distinct()
                .toArray(String[]::new));
    }

    Stream<Candidate> proven(Behaviour... behaviours) {
        return found(behaviours).filter(Candidate::isProven);
    }

    /** The findings of the causes that a profile or a user declares, in the order of the runbook. One that has yet to fire comes last. */
    Stream<Candidate> ofRunbook() {
        return present()
                .filter(each -> each.basis() != Basis.CONDITION && each.basis() != Basis.SYMPTOM)
                .filter(each -> !Runbook.isGeneric(each.id().cause()))
                .sorted(Comparator.comparing((Candidate each) -> isPending(each))
                        .thenComparingInt(
                                each -> file.runbook().position(each.id().cause())));
    }

    private Stream<Candidate> present() {
        return proposal.candidates().stream()
                .filter(each -> each.phase() == Phase.PRESENT && (each.isProven() || isWorthChecking(each)))
                .filter(each -> !isRecovering(each) && !wasStoppedFor(each))
                .sorted(Comparator.comparing((Candidate each) -> !votes(each))
                        .thenComparing(each -> String.valueOf(each.id().subject())));
    }

    /** The condition outlasts the stop that its step asked for. A member that is only silent may still run. */
    private boolean wasStoppedFor(Candidate finding) {
        MemberCase member = file.member(finding.id().subject());
        return member != null && member.gone() && finding.id().cause().equals(stopped.get(member.name()));
    }

    /** Whether the finding restates a condition that is no longer true, and only waits out its recovery period. */
    private boolean isRecovering(Candidate finding) {
        return finding.restatesCondition()
                && !isCountedLoop(finding)
                && published.stream()
                        .anyMatch(each -> finding.is(each.condition())
                                && Objects.equals(each.subject(), finding.id().subject())
                                && each.recovering()
                                && !each.flapping());
    }

    /** After an outage, the incident lists such a loop as recovering so that it wakes nobody again. The messages must still name it. */
    private boolean isCountedLoop(Candidate finding) {
        Verdict loop = file.verdicts().of(Condition.CRASH_LOOP, finding.id().subject());
        return finding.is(Condition.CRASH_LOOP.key()) && loop != null && loop.firing() && !loop.recovering();
    }

    /** In an outage, only the rows that are urgent themselves come before the step that restores service. */
    boolean threatensData(Candidate finding) {
        CauseSpec cause = file.runbook().cause(finding.id().cause());
        return finding.isProven()
                && cause != null
                && cause.dataAtRisk()
                && !isDown()
                && !stopped.containsKey(finding.id().subject());
    }

    /**
     * An unproven cause must be able to explain what is wrong now. A flapping network is also the suspect between two interruptions, and a
     * cut link while its own condition is pending.
     */
    private boolean isWorthChecking(Candidate finding) {
        if (lacksLeader()
                && file.committee().stream().allMatch(MemberCase::answers)
                && finding.basis() != Basis.SYMPTOM) {
            return new CauseGraph(file).explains(finding.id().cause(), Condition.LEADER_ABSENT.key());
        }
        if (!isLikely(finding)
                && file.committee().stream().anyMatch(member -> member.history().isReconnecting(now))) {
            // The member that has just returned is the better explanation.
            return false;
        }
        return finding.is(Cause.LINK_FLAPPING)
                || (finding.is(Cause.LINK_CUT) && isLikely(finding))
                || (finding.is(Cause.MEMBER_RESTARTED) && !serves(finding))
                || isDown()
                || finding.explained().stream().anyMatch(verdict -> !verdict.recovering() && !onlyLingers(verdict));
    }

    /** Whether the finding restates a condition that is true, but has not lasted long enough to fire. */
    boolean isPending(Candidate finding) {
        Verdict own = file.verdicts().of(finding.id().cause(), finding.id().subject());
        return own != null && own.state() == VerdictState.PENDING;
    }

    /** The members with this fact. They account for the conditions that the cause would explain. */
    Stream<Candidate> observed(IncidentFact.Kind kind, String cause) {
        return members(kind)
                .filter(member -> !stopped.containsKey(member) && !distractsFromMissingVoter(member))
                .sorted()
                .map(member -> new CauseId(cause, member))
                .map(id -> Candidate.observed(id, Basis.INFERENCE, check(id), proposal.explainedBy(id)));
    }

    /** The check for the cause, unless other witnesses show that the member runs or may be starting. */
    private Step check(CauseId id) {
        Verdict down = file.verdicts().of(Condition.MEMBER_DOWN, id.subject());
        Step specific = down == null ? null : UnknownCause.firstStep(file, List.of(down), now);
        if (specific != null && specific.remedy().startsWith(Cause.UNKNOWN + ".")) {
            return specific;
        }
        Hypothesis hypothesis = proposal.hypothesis(id);
        return hypothesis == null
                ? Step.of(id.cause(), file.member(id.subject()))
                : hypothesis.next().get();
    }

    Stream<Candidate> maintenance() {
        boolean coversAll = published.stream().noneMatch(IncidentCondition::unplanned);
        return proven(Cause.PLANNED_WORK)
                .filter(each -> coversAll)
                .map(each ->
                        Candidate.observed(new CauseId(Cause.PLANNED_WORK, null), Basis.PROOF, each.step(), firing));
    }

    /** New writes make such a condition recover, but bring nothing back. A member that must stay stopped has its own step. */
    Stream<Candidate> dataLost() {
        return firing.stream()
                .filter(verdict -> file.runbook().isLossOfData(verdict.condition()))
                .filter(verdict -> verdict.subject() == null || !stopped.containsKey(verdict.subject()))
                .map(verdict -> {
                    Condition cause = Condition.HISTORY_REWRITTEN.isOf(verdict)
                            ? Condition.HISTORY_REWRITTEN
                            : Condition.HISTORY_LOST;
                    CauseId id = new CauseId(cause.key(), verdict.subject());
                    String remedy =
                            file.runbook().remedies().containsKey(id.cause()) ? id.cause() : id.cause() + Runbook.FIRST;
                    return Candidate.observed(
                            id, Basis.CONDITION, Step.about(remedy, verdict), proposal.explainedBy(id));
                });
    }

    /** All stopped members, if starting some of them restores service. */
    Stream<Candidate> neededMembers() {
        boolean needed = proven(Cause.MEMBER_STOPPED).anyMatch(each -> QuorumFacts.restoresService(each.step()));
        return stoppedMembers().filter(each -> needed && stoppedSides().isEmpty());
    }

    /** One that has stopped, like the members that service needs, is left to the step that says which of them to start. */
    Stream<Candidate> formerLeaders() {
        return proven(Condition.SPLIT_BRAIN_RISK.key())
                .filter(each -> neededMembers()
                        .noneMatch(needed ->
                                Objects.equals(needed.id().subject(), each.id().subject())));
    }

    Stream<Candidate> stoppedMembers() {
        return proven(Cause.MEMBER_STOPPED)
                .filter(each -> !distractsFromMissingVoter(each.id().subject()));
    }

    /** A removed member has no vote, so starting it cannot restore the service that a missing voter has stopped. */
    private boolean distractsFromMissingVoter(@Nullable String member) {
        Membership membership = file.state().membership();
        return member != null
                && membership.removed().contains(member)
                && !file.state().service(now).serves()
                && membership.voters().stream()
                        .flatMap(name -> Stream.ofNullable(file.member(name)))
                        .anyMatch(voter -> !voter.answers());
    }

    Stream<Candidate> agentCutOff() {
        boolean reachesAPort = file.committee().stream().anyMatch(ProcessFacts::listensWithoutJoining);
        return possible(Cause.WATCHER_CUT_OFF).filter(each -> !isDown() && (each.isProven() || !reachesAPort));
    }

    Stream<Candidate> fenced() {
        List<String> sides = stoppedSides();
        return stopped.entrySet().stream()
                .map(each -> Candidate.observed(
                        new CauseId(each.getValue(), each.getKey()),
                        Basis.PROOF,
                        sides.contains(each.getKey())
                                ? Step.of("unknown.two-sides").with("sides", Prose.list(sides))
                                : Step.of(each.getValue() + Runbook.STOPPED, file.member(each.getKey())),
                        Stream.of(each.getValue(), Cause.MEMBER_STOPPED)
                                .flatMap(cause -> proposal.explainedBy(new CauseId(cause, each.getKey())).stream())
                                .toList()));
    }

    /** The leaders of a split brain, if all of them have stopped and no other member leads. */
    private List<String> stoppedSides() {
        List<String> sides = facts.stream()
                .filter(fact ->
                        fact.kind() == IncidentFact.Kind.FENCED && !fact.peers().isEmpty())
                .flatMap(fence -> Stream.concat(fence.members().stream(), fence.peers().stream()))
                .distinct()
                .sorted()
                .toList();
        return file.leaders().isEmpty() && stopped.keySet().containsAll(sides) ? sides : List.of();
    }

    /** Once the starts have ended, the member is running or stopped like any other. In an outage, two may be attempts to repair it. */
    Stream<Candidate> crashLoops() {
        return found(Condition.CRASH_LOOP.key())
                .filter(each -> !yieldsToAbsentMember(each))
                .filter(each -> each.basis() == Basis.PROOF
                        || pagesBesideAbsence(each)
                        || ((each.isProven() || !isDown()) && Proposal.loopLasts(starts(each), now)));
    }

    /** Whether it is the crash loop of a member that serves now, while another member is down. A later row then states it. */
    boolean yieldsToAbsentMember(Candidate finding) {
        if (!finding.is(Condition.CRASH_LOOP.key()) || !serves(finding)) {
            return false;
        }
        if (!pages(finding) || isDown() || absentBeside(finding).anyMatch(this::isPagedFor)) {
            return absentBeside(finding).findAny().isPresent();
        }
        // A page for a looping leader must not say only to start a follower.
        return hasSettled(finding)
                && finding.subjects().noneMatch(file.leaders()::contains)
                && absentBeside(finding).anyMatch(file.state().membership().voters()::contains);
    }

    private Stream<String> absentBeside(Candidate loop) {
        return facts.stream()
                .filter(fact -> fact.kind().isAbsence())
                .flatMap(fact -> fact.members().stream())
                .filter(member -> loop.subjects().noneMatch(member::equals));
    }

    /** A page that does not yield must keep its row between two distant starts, or the absent member would lead after all. */
    private boolean pagesBesideAbsence(Candidate loop) {
        return pages(loop) && serves(loop) && absentBeside(loop).findAny().isPresent();
    }

    private boolean pages(Candidate loop) {
        return published.stream()
                .filter(each -> loop.is(each.condition())
                        && Objects.equals(each.subject(), loop.id().subject()))
                .anyMatch(Scene::isPage);
    }

    private boolean isPagedFor(String member) {
        return published.stream().anyMatch(each -> member.equals(each.subject()) && isPage(each));
    }

    private static boolean isPage(IncidentCondition condition) {
        return condition.unplanned()
                && !condition.recovering()
                && condition.severity().pages();
    }

    private boolean hasSettled(Candidate loop) {
        return loop.subjects()
                .map(member -> file.state().serving(member, now).since())
                .allMatch(since -> since != null && !now.isBefore(since.plus(LOOP_SETTLES)));
    }

    /** The restarts that {@code crash-loop} counts for the finding's member, oldest first. */
    List<Instant> starts(Candidate finding) {
        Verdict loop = file.verdicts().of(Condition.CRASH_LOOP, finding.id().subject());
        return loop == null ? List.of() : loop.timesUntil(now);
    }

    /** Why the member does not serve matters more than why it restarted, unless its runbook has a step for how it came back. */
    Stream<Candidate> starting() {
        return found(Cause.MEMBER_RESTARTED)
                .filter(each -> !serves(each))
                .map(each -> each.step().remedy().equals(Cause.MEMBER_RESTARTED)
                        ? Candidate.observed(
                                each.id(),
                                each.basis(),
                                Step.of(
                                                "unknown.not-serving",
                                                file.member(each.id().subject()))
                                        .with("reason", "starting"),
                                each.explained())
                        : each);
    }

    /** Its peers have dropped it during its silence, so its missing links say nothing about the network yet. */
    Stream<Candidate> resumed() {
        Instant recently = now.minus(ProcessFacts.JOINS_WITHIN);
        return members(IncidentFact.Kind.WAS_UNREACHABLE)
                .filter(name -> members(IncidentFact.Kind.RESTARTED).noneMatch(name::equals))
                .flatMap(name -> Stream.ofNullable(file.member(name)))
                .filter(member -> member.inCommittee()
                        && member.answers()
                        && member.history()
                                .observed()
                                .lifecycle()
                                .reachableSince()
                                .isAfter(recently)
                        && (!file.state().serving(member.name(), now).serves() || lacksLink(member.name())))
                .map(member -> new CauseId(Cause.MEMBER_FROZEN, member.name()))
                .map(id -> Candidate.observed(
                        id,
                        Basis.INFERENCE,
                        Step.of("unknown.resumed", file.member(id.subject())),
                        proposal.explainedBy(id)));
    }

    private boolean lacksLink(String member) {
        return file.state().picture(now).links().missing().stream()
                .anyMatch(link -> link.ends().contains(member));
    }

    /** Lost links that are too few or too recent to show the shape of a partition. */
    Stream<Candidate> lostLinks() {
        CauseId id = new CauseId(Cause.NETWORK_PARTITION, null);
        return members(IncidentFact.Kind.LINK_DOWN)
                .limit(1)
                .map(member -> Candidate.observed(
                        id, Basis.NONE, Step.of(Condition.PARTITION.key() + Runbook.FIRST), proposal.explainedBy(id)));
    }

    /** The members that respond but do not serve, each with the check for its reason and with the symptoms that its peers then show. */
    Stream<Candidate> notServing() {
        // A single member that serves again may drop out again, so its check stays.
        boolean afterOutage = isDown()
                || firing.stream().filter(Condition.MEMBER_NOT_SERVING::isOf).count() >= file.majority();
        return firing.stream()
                .filter(verdict -> Condition.MEMBER_NOT_SERVING.isOf(verdict) && !verdict.recovering())
                .filter(verdict -> !afterOutage || !onlyLingers(verdict))
                .map(verdict -> Candidate.observed(
                        new CauseId(verdict.condition(), verdict.subject()),
                        Basis.NONE,
                        Step.about("unknown.not-serving", verdict),
                        proposal.explainedBy(new CauseId(Cause.NETWORK_PARTITION, verdict.subject()))));
    }

    Stream<Candidate> noLeader() {
        boolean booting = isDown() && file.state().service(now).reason() == Service.Reason.BOOTING;
        if (!booting && !lacksLeader()) {
            return Stream.empty();
        }
        String condition = (booting ? Condition.MEMBER_BOOTING : Condition.LEADER_ABSENT).key();
        List<Verdict> explained = firing.stream()
                .filter(verdict -> file.runbook().isShared(verdict.condition())
                        || verdict.condition().equals(condition))
                .toList();
        return Stream.of(Candidate.observed(
                new CauseId(condition, null), Basis.NONE, Step.of(condition + Runbook.FIRST), explained));
    }

    /** Each firing condition with its own remedy, or else with the check that separates its causes. */
    Stream<Candidate> conditions() {
        CauseGraph graph = new CauseGraph(file);
        return firing.stream()
                .filter(verdict -> !verdict.recovering() && !onlyLingers(verdict))
                .sorted(Comparator.comparing((Verdict verdict) -> !(isDown() && graph.stopsService(verdict)))
                        .thenComparing(graph.mostSevereFirst()))
                .map(verdict -> {
                    CauseId id = new CauseId(verdict.condition(), verdict.subject());
                    return found(id.cause())
                            .filter(own -> own.id().equals(id))
                            .findFirst()
                            .orElseGet(() -> Candidate.observed(
                                    id,
                                    Basis.NONE,
                                    UnknownCause.firstStep(file, List.of(verdict), now),
                                    List.of(verdict)));
                });
    }

    /** These conditions stay for a while after what they state has ended. */
    private boolean onlyLingers(Verdict verdict) {
        String member = verdict.subject();
        if (Condition.QUORUM_MARGIN.isOf(verdict)) {
            return facts.stream().noneMatch(fact -> fact.kind() == IncidentFact.Kind.NO_MARGIN);
        }
        return (Condition.MEMBER_NOT_SERVING.isOf(verdict) || Condition.MEMBER_DOWN.isOf(verdict))
                && member != null
                && file.member(member) != null
                && file.state().serving(member, now).serves();
    }

    /** No row accounts for what is wrong. A member that does not serve, or has just dropped out, is still the place to start. */
    Stream<Candidate> anything() {
        boolean serves = file.state().service(now).serves();
        List<Verdict> clues = serves
                ? firing.stream().filter(Condition.MEMBER_NOT_SERVING::isOf).toList()
                : file.verdicts().pending().stream()
                        .filter(verdict -> file.member(verdict.subject()) != null)
                        .toList();
        Step step = clues.isEmpty() || (serves && clues.size() > 1)
                ? Step.of(serves ? "unknown.recovering" : Condition.CLUSTER_NOT_READY.key())
                : UnknownCause.firstStep(file, clues, now);
        return Stream.of(Candidate.observed(new CauseId(Cause.UNKNOWN, null), Basis.NONE, step, firing));
    }

    boolean isDown() {
        return impact == null ? file.state().service(now).fails() : impact.service() == Impact.Service.NOT_SERVING;
    }

    /** Whether the cluster is ready now, so that only the sum of its short outages can page. */
    boolean isBetweenOutages() {
        return !isDown() && file.state().service(now).ready();
    }

    private boolean lacksLeader() {
        return isDown()
                && file.plan().serviceNeeds().leader()
                && !file.state().picture(now).leadership().exists();
    }

    /** The voters that have joined, if they are a majority and still have no leader; otherwise none. */
    List<String> leaderlessMajority() {
        Voters voters = file.state().picture(now).quorum().voters();
        return file.plan().needsQuorum()
                        && (lacksLeader()
                                || (isDown() && file.state().service(now).reason() == Service.Reason.NO_LEADER))
                        && voters.areMajority(Presence::isJoined)
                ? voters.configured().stream()
                        .filter(Presence::isJoined)
                        .map(Presence::member)
                        .toList()
                : List.of();
    }

    private boolean serves(Candidate finding) {
        return finding.subjects()
                .allMatch(member -> file.state().serving(member, now).serves());
    }

    boolean votes(Candidate finding) {
        MemberCase member = file.member(finding.id().subject());
        return member == null || member.inCommittee();
    }

    /** A member that service does not need can do that only through a condition that it explains. */
    boolean canStopService(Candidate finding) {
        CauseGraph graph = new CauseGraph(file);
        return (isNeeded(finding) && graph.canStopService(finding.id().cause()))
                || finding.explained().stream().anyMatch(graph::stopsService);
    }

    /** Where no voter is watched, any member counts. */
    private boolean isNeeded(Candidate finding) {
        MemberCase member = file.member(finding.id().subject());
        ServiceNeeds needs = file.plan().serviceNeeds();
        return member == null
                || member.inCommittee()
                || file.committee().isEmpty()
                || (needs.everyMember() && needs.roles().contains(member.role()));
    }

    boolean precedesStoppedMember(Candidate finding) {
        return file.runbook().position(finding.id().cause()) < file.runbook().position(Cause.MEMBER_STOPPED);
    }

    static boolean wasRemoved(Candidate stopped) {
        return stopped.step().remedy().equals("member-stopped.removed");
    }

    Stream<String> members(IncidentFact.Kind kind) {
        return facts.stream().filter(fact -> fact.kind() == kind).flatMap(fact -> fact.members().stream());
    }
}
