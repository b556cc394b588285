package io.quorumwatch.question;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Question.Computed;
import io.quorumwatch.config.ClusterOptions;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ExpectedCluster;
import io.quorumwatch.state.FollowerLag;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.verdict.VerdictEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The numbers that questions refer to. One that is missing or no longer current is NaN. */
public record CurrentValues(ClusterSnapshot cluster, Instant now) {

    /** A literal number, or the value of this name: a computed one, a signal, what a rule compares, or a parameter. */
    public double number(String name) {
        if (!Character.isLetter(name.charAt(0))) {
            return Double.parseDouble(name);
        }
        Computed computed = Computed.named(name);
        if (computed != null) {
            return computed(computed);
        }
        if (cluster.state().plan().cluster().parameters().values().get(name) instanceof Number parameter) {
            return parameter.doubleValue();
        }
        double signal = signal(name);
        return Double.isNaN(signal) ? evidence(name, "value") : signal;
    }

    private double computed(Computed value) {
        return switch (value) {
            case LAG -> evidence(Condition.MEMBER_LAGGING.key(), Figures.LAG_ENTRIES);
            case ROUND_AGE -> age(Condition.ROUND_STALL.key(), Figures.LAST_FINALIZED_AT);
            // The verdict keeps the last interval during a stall, when it is no longer the pace.
            case ROUND_INTERVAL ->
                cluster.state().timeline().isDown()
                        ? Double.NaN
                        : evidence(Condition.ROUND_STALL.key(), Figures.INTERVAL_SECONDS);
            case ROUND_PARTICIPANTS -> evidence(Condition.ROUND_STALL.key(), Figures.PARTICIPANTS);
            case BACKUP_AGE -> age(ClusterOptions.Backup.CONDITION, Figures.LAST_BACKUP_AT);
            case LEADER, MEMBERS_SERVING, LINKS, TOLERANCE -> Double.NaN;
        };
    }

    /** The leader's value, or else the highest. */
    private double signal(String name) {
        ObservedMember leader = cluster.state().soleLeader(now);
        return leader != null && leader.signals().has(name)
                ? leader.signals().get(name)
                : highest(responding().mapToDouble(member -> member.signals().get(name)));
    }

    /** The highest value among the condition's subjects. */
    double evidence(String condition, String figure) {
        return highest(verdicts(condition).mapToDouble(verdict -> verdict.number(figure)));
    }

    private double age(String condition, String figure) {
        return highest(verdicts(condition)
                .flatMap(verdict -> Stream.ofNullable(verdict.time(figure)))
                .mapToDouble(time -> Math.max(0, Duration.between(time, now).toMillis() / 1e3)));
    }

    private Stream<Verdict> verdicts(String condition) {
        return cluster.table().entries(condition).stream()
                .filter(this::isCurrent)
                .map(VerdictEntry::verdict)
                .filter(verdict -> verdict.state() != VerdictState.UNKNOWN);
    }

    boolean isCurrent(VerdictEntry entry) {
        return !now.isAfter(cluster.table().confirmedAt(entry).plus(ExpectedCluster.MAXIMUM_AGE));
    }

    /** Whether scrapes keep ending, successfully or not. A cluster that is known only from its logs has none to wait for. */
    boolean areScraped() {
        List<ObservedMember> members = cluster.state().members();
        return members.stream().allMatch(member -> member.config().isKnownFromLogAlone())
                || members.stream()
                        .flatMap(member -> Stream.ofNullable(member.latest()))
                        .anyMatch(reading -> now.isBefore(reading.answeredAt().plus(cluster.freshFor())));
    }

    Stream<ObservedMember> responding() {
        return cluster.state().members().stream().filter(member -> member.reachable(now));
    }

    /** The scraped members of the consensus group, or all of them in a system without one. */
    List<String> group() {
        Membership membership = cluster.state().membership();
        boolean all = !cluster.state().plan().needsLeader();
        return cluster.state().members().stream()
                .filter(member -> !member.config().isKnownFromLogAlone())
                .map(ObservedMember::name)
                .filter(name -> all || membership.group().contains(name))
                .toList();
    }

    /** Whether it responds and serves. A learner is not expected to serve, and a lag in entries has its own condition. */
    boolean works(String name) {
        Serving serving = cluster.state().serving(name, now);
        return Objects.requireNonNull(cluster.state().member(name)).reachable(now)
                && (serving.serves()
                        || serving.reason() == Serving.Reason.LEARNER
                        || FollowerLag.onlyTrails(cluster.state(), name, now));
    }

    private static double highest(DoubleStream numbers) {
        return numbers.filter(Double::isFinite).max().orElse(Double.NaN);
    }
}
