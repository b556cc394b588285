package io.quorumwatch.health;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.verdict.ServiceFindings;
import io.quorumwatch.state.verdict.VerdictTable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One cluster's state and verdicts at one moment. It only refers to both, so it is cheap to make; its views are built when they are read.
 *
 * @param at when the latest scrape or update arrived
 * @param looked whether every member that was known at first has been scraped, successfully or not
 * @param rounds the rounds of the last hour, the oldest first
 */
public record ClusterSnapshot(
        ClusterState state, VerdictTable table, List<RoundPoint> rounds, Instant at, boolean looked) {

    static ClusterSnapshot initial(WatchPlan plan, VerdictTable table, Instant now) {
        return new ClusterSnapshot(ClusterState.initial(plan), table, List.of(), now, false);
    }

    /** Drops the verdicts of concerns that the plan no longer has, because no watcher would. */
    ClusterSnapshot with(WatchPlan plan, Instant now) {
        if (plan.equals(state.plan())) {
            return this;
        }
        VerdictTable retained = table.without(verdict ->
                verdict.state() == VerdictState.OK && !plan.concerns().contains(verdict.concern()));
        return next(state.withPlan(plan), retained, rounds, now);
    }

    ClusterSnapshot with(ClusterState shared, Instant now) {
        return next(shared.withPlan(state.plan()), table, rounds, now);
    }

    ClusterSnapshot with(VerdictTable verdicts, List<RoundPoint> points, Instant now) {
        return next(state, verdicts, points, now);
    }

    private ClusterSnapshot next(ClusterState next, VerdictTable verdicts, List<RoundPoint> points, Instant now) {
        boolean scraped = looked || (!next.members().isEmpty() && next.allScraped());
        return new ClusterSnapshot(next, verdicts, points, now, scraped);
    }

    public String name() {
        return state.plan().watched();
    }

    public String profile() {
        return state.plan().cluster().profile();
    }

    /** Whether it can make the aggregate {@code not_ready}. */
    public boolean critical() {
        return state.plan().critical();
    }

    /** How old a scrape may be for decisions to rely on it. */
    public Duration freshFor() {
        return state.plan().cluster().readingsLast();
    }

    /** The number of votes, including those of members that are not configured. */
    public int votes() {
        return state.membership().votes();
    }

    /** All members by name. */
    public SortedMap<String, MemberSnapshot> members() {
        SortedMap<String, MemberSnapshot> members = new TreeMap<>();
        for (ObservedMember member : state.members()) {
            String name = member.name();
            boolean inGroup = state.membership().group().contains(name);
            members.put(
                    name,
                    new MemberSnapshot(
                            name,
                            member.config().role(),
                            inGroup,
                            role(member),
                            member.latest(),
                            member.lastSuccess()));
        }
        return members;
    }

    public MemberState role(ObservedMember member) {
        return MemberState.of(state, member, at, condition -> table.state(condition, member.name()));
    }

    /** The members that lead, sorted. */
    public List<String> leaders() {
        return state.leaders(at).stream().sorted().toList();
    }

    /** By condition, then subject. */
    public List<Verdict> verdicts() {
        return table.verdicts().toList();
    }

    /** The conditions that are true, or cannot be evaluated although the cluster exports what they need. */
    public List<Verdict> findings() {
        return table.verdicts()
                .filter(verdict -> verdict.state() != VerdictState.OK && !isBlindSpot(verdict))
                .toList();
    }

    /** The conditions for which the cluster exports no input, sorted. */
    public List<String> blindSpots() {
        return table.verdicts()
                .filter(ClusterSnapshot::isBlindSpot)
                .map(Verdict::condition)
                .distinct()
                .toList();
    }

    /** What its verdicts say about its service. */
    public ServiceFindings serviceFindings() {
        return AvailabilityRules.findings(table, state);
    }

    /** A value in the evidence of a cluster-wide condition; null while that is unknown. */
    public @Nullable Object figure(Condition condition, String figure) {
        Verdict verdict = table.verdict(condition.key(), null);
        return verdict == null || verdict.state() == VerdictState.UNKNOWN
                ? null
                : verdict.evidence().get(figure);
    }

    private static boolean isBlindSpot(Verdict verdict) {
        return verdict.state() == VerdictState.UNKNOWN && verdict.reason().equals(UnknownReason.NO_SIGNAL.word());
    }
}
