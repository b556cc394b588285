package io.quorumwatch.watcher.member;

import static io.quorumwatch.catalogue.Condition.MEMBER_BOOTING;
import static io.quorumwatch.catalogue.Condition.MEMBER_HUNG;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.judge.Rules;
import io.quorumwatch.state.picture.LinkGraph;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Whether each member is down, booting, hung, refusing connections or in a crash loop. */
public final class MemberRules implements Rules {

    /** A group's counters move at least twice a second (facts/mosaik.md 5.1); this long without is no chance. */
    private static final Duration STILL = Duration.ofSeconds(3);

    /** So much the counters show after five seconds of a bond; one that was begun and never made shows two. */
    private static final double BONDED = 10;

    /** By then a page shows the group that its member takes part in, where it shows groups at all. */
    private static final Duration PAGE_FOLLOWS = Duration.ofSeconds(10);

    private final CrashLoopRules crashLoop = new CrashLoopRules();
    private final Map<String, UnstableRule> unstable = new HashMap<>();
    private final Map<String, Movement> movements = new HashMap<>();

    /** Since when a member's log or its rounds have shown that it takes part in its group, in the life of its present process. */
    private final Map<String, Instant> takesPartSince = new HashMap<>();

    /** The sum of a group's counters, when it last changed, and since when it should: null while there is nobody to talk to. */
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

    @Override
    public void change(WatchPlan changed, Set<String> members) {
        crashLoop.retain(members);
        unstable.keySet().retainAll(members);
        movements.keySet().retainAll(members);
        takesPartSince.keySet().retainAll(members);
    }

    @Override
    public void resume(Verdict before, Instant now) {
        crashLoop.restore(before, now);
        if (Condition.MEMBER_UNSTABLE.isOf(before) && before.subject() != null) {
            unstable(before.subject()).restore(before.since(), now);
        }
    }

    private UnstableRule unstable(String member) {
        return unstable.computeIfAbsent(member, name -> new UnstableRule());
    }

    @Override
    public Concern concern() {
        return Concern.MEMBER;
    }

    @Override
    public void read(ClusterView view, MemberReading reading) {
        crashLoop.accept(reading, view.plan(), view);
        if (reading.provesProcessGone() || reading.restarted()) {
            takesPartSince.remove(reading.member());
        }
        MemberView member = view.member(reading.member());
        if (member != null) {
            unstable(member.name()).accept(reading.answeredAt(), view, member);
        }
        if (finalizesRounds(member)) {
            takesPartSince.putIfAbsent(reading.member(), reading.answeredAt());
        }
        double exchanged = reading.signals().get(Signal.GROUP_ACTIVITY);
        double activity = exchanged + known(reading, Signal.COMMIT_INDEX) + known(reading, Signal.ELECTIONS);
        Instant at = reading.answeredAt();
        if (!reading.seen() || Double.isNaN(activity)) {
            movements.remove(reading.member());
            return;
        }
        LinkGraph links = view.picture(at).links();
        // A gauge of bonds may be stale, so a peer that we see is asked for as well, and that bonds were more than
        // begun.
        boolean due = links.reportOf(reading.member()).count() > 0 && exchanged >= BONDED && links.joined() > 1;
        movements.put(reading.member(), Movement.after(movements.get(reading.member()), activity, at, due));
    }

    /** Whether its pages show more and more rounds, which only a committee finalizes. */
    private static boolean finalizesRounds(@Nullable MemberView member) {
        if (member == null || member.pageBefore() == null) {
            return false;
        }
        double before = member.pageBefore().signals().get(Signal.ROUNDS_FINALIZED);
        return member.signals().get(Signal.ROUNDS_FINALIZED) > before;
    }

    /** A lone leader exchanges no messages with anybody, and commits all the same. */
    private static double known(MemberReading reading, Signal signal) {
        double value = reading.signals().get(signal);
        return Double.isNaN(value) ? 0 : value;
    }

    @Override
    public boolean hearsEvents() {
        return true;
    }

    @Override
    public void hear(ClusterView view, LogEvent event) {
        crashLoop.accept(event);
        if (event.kind() == EventKind.NODE_UP) {
            takesPartSince.remove(event.member());
        } else if (event.kind().showsPart()) {
            takesPartSince.putIfAbsent(event.member(), event.at());
        }
    }

    @Override
    public void assessHeartbeat(Instant now, ClusterView view, Findings findings) {}

    @Override
    public void assess(Instant now, ClusterView view, Findings findings) {
        view.members().forEach(member -> assessScrape(now, view, member, findings));
    }

    @Override
    public void assessScrape(Instant now, ClusterView view, MemberView member, Findings findings) {
        crashLoop.assess(now, view.plan(), view, member, findings);
        if (!member.hasPage()) {
            return; // Known from its log only: there is no page that could fail.
        }
        DownPart.assess(
                now, view.plan(), member, view.state().membership().removed().contains(member.name()), findings);
        unstable(member.name()).assess(view.plan(), member, findings);
        ConnectionRules.assess(now, view.plan(), member, findings);
        ClientCheckRules.assess(now, view, member, findings);
        if (member.inCommittee() || member.claim().reportsGroup()) {
            assessBooting(now, member, findings);
        }
        if (member.inCommittee()) {
            assessHung(now, view, member, findings);
        }
    }

    private void assessBooting(Instant now, MemberView member, Findings findings) {
        Supplier<Map<String, Object>> evidence =
                () -> new Evidence().with("role", member.role()).get();
        MemberReading page = member.page();
        if (page == null || !member.seen(now)) {
            findings.reportUnknown(MEMBER_BOOTING, member.name(), member.whyUnseen(), evidence);
        } else if (member.claim().isOutsideGroup() && takesPart(page)) {
            findings.reportUnknown(MEMBER_BOOTING, member.name(), UnknownReason.NO_SIGNAL, evidence);
        } else if (member.claim().isOutsideGroup()) {
            findings.reportTrue(MEMBER_BOOTING, member.name(), page.answeredAt(), evidence);
        } else {
            findings.reportFalse(MEMBER_BOOTING, member.name(), evidence);
        }
    }

    /** Whether the member is in its group all the same, and has been for so long that the page merely does not show groups. */
    private boolean takesPart(MemberReading page) {
        Instant since = takesPartSince.get(page.member());
        return since != null && page.answeredAt().isAfter(since.plus(PAGE_FOLLOWS));
    }

    private void assessHung(Instant now, ClusterView view, MemberView member, Findings findings) {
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

    /** Only pages prove a standstill: time that passes without a page proves nothing. */
    private static boolean stoodStill(Instant since, @Nullable MemberReading page) {
        return page != null && !page.answeredAt().isBefore(since.plus(STILL));
    }

    @Override
    public Instant nextDeadline(Instant now) {
        return crashLoop.nextDeadline(now);
    }
}
