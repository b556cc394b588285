package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.MEMBER_NOT_SERVING;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.FollowerLag;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.state.SelfReport;
import io.quorumwatch.state.Stability;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.MemberRule;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** True for a voter that fails its clients, unless a stop, a start, an alarm or a missing leader explains that with its own condition. */
final class MemberNotServing implements MemberRule {

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        if (view.plan().timing(MEMBER_NOT_SERVING) == null) {
            return;
        }
        Serving serving = view.state().serving(member.name(), now);
        Instant since = Objects.requireNonNullElse(serving.since(), now);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .with("reason", serving.label())
                .with(
                        "error",
                        member.observed().outageChecks().stream()
                                .findFirst()
                                .map(ClientCheck::error)
                                .orElse(null))
                .get();
        Stability stability = view.state().stability(member.name());
        boolean learner = member.learns() && !ReportedPeers.isUnlisted(view.state(), member.observed());
        if (learner && stability.droppedOutRecently(now) && serving.reason() != Serving.Reason.LEARNER) {
            // A voter that drops out can lose its vote until it has been stable, which does not end its fault.
            findings.reportUnsettled(MEMBER_NOT_SERVING, member.name(), since, evidence);
        } else if (learner || SelfReport.transition(member.observed()) != null) {
            findings.reportFalse(MEMBER_NOT_SERVING, member.name(), Map::of);
        } else if (FollowerLag.onlyTrails(view.state(), member.name(), now)) {
            // One that had stopped has not recovered until it has caught up.
            findings.reportUnsettled(MEMBER_NOT_SERVING, member.name(), since, evidence);
        } else if (member.seen(now)
                && !member.claim().reportsRole()
                && !member.claim().reportsGroup()) {
            findings.reportUnknown(MEMBER_NOT_SERVING, member.name(), UnknownReason.NO_SIGNAL, Map::of);
        } else if (serving.serves() && stability.droppedOutRecently(now)) {
            findings.reportUnsettled(MEMBER_NOT_SERVING, member.name(), since, evidence);
        } else if (!serving.fails() && stability.droppedOutRecently(now)) {
            findings.reportUnknown(MEMBER_NOT_SERVING, member.name(), UnknownReason.MEMBER_HIDDEN, evidence);
        } else if (serving.serves()) {
            findings.reportFalse(MEMBER_NOT_SERVING, member.name(), Map::of);
        } else if (!serving.fails() || (serving.reason() == Serving.Reason.DOWN && !stability.interrupted())) {
            findings.reportUnknown(MEMBER_NOT_SERVING, member.name(), member.whyUnseen(), Map::of);
        } else if (serving.reason() == Serving.Reason.NO_LEADER) {
            findings.reportUnknown(MEMBER_NOT_SERVING, member.name(), UnknownReason.NO_SINGLE_LEADER, Map::of);
        } else if (isExpected(serving, member)
                && now.isBefore(since.plus(view.plan().periods().bootsWithin()))) {
            findings.reportUnknown(MEMBER_NOT_SERVING, member.name(), UnknownReason.BOOTING, evidence);
        } else if (member.observed().status().alarmed() || member.signals().isTrue(Signal.DEGRADED)) {
            findings.reportFalse(MEMBER_NOT_SERVING, member.name(), Map::of);
        } else {
            findings.reportTrue(MEMBER_NOT_SERVING, member.name(), since, evidence);
        }
    }

    /** Starts and maintenance interrupt a member's service by design, and have conditions of their own for when they take too long. */
    private static boolean isExpected(Serving serving, MemberView member) {
        return serving.reason() == Serving.Reason.STARTING
                || member.signals().isTrue(Signal.DEFRAGMENTING)
                || member.signals().isTrue(Signal.CHANGES_LEAD);
    }

    /** A new agent does not know when the member last dropped out. */
    @Override
    public Duration timeToDetect(Verdict fired) {
        return MEMBER_NOT_SERVING.isOf(fired) ? Stability.AFTER_ONE : Duration.ZERO;
    }
}
