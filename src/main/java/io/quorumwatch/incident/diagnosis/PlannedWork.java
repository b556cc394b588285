package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.CommitteeShape;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.link.Link;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The work that is declared on one cluster at one time, and which of its troubles are part of that. Whoever works on members is expected to
 * leave the cluster as a whole working, unless an outage is declared: that one does not page of those members, of elections, of bonds to them
 * and of rounds that wait for them alone, and still pages when the majority is lost. What loses data or is for others than those on call is
 * never part of it. Pure.
 */
public record PlannedWork(CaseFile file, List<Maintenance> underWay, Instant now) {

    /** How long a follower may take to find a new leader. Patroni's replicas check only every 10 s, and must then reconnect. */
    private static final Duration HANDOVER = Duration.ofSeconds(30);

    /** What has begun by then and need not be over. */
    public static PlannedWork at(CaseFile file, Instant now) {
        return new PlannedWork(
                file,
                file.maintenance().stream()
                        .filter(work -> work.hasBegun(now) && !work.isOver(now))
                        .filter(work -> !hasGoneWrong(file, work, now))
                        .toList(),
                now);
    }

    /** An outage that nobody planned means that the work has gone wrong, so no window may hide its symptoms or pass for its cause. */
    public static boolean isSuspendedBy(IncidentCondition condition) {
        return condition.condition().equals(Condition.CLUSTER_NOT_READY.key())
                && condition.unplanned()
                && condition.severity().pages()
                && !condition.recovering();
    }

    /** Whether the member of a reserved restart keeps crashing, or another voter has since gone down outside any window. */
    static boolean hasGoneWrong(CaseFile file, Maintenance work, Instant now) {
        Instant from = work.from();
        if (!work.restart() || from == null) {
            return false;
        }
        for (MemberCase member : file.members()) {
            String name = member.name();
            if (work.members().contains(name)) {
                if (file.stands(Condition.CRASH_LOOP, name) && member.starts().after(from) > 1) {
                    return true;
                }
            } else if (member.inCommittee()
                    && member.gone()
                    && member.breaks().after(from) > 0
                    && file.stands(Condition.MEMBER_DOWN, name)
                    && !hasWindow(file, name, now)) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasWindow(CaseFile file, String member, Instant now) {
        return file.maintenance().stream()
                .filter(work -> work.hasBegun(now) && !work.isOver(now))
                .anyMatch(work -> work.members().isEmpty() || work.members().contains(member));
    }

    /** A cluster whose StatefulSet wants no pods is about to page. Warnings about each member that stops wait for that page. */
    private boolean precedesShutdownPage(Verdict verdict) {
        return !verdict.severity().pages()
                && canInclude(file, verdict.condition())
                && !file.members().isEmpty()
                && file.members().stream()
                        .map(member -> member.member().pod())
                        .allMatch(pod -> pod != null && pod.shutdown() != null)
                && file.verdicts().firing(now).stream()
                        .noneMatch(each -> each.severity().pages());
    }

    /**
     * Whether the verdict tells of nothing but that work; unknown where it does not name what is missing, as a judge does that has just begun
     * to look or has just seen that all is well: then what was so before is so still.
     */
    public Truth includes(Verdict verdict) {
        if (precedesShutdownPage(verdict)) {
            return Truth.TRUE;
        }
        Truth included = Truth.FALSE;
        for (Maintenance work : underWay) {
            Truth part = includes(work, verdict);
            if (part == Truth.TRUE) {
                return part;
            }
            included = part == Truth.UNKNOWN ? part : included;
        }
        return included;
    }

    private Truth includes(Maintenance work, Verdict verdict) {
        if (verdict.severity() == Severity.CRITICAL || !canInclude(file, verdict.condition())) {
            return Truth.FALSE;
        }
        boolean ofEverybody = work.members().isEmpty();
        boolean ofAnother = verdict.subject() != null && !ofEverybody && !names(verdict.subject(), work.members());
        if (work.restart() && ofAnother && followsHandover(work, verdict)) {
            return Truth.TRUE;
        }
        if (work.restart() && exceedsRestart(verdict, ofAnother)) {
            return Truth.FALSE;
        }
        if (verdict.subject() != null && !ofAnother) {
            return Truth.TRUE;
        }
        boolean anothersOwn = ofAnother && !file.runbook().isShared(verdict.condition());
        if (anothersOwn || work.outage() || !verdict.severity().pages()) {
            return Truth.of(!anothersOwn);
        }
        Condition condition = Condition.ofKey(verdict.condition());
        return ofEverybody || condition == null ? Truth.FALSE : isOfThoseAlone(condition, verdict, work.members());
    }

    /** Whether a follower lost the leader when the restart changed it, and has found the new one or still has time to. */
    private boolean followsHandover(Maintenance work, Verdict verdict) {
        ObservedMember leader = file.state().soleLeader(now);
        MemberCase follower = file.member(verdict.subject());
        if (!Condition.MEMBER_NOT_SERVING.isOf(verdict) || leader == null || follower == null) {
            return false;
        }
        Instant elected = leader.leadsSince();
        Instant deadline = elected.plus(HANDOVER);
        if (!work.hasBegun(elected)
                || !work.hasBegun(verdict.since())
                || verdict.since().isAfter(deadline)) {
            return false;
        }
        Serving serving = file.state().serving(follower.name(), now);
        boolean searching = serving.reason() == Serving.Reason.CUT_OFF || serving.reason() == Serving.Reason.NO_LEADER;
        return serving.serves() || (searching && now.isBefore(deadline));
    }

    /** An approved restart leaves the cluster and its other members serving. Blindness to the member alone is no outage. */
    private boolean exceedsRestart(Verdict verdict, boolean ofAnother) {
        return (file.plan().availability(verdict.condition()) != Availability.AFFECTED
                        && !Condition.WATCHER_BLIND.isOf(verdict))
                || (ofAnother
                        && (Link.parse(verdict.subject()) != null
                                || Stream.of(
                                                Condition.MEMBER_LAGGING,
                                                Condition.CATCH_UP_STUCK,
                                                Condition.MEMBER_NOT_SERVING)
                                        .anyMatch(each -> each.isOf(verdict))));
    }

    /** Whether a maintenance window can cover the condition: it is for the on-call audience and does not put data at risk. */
    static boolean canInclude(CaseFile file, String key) {
        ConditionSpec condition = file.plan().condition(key);
        return condition != null
                && condition.audience() == Audience.ON_CALL
                && condition.loudest() != Severity.CRITICAL
                && !file.runbook().isDataAtRisk(key);
    }

    /** Whether the verdict is about this member, or a link of its. */
    static boolean isAbout(Verdict verdict, String member) {
        return verdict.subject() != null && names(verdict.subject(), Set.of(member));
    }

    private static boolean names(String subject, Set<String> members) {
        Link link = Link.parse(subject);
        return link == null ? members.contains(subject) : link.ends().stream().anyMatch(members::contains);
    }

    /** Whether all that the judge finds missing is these members, or bonds to them. */
    private Truth isOfThoseAlone(Condition condition, Verdict verdict, Set<String> members) {
        return switch (condition) {
            case WATCHER_BLIND -> {
                List<String> unseen = verdict.texts("unseen");
                yield unseen.isEmpty() ? Truth.UNKNOWN : Truth.of(members.containsAll(unseen));
            }
            case BOND_MISSING ->
                verdict.evidence().get("missing") instanceof Number missing && missing.intValue() > 0
                        ? Truth.of(missing.intValue() <= lacked(members))
                        : Truth.UNKNOWN;
            case PARTITION -> areOthersConnected(members);
            case ROUND_STALL, PARTICIPANTS_ZERO -> Truth.of(roundsWaitFor(members));
            default -> Truth.FALSE;
        };
    }

    /** How many of them do not answer, or lack bonds themselves. */
    private long lacked(Set<String> members) {
        return members.stream()
                .map(file::member)
                .filter(member ->
                        member != null && (!member.answers() || file.stands(Condition.BOND_MISSING, member.name())))
                .count();
    }

    /** Whether the others are connected with one another. */
    private Truth areOthersConnected(Set<String> members) {
        CommitteeShape shape = file.shape();
        if (shape.isSplit()) {
            return Truth.of(!shape.parts().isEmpty() && shape.partsWithout(members) <= 1);
        }
        return shape.missingLinks().isEmpty()
                ? Truth.UNKNOWN
                : Truth.of(shape.missingEdges().stream().allMatch(edge -> names(edge, members)));
    }

    /** Whether these are the only members that rounds depend on and that are down or starting. */
    private boolean roundsWaitFor(Set<String> members) {
        if (file.stands(Condition.PARTITION) && areOthersConnected(members) != Truth.TRUE) {
            return false;
        }
        boolean waits = false;
        for (MemberCase member : file.members()) {
            if (members.contains(member.name())) {
                boolean begins = member.starts().last() != null && member.startOverAt() == null;
                waits |= !member.answers() || begins;
            } else if (!member.answers()
                    && (member.inCommittee()
                            || file.runbook().isSharedWith(Condition.ROUND_STALL.key(), member.role()))) {
                return false;
            }
        }
        return waits;
    }
}
