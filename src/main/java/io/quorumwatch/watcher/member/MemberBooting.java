package io.quorumwatch.watcher.member;

import static io.quorumwatch.catalogue.Condition.MEMBER_BOOTING;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** True for a member that responds, but reports that it has not joined its group. It is unknown if its log or its rounds contradict that. */
final class MemberBooting implements ScrapedMemberRule {

    /** By then a member's metrics show its group, if they show groups at all. */
    private static final Duration METRICS_FOLLOW = Duration.ofSeconds(10);

    /** Since when a member's log or its rounds have shown that it takes part in its group, in the life of its present process. */
    private final Map<String, Instant> takesPartSince = new HashMap<>();

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        if (!member.inCommittee() && !member.claim().reportsGroup()) {
            return;
        }
        Supplier<Map<String, Object>> evidence =
                () -> new Evidence().with("role", member.role()).get();
        MemberReading scrape = member.page();
        if (scrape == null || !member.seen(now)) {
            findings.reportUnknown(MEMBER_BOOTING, member.name(), member.whyUnseen(), evidence);
        } else if (member.claim().isOutsideGroup() && takesPart(scrape)) {
            findings.reportUnknown(MEMBER_BOOTING, member.name(), UnknownReason.NO_SIGNAL, evidence);
        } else if (member.claim().isOutsideGroup()) {
            findings.reportTrue(MEMBER_BOOTING, member.name(), scrape.answeredAt(), evidence);
        } else {
            findings.reportFalse(MEMBER_BOOTING, member.name(), evidence);
        }
    }

    /** Whether the member has taken part in its group for so long that its metrics evidently do not show groups. */
    private boolean takesPart(MemberReading scrape) {
        Instant since = takesPartSince.get(scrape.member());
        return since != null && scrape.answeredAt().isAfter(since.plus(METRICS_FOLLOW));
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        if (reading.provesProcessGone() || reading.restarted()) {
            takesPartSince.remove(member.name());
        }
        if (finalizesRounds(member)) {
            takesPartSince.putIfAbsent(member.name(), reading.answeredAt());
        }
    }

    /** Only a member of the group finalizes rounds. */
    private static boolean finalizesRounds(MemberView member) {
        MemberReading before = member.pageBefore();
        return before != null
                && member.signals().get(Signal.ROUNDS_FINALIZED)
                        > before.signals().get(Signal.ROUNDS_FINALIZED);
    }

    @Override
    public boolean readsLogEvents() {
        return true;
    }

    @Override
    public void onLogEvent(ClusterView view, LogEvent event) {
        if (event.kind() == EventKind.NODE_UP) {
            takesPartSince.remove(event.member());
        } else if (event.kind().showsPart()) {
            takesPartSince.putIfAbsent(event.member(), event.at());
        }
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        takesPartSince.keySet().retainAll(members);
    }
}
