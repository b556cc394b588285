package io.quorumwatch.history;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RoundFigures;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Chart;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.function.ObjDoubleConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the current values of a chart from a cluster snapshot. A value that is no longer current is left out. */
record ChartValues(ClusterSnapshot cluster, Instant now, Duration step) {

    /** The member's latest reading, if that scrape succeeded and is recent. */
    @Nullable
    MemberReading reading(@Nullable String name) {
        ObservedMember member = name == null ? null : cluster.state().member(name);
        MemberReading last = member == null ? null : member.latest();
        return last != null
                        && last.seen()
                        && !last.answeredAt().plus(cluster.freshFor()).isBefore(now)
                ? last
                : null;
    }

    /** Passes each value with the name of its member or cluster. For a rate, the value is that of the counter. */
    void read(Chart chart, ObjDoubleConsumer<String> values) {
        switch (chart.value()) {
            case SIGNAL, RATE -> signal(chart.signal(), values);
            case LAG -> lag(values);
            case ROUND_AGE -> values.accept(cluster.name(), roundAgeSeconds());
            case ROUND_INTERVAL ->
                values.accept(cluster.name(), ofNewRound(Condition.ROUND_SLOW, Figures.INTERVAL_SECONDS));
            case ROUND_PARTICIPANTS ->
                values.accept(cluster.name(), ofNewRound(Condition.ROUND_STALL, Figures.PARTICIPANTS));
        }
    }

    private void signal(String signal, ObjDoubleConsumer<String> values) {
        for (ObservedMember member : cluster.state().members()) {
            MemberReading reading = reading(member.name());
            if (reading != null) {
                values.accept(member.name(), reading.signals().get(signal));
            }
        }
    }

    private void lag(ObjDoubleConsumer<String> values) {
        for (Verdict verdict : cluster.verdicts()) {
            if (Condition.MEMBER_LAGGING.isOf(verdict)
                    && verdict.state() != VerdictState.UNKNOWN
                    && reading(verdict.subject()) != null
                    && verdict.evidence().get(Figures.LAG_ENTRIES) instanceof Number lag) {
                values.accept(verdict.subject(), lag.doubleValue());
            }
        }
    }

    private double roundAgeSeconds() {
        Instant last = RoundFigures.time(cluster.figure(Condition.ROUND_STALL, Figures.LAST_FINALIZED_AT));
        return last == null
                ? Double.NaN
                : Math.max(0, Duration.between(last, now).toMillis() / 1e3);
    }

    /** Verdicts keep describing the last round during a stall. Repeating its values would hide the stall. */
    private double ofNewRound(Condition condition, String figure) {
        return roundAgeSeconds() <= step.toSeconds() && cluster.figure(condition, figure) instanceof Number value
                ? value.doubleValue()
                : Double.NaN;
    }
}
