package io.quorumwatch.profile.raft;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.state.SelfReport;
import io.quorumwatch.state.StuckLeader;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.picture.Presence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The faults that a member's own reply proves. Each member has at most one. */
public final class ReplyDiagnosis implements Diagnosis {

    private static final String OVERDUE = "proposals-overdue";

    /** These causes would blame the member's process, its disk, its address or the agent for what the reply explains. */
    private static final Set<String> SUPERSEDED = Set.of(Cause.MEMBER_FROZEN, Cause.WRONG_URL, "disk-stalled");

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        return file.members().stream()
                .flatMap(member -> diagnose(file, member, now).stream())
                .toList();
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        Presence own = file.state().picture(now).ownMember();
        MemberCase member = file.member(other.subject());
        boolean blamesTheUnseen = member == null
                ? Set.of(Cause.WATCHER_CUT_OFF, "unmonitored-member-down").contains(other.cause())
                : !member.presence().isInView();
        if (own != null && own.responds() && blamesTheUnseen) {
            return List.of(Fact.observed(() -> "the agent sees only " + own.member()));
        }
        return member == null || !SUPERSEDED.contains(other.cause())
                ? List.of()
                : diagnose(file, member, now).map(Hypothesis::required).orElse(List.of());
    }

    private static Optional<Hypothesis> diagnose(CaseFile file, MemberCase member, Instant now) {
        ObservedMember observed = member.history().observed();
        String unusable = whyUnusable(observed);
        if (unusable != null) {
            return proven("reply-unusable", member, "its scrape fails: " + unusable, unusable);
        }
        MemberReading reply = observed.lastSuccess();
        if (reply == null || !observed.reachable(now)) {
            return Optional.empty();
        }
        if (reply.signals().isTrue(Signal.UNREADY)) {
            String error = String.valueOf(reply.complaint());
            return proven("member-error", member, "it reports: " + error, error);
        }
        Serving.Reason transition = SelfReport.transition(observed);
        if (transition != null) {
            String cause = transition == Serving.Reason.STARTING ? "member-starting" : "member-stopping";
            return proven(cause, member, "it reports that it is " + transition.word(), "");
        }
        if (ReportedPeers.isUnlisted(file.state(), observed)
                && file.state().serving(member.name(), now).fails()) {
            return proven("member-unlisted", member, "the leader does not list it as a voter", "");
        }
        if (observed.equals(StuckLeader.of(file.state(), now))) {
            if (SelfReport.hasOverdueProposal(file.plan(), observed)) {
                return Optional.of(overdue(file.state(), member, now));
            }
            return proven(
                    "leader-not-applying",
                    member,
                    "it leads, and has applied nothing while committed entries wait",
                    "");
        }
        return file.state().picture(now).ownMember() != null
                        && ReportedPeers.isCutOff(file.state(), member.name())
                        && !file.state().service(now).serves()
                ? proven("own-member-cut-off", member, "it hears neither a leader nor a majority of the voters", "")
                : Optional.empty();
    }

    /** A new leader helps only if the delay is this one's own, which a majority shows by applying entries. */
    private static Hypothesis overdue(ClusterState state, MemberCase leader, Instant now) {
        double applied = leader.history().observed().signals().get(Signal.APPLIED_INDEX);
        boolean keepsUp = leader.history().observed().signals().isTrue(ApplyHistory.KEEPING_UP);
        long applying = state.members().stream()
                .filter(each -> state.membership().voters().contains(each.name())
                        && state.serving(each.name(), now).serves())
                .map(ObservedMember::signals)
                .filter(reply -> !reply.isTrue(SelfReport.ENTRIES_WAITING))
                .filter(reply -> reply.isTrue(ApplyHistory.APPLYING) || reply.get(Signal.APPLIED_INDEX) > applied)
                .count();
        return Hypothesis.proven(
                OVERDUE,
                leader.name(),
                List.of(Fact.observed(
                        () -> leader.name() + ": it leads, and a proposal has waited longer than proposal-timeout")),
                () -> Step.of(OVERDUE, leader)
                        .with("keeps_up", keepsUp)
                        .with("majority_applies", applying >= state.membership().majority()));
    }

    /** Over HTTP, any other bad response is more likely that of a wrong URL. */
    private static @Nullable String whyUnusable(ObservedMember member) {
        RequestFailure failure = member.scrapeFailure();
        boolean fromAdapter = failure != null
                && failure.kind() == RequestFailure.Kind.BAD_RESPONSE
                && (EventBusAddress.of(member.config()) != null
                        || failure.message().startsWith(Reply.MALFORMED_FIELD));
        return failure != null && fromAdapter ? failure.message() : null;
    }

    private static Optional<Hypothesis> proven(String cause, MemberCase member, String evidence, String error) {
        return Optional.of(Hypothesis.proven(
                cause,
                member.name(),
                List.of(Fact.observed(() -> member.name() + ": " + evidence)),
                () -> Step.of(cause, member).with("error", error)));
    }
}
