package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.ConcernRule;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.SignalPart;
import java.time.Instant;
import java.util.List;

/** The message conditions for which a missing input has a meaning of its own. The others are rules in the profile. */
public final class MessageRules implements ConcernRule {

    private static final List<SignalPart> INVALID = List.of(
            new SignalPart(Condition.MESSAGE_INVALID, Signal.MESSAGES_INVALID),
            new SignalPart(Condition.CROSS_SAFETY_VIOLATED, Signal.MESSAGES_INVALID_SAFE));

    private static final SignalPart UNDECLARED =
            new SignalPart(Condition.MESSAGE_UNDECLARED, Signal.MESSAGES_UNDECLARED);

    private static final SignalPart UNREAD =
            new SignalPart(Condition.MESSAGES_UNREAD, Signal.MESSAGES_UNREAD, Limit.MESSAGES_UNREAD_SECONDS);

    @Override
    public Concern concern() {
        return Concern.MESSAGE;
    }

    /** What a chain executes is not known either while nobody tells of it. */
    private void assessUnread(Instant now, WatchPlan plan, MemberView member, Findings findings) {
        Instant silent = member.failingSince();
        if (silent != null && plan.timing(Condition.MESSAGES_UNREAD) != null) {
            findings.reportTrue(
                    Condition.MESSAGES_UNREAD,
                    member.name(),
                    silent,
                    () -> new Evidence()
                            .with("role", member.role())
                            .with("silent_since", silent)
                            .get());
        } else {
            UNREAD.assess(now, plan, member, UnknownReason.NOT_LOOKED_YET, UnknownReason.MEMBER_HIDDEN, findings);
        }
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        WatchPlan plan = view.plan();
        for (MemberView member : view.members()) {
            // A chain goes on while the node is gone that tells of it, and so does what is wrong with it.
            UnknownReason hidden = member.looked() ? UnknownReason.MEMBER_HIDDEN : UnknownReason.NOT_LOOKED_YET;
            UnknownReason unscanned = member.signals().has(Signal.MESSAGES_OPEN) ? UnknownReason.BACKFILLING : hidden;
            INVALID.forEach(part -> part.assess(now, plan, member, hidden, unscanned, findings));
            UnknownReason missing =
                    member.signals().get("transactions-missing") > 0 ? UnknownReason.NO_SIGNAL : unscanned;
            UNDECLARED.assess(now, plan, member, hidden, missing, findings);
            assessUnread(now, plan, member, findings);
        }
    }
}
