package io.quorumwatch.watcher.leader;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Leadership;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * True for a former leader that does not respond while another member leads. Where no majority fences a leader, it may go on accepting
 * writes until it is seen to have stepped down.
 *
 * <p>A refused connection means that it has stopped, which only warns, unless followers kept hearing it: then only the process that the agent
 * scrapes has stopped, and nothing is left to demote the server. A leader that has stopped and released its lease is no risk.
 */
final class SplitBrainRisk implements Rule {

    /** The members for which the condition has been true, and that have not responded since. */
    private final Set<String> atRisk = new HashSet<>();

    /** What is known about the members whose port has refused a connection since they last responded. */
    private final Map<String, Stop> stops = new HashMap<>();

    /** The members that have refused a client check since they last responded. */
    private final Set<String> refusedClients = new HashSet<>();

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        if (view.plan().timing(Condition.SPLIT_BRAIN_RISK) == null) {
            return;
        }
        List<String> leaders = view.picture(now).leadership().leaders();
        for (Set<String> names : List.of(atRisk, refusedClients, stops.keySet())) {
            names.removeIf(name -> {
                MemberView member = view.member(name);
                return member == null || member.observed().up();
            });
        }
        boolean anotherLeads = !leaders.stream().allMatch(view.state()::isReplacedLeader);
        for (MemberView member : view.committee()) {
            observe(now, view, member, anotherLeads);
            if (!member.looked()) {
                findings.reportUnknown(
                        Condition.SPLIT_BRAIN_RISK, member.name(), UnknownReason.NOT_LOOKED_YET, Map::of);
            } else if (atRisk.contains(member.name())) {
                Stop stop = stops.get(member.name());
                Severity atMost = stop == null || stop == Stop.STILL_HEARD ? Severity.CRITICAL : Severity.WARNING;
                findings.reportTrue(
                        Condition.SPLIT_BRAIN_RISK, member.name(), now, atMost, () -> Map.of(Figures.LEADERS, leaders));
            } else {
                findings.reportFalse(Condition.SPLIT_BRAIN_RISK, member.name(), Map::of);
            }
        }
    }

    private void observe(Instant now, ClusterView view, MemberView member, boolean anotherLeads) {
        Instant failingSince = member.failingSince();
        if (failingSince == null || member.seen(now)) {
            return;
        }
        if (member.sight(now) == MemberView.Sight.GONE) {
            stops.putIfAbsent(member.name(), Stop.PORT_CLOSED);
        }
        observeClientPort(member.observed());
        if (!member.claim().leads()) {
            return;
        }
        if (anotherLeads) {
            if (now.isBefore(shutdownDeadline(view, failingSince))) {
                stops.replace(member.name(), Stop.FOLLOWERS_LOST_IT, Stop.HANDED_OVER);
            }
            if (stops.get(member.name()) != Stop.HANDED_OVER) {
                atRisk.add(member.name());
            }
        } else if (!atRisk.contains(member.name())) {
            stops.replace(member.name(), Stop.PORT_CLOSED, whatFollowersShow(now, view, failingSince));
        }
    }

    /** A host can go down so soon after the server has stopped that only a client check finds the port closed. */
    private void observeClientPort(ObservedMember member) {
        MemberReading last = member.lastSuccess();
        for (ClientCheck check : member.checks()) {
            if (check.kind() != ClientCheck.Kind.CONNECT
                    || last == null
                    || !check.at().isAfter(last.answeredAt())) {
                continue;
            }
            if (check.fault() == ClientCheck.Fault.REFUSED) {
                refusedClients.add(member.name());
                stops.putIfAbsent(member.name(), Stop.PORT_CLOSED);
            } else if (check.passed() && refusedClients.contains(member.name()) && !member.stopped()) {
                stops.remove(member.name());
            }
        }
    }

    /** Later than the end of an orderly shutdown, and earlier than the end of the leader's lease. */
    private static Instant shutdownDeadline(ClusterView view, Instant closedAt) {
        return closedAt.plus(view.plan().terms().electionTimeout().dividedBy(2));
    }

    private static Stop whatFollowersShow(Instant now, ClusterView view, Instant closedAt) {
        if (view.picture(now).leadership().has(Leadership.Sign.HEARD)) {
            return now.isAfter(shutdownDeadline(view, closedAt)) ? Stop.STILL_HEARD : Stop.PORT_CLOSED;
        }
        return view.count(follower -> follower.joined(now)) > 0 ? Stop.FOLLOWERS_LOST_IT : Stop.PORT_CLOSED;
    }

    @Override
    public void restore(Verdict before, Instant now) {
        if (Condition.SPLIT_BRAIN_RISK.isOf(before) && before.firing() && before.subject() != null) {
            atRisk.add(before.subject());
            stops.put(before.subject(), before.severity() == Severity.WARNING ? Stop.PORT_CLOSED : Stop.STILL_HEARD);
        }
    }

    /** A later timeout, as in a reboot, changes none of these. */
    private enum Stop {
        PORT_CLOSED,
        FOLLOWERS_LOST_IT,
        /** Its followers lost it, and another member took over before its lease could expire. */
        HANDED_OVER,
        STILL_HEARD
    }
}
