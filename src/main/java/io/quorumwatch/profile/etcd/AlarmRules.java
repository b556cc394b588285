package io.quorumwatch.profile.etcd;

import static io.quorumwatch.catalogue.Condition.CORRUPTION_ALARM;
import static io.quorumwatch.catalogue.Condition.DATABASE_FULL;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.Alarm;
import io.quorumwatch.bus.MemberStatus.AlarmType;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.Membership;
import io.quorumwatch.watcher.rule.ConcernRule;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Evaluates etcd's CORRUPT and NOSPACE alarms. Either makes the whole cluster reject writes until it is disarmed. */
public final class AlarmRules implements ConcernRule {

    private static final String WRITES_WHEN_FULL = "writes_when_full";

    /** Below this share of the quota, disarming is enough. */
    private static final double ROOM_BELOW = 0.8;

    private final FullDatabases fullDatabases = new FullDatabases();
    private final double readings;

    public AlarmRules(WatchPlan plan) {
        readings = plan.limit(Limit.RAFT_READINGS);
    }

    @Override
    public Concern concern() {
        return Concern.RAFT;
    }

    @Override
    public void restore(Verdict before, Instant now) {
        double writes = before.number(WRITES_WHEN_FULL);
        if (DATABASE_FULL.isOf(before) && before.subject() != null && !Double.isNaN(writes)) {
            fullDatabases.resume(before.subject(), writes);
        }
    }

    @Override
    public void onPlanChange(WatchPlan plan, Set<String> members) {
        fullDatabases.retain(members);
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        if (reading.seen()) {
            fullDatabases.read(member, reading, readings);
        }
    }

    @Override
    public void refreshFigures(Instant now, ClusterView view, Findings findings) {}

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        List<Alarm> corrupt = armed(AlarmType.CORRUPT, now, view);
        List<Alarm> noSpace = armed(AlarmType.NO_SPACE, now, view);
        Alarm unattributed = unattributed(noSpace, view);
        assessCorruption(now, view, null, unattributed(corrupt, view), findings);
        for (MemberView member : view.committee()) {
            assessCorruption(now, view, member.name(), raisedFor(member, corrupt), findings);
            assessSpace(now, view, member, unattributed == null ? raisedFor(member, noSpace) : unattributed, findings);
        }
    }

    /** A member that is cut off from a working majority does not learn of a disarm, so its alarms are ignored. */
    private static List<Alarm> armed(AlarmType type, Instant now, ClusterView view) {
        List<Alarm> armed = new ArrayList<>();
        for (MemberView member : view.committee()) {
            MemberReading reading = member.page();
            List<Alarm> alarms = reading == null ? null : reading.status().alarms();
            if (alarms != null
                    && !alarms.isEmpty()
                    && member.seen(now)
                    && (member.signals().isTrue(Signal.HEARS_LEADER) || view.singleLeader(now) == null)) {
                alarms.stream().filter(alarm -> alarm.type() == type).forEach(armed::add);
            }
        }
        return armed;
    }

    private static @Nullable Alarm raisedFor(MemberView member, List<Alarm> alarms) {
        MemberReading reading = member.page();
        for (Alarm alarm : alarms) {
            if (reading != null && alarm.memberId() != null && alarm.memberId().equals(reading.identity())) {
                return alarm;
            }
        }
        return null;
    }

    /** One of the alarms if none of them names a watched member. */
    private static @Nullable Alarm unattributed(List<Alarm> alarms, ClusterView view) {
        return alarms.isEmpty() || view.count(member -> raisedFor(member, alarms) != null) > 0 ? null : alarms.get(0);
    }

    private static void assessCorruption(
            Instant now, ClusterView view, @Nullable String subject, @Nullable Alarm alarm, Findings findings) {
        if (alarm != null) {
            findings.reportTrue(CORRUPTION_ALARM, subject, now, evidence(alarm));
        } else if (view.count(member -> member.seen(now)) == 0) {
            UnknownReason reason = view.allLooked() ? UnknownReason.MEMBER_HIDDEN : UnknownReason.NOT_LOOKED_YET;
            findings.reportUnknown(CORRUPTION_ALARM, subject, reason, Map::of);
        } else if (view.count(AlarmRules::canShowAlarms) == 0) {
            findings.reportUnknown(CORRUPTION_ALARM, subject, UnknownReason.NO_SIGNAL, Map::of);
        } else {
            findings.reportFalse(CORRUPTION_ALARM, subject, Map::of);
        }
    }

    private static boolean canShowAlarms(MemberView member) {
        MemberReading reading = member.page();
        return reading != null
                && (reading.status().alarms() != null || reading.signals().has(Signal.DATABASE_WRITES));
    }

    private void assessSpace(
            Instant now, ClusterView view, MemberView member, @Nullable Alarm alarm, Findings findings) {
        String name = member.name();
        Supplier<Map<String, Object>> evidence = () -> withSpace(evidence(alarm), now, view)
                .number("value", share(member))
                .number("limit", FullDatabases.FULL)
                .number("writes_taken", fullDatabases.writesSinceFull(name))
                .number(WRITES_WHEN_FULL, fullDatabases.writesWhenFull(name))
                .get();
        if (alarm != null) {
            findings.reportTrue(DATABASE_FULL, name, now, evidence);
        } else if (!member.seen(now)) {
            findings.reportUnknown(DATABASE_FULL, name, member.whyUnseen(), evidence);
        } else if (Double.isNaN(share(member))) {
            findings.reportUnknown(DATABASE_FULL, name, UnknownReason.NO_SIGNAL, evidence);
        } else {
            findings.reportSeen(fullDatabases.refuses(name, readings), DATABASE_FULL, name, now, evidence);
        }
    }

    /**
     * Adds which members are full, because an alarm can also name members with room. Where every current reading shows room, it adds the
     * members without one, any of which may raise the alarm again.
     */
    private static Evidence withSpace(Evidence evidence, Instant now, ClusterView view) {
        List<String> full = new ArrayList<>();
        List<String> unchecked = new ArrayList<>();
        boolean room = true;
        Membership membership = view.state().membership();
        for (MemberView member : view.committee()) {
            if (!member.observed().up() || !member.seen(now) || Double.isNaN(share(member))) {
                unchecked.add(member.name());
            } else if (share(member) >= ROOM_BELOW) {
                room = false;
                if (FullDatabases.mayRejectWrite(member.signals())) {
                    full.add(member.name());
                }
            }
        }
        unchecked.removeAll(membership.removed());
        membership.unwatched().forEach(voter -> unchecked.add(voter.name()));
        return evidence.with("has_room", room && unchecked.isEmpty())
                .with("unchecked", room && !unchecked.isEmpty() ? unchecked : null)
                .with("full", full.isEmpty() ? null : full);
    }

    private static Evidence evidence(@Nullable Alarm alarm) {
        return alarm == null
                ? new Evidence()
                : new Evidence()
                        .with("alarm_armed", true)
                        .with("member_id", alarm.memberId())
                        .with("source", alarm.inferred() ? "metrics" : "probe");
    }

    private static double share(MemberView member) {
        return member.signals().get(Signal.DATABASE_BYTES) / member.signals().get(Signal.DATABASE_QUOTA_BYTES);
    }
}
