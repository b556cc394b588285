package io.quorumwatch.watcher.member;

import static io.quorumwatch.catalogue.Condition.MEMBER_HUNG;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.picture.LinkGraph;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** True for a member of the group that responds and has bonds, but whose activity counters have not moved for three seconds. */
final class MemberHung implements ScrapedMemberRule {

    /** The counters of a working group move at least twice a second. */
    private static final Duration STILL = Duration.ofSeconds(3);

    /** The activity after five seconds of a bond. An attempt that failed counts two. */
    private static final double BONDED = 10;

    private final Map<String, Movement> movements = new HashMap<>();

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        if (!member.inCommittee()) {
            return;
        }
        Movement movement = movements.get(member.name());
        Instant still = movement == null ? null : movement.stillSince();
        double bonds = view.picture(now).links().reportOf(member.name()).count();
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("bonds", bonds)
                .with("last_moved_at", movement == null ? null : movement.at())
                .get();
        if (!member.seen(now)) {
            findings.reportUnknown(MEMBER_HUNG, member.name(), member.whyUnseen(), evidence);
        } else if (!member.joined(now)) {
            findings.reportUnknown(MEMBER_HUNG, member.name(), UnknownReason.BOOTING, evidence);
        } else if (movement == null || Double.isNaN(bonds)) {
            findings.reportUnknown(MEMBER_HUNG, member.name(), UnknownReason.NO_SIGNAL, evidence);
        } else if (still != null && stoodStill(still, member.page())) {
            findings.reportTrue(MEMBER_HUNG, member.name(), still, evidence);
        } else {
            findings.reportFalse(MEMBER_HUNG, member.name(), evidence);
        }
    }

    /** Only scrapes prove it; time that passes without one does not. */
    private static boolean stoodStill(Instant since, @Nullable MemberReading scrape) {
        return scrape != null && !scrape.answeredAt().isBefore(since.plus(STILL));
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        double exchanged = reading.signals().get(Signal.GROUP_ACTIVITY);
        double activity = exchanged + known(reading, Signal.COMMIT_INDEX) + known(reading, Signal.ELECTIONS);
        Instant at = reading.answeredAt();
        if (!reading.seen() || Double.isNaN(activity)) {
            movements.remove(reading.member());
            return;
        }
        LinkGraph links = view.picture(at).links();
        // The gauge of bonds may be stale, so this also needs a responding peer and some earlier activity.
        boolean due = links.reportOf(reading.member()).count() > 0 && exchanged >= BONDED && links.joined() > 1;
        movements.put(reading.member(), Movement.after(movements.get(reading.member()), activity, at, due));
    }

    /** A lone leader exchanges no messages, but still commits. */
    private static double known(MemberReading reading, Signal signal) {
        double value = reading.signals().get(signal);
        return Double.isNaN(value) ? 0 : value;
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        movements.keySet().retainAll(members);
    }

    /** The sum of a member's counters, when it last changed, and since when it should change: null while the member has no peer. */
    private record Movement(
            double activity, Instant at, @Nullable Instant dueSince) {
        static Movement after(@Nullable Movement before, double activity, Instant seenAt, boolean due) {
            if (before == null) {
                return new Movement(activity, seenAt, due ? seenAt : null);
            }
            Instant movedAt = before.activity == activity ? before.at : seenAt;
            return new Movement(activity, movedAt, Instants.since(before.dueSince, due, seenAt));
        }

        /** Since when it stands still although it should move; null when it need not. */
        @Nullable
        Instant stillSince() {
            return dueSince == null ? null : Instants.later(at, dueSince);
        }
    }
}
