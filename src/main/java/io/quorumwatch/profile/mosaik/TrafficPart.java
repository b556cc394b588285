package io.quorumwatch.profile.mosaik;

import static io.quorumwatch.catalogue.Condition.TRAFFIC_OUTSIDE_BASELINE;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Whether a member moves far more bytes per round than the documented formula of its role, heartbeats allowed for.
 *
 * <p>Only too much is judged. The formulas count full broadcast vectors of every registered client; how many clients really send one, and whether
 * the vectors are compressed or empty, no signal tells. Recorded healthy committees, whose rounds carry no vectors, move a tenth of
 * what the formula says, so too little is no sign of anything; that nothing moves at all is for {@code member-hung} and
 * {@code round-stall} to say.
 *
 * <p>Bytes per round need rounds: they are counted over at least a minute and four round periods, and while none is finalized there is
 * nothing to divide by.
 */
final class TrafficPart {

    private static final Duration LEAST_WINDOW = Duration.ofSeconds(60);

    private WatchPlan plan;
    private final Duration window;
    private final MemberRates traffic;
    private final MemberRates rounds;

    TrafficPart(WatchPlan plan) {
        this.plan = plan;
        Duration periods = plan.terms().roundPeriod().multipliedBy(4);
        window = periods.compareTo(LEAST_WINDOW) > 0 ? periods : LEAST_WINDOW;
        traffic = new MemberRates(window, Signal.INGRESS_BYTES, Signal.EGRESS_BYTES);
        rounds = new MemberRates(window, Signal.ROUNDS_FINALIZED);
    }

    /** What the documents say of one round, in bytes. */
    private record Formula(double in, double out) {}

    /** Over how long bytes are counted. */
    Duration window() {
        return window;
    }

    void change(WatchPlan changed, Set<String> members) {
        plan = changed;
        traffic.retain(members);
        rounds.retain(members);
    }

    void read(MemberReading reading) {
        traffic.add(reading);
        rounds.add(reading);
    }

    void assess(Instant now, ClusterView view, MemberView member, Findings findings) {
        double clients = clients(now, view);
        Formula formula = formula(member.role(), clients);
        if (formula == null) {
            return;
        }
        double pace = roundsPerSecond(now, view);
        double in = traffic.perSecond(member.name(), Signal.INGRESS_BYTES) / pace;
        double out = traffic.perSecond(member.name(), Signal.EGRESS_BYTES) / pace;
        double heartbeats =
                plan.limit(Limit.TRAFFIC_HEARTBEAT_BYTES) * (plan.terms().committeeSize() - 1) / pace;
        double factor = plan.limit(Limit.TRAFFIC_FACTOR);
        double mostIn = factor * (formula.in() + heartbeats);
        double mostOut = factor * (formula.out() + heartbeats);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .with("role", member.role())
                .number("bytes_in_per_round", in)
                .number("bytes_in_most", mostIn)
                .number("bytes_out_per_round", out)
                .number("bytes_out_most", mostOut)
                .number("clients", clients)
                .get();
        if (!member.seen(now)) {
            findings.reportUnknown(TRAFFIC_OUTSIDE_BASELINE, member.name(), member.whyUnseen(), evidence);
        } else if (in > mostIn || out > mostOut) {
            findings.reportTrue(TRAFFIC_OUTSIDE_BASELINE, member.name(), now, evidence);
        } else if (!(pace > 0) || Double.isNaN(mostIn + in)) {
            boolean told = !Double.isNaN(formula.in() + formula.out())
                    && member.signals().has(Signal.INGRESS_BYTES)
                    && view.telling(Signal.ROUNDS_FINALIZED, now) > 0;
            // What is told must merely be watched for longer, or no round is finalized, which is not for this to say.
            UnknownReason why = told ? UnknownReason.NEEDS_TIME : UnknownReason.NO_SIGNAL;
            findings.reportUnknown(TRAFFIC_OUTSIDE_BASELINE, member.name(), why, evidence);
        } else {
            findings.reportFalse(TRAFFIC_OUTSIDE_BASELINE, member.name(), evidence);
        }
    }

    /** The formulas of the documented baseline; null for a role that it does not know. */
    private @Nullable Formula formula(String role, double clients) {
        double vector = plan.broadcastBytes();
        int size = plan.terms().committeeSize();
        return switch (role) {
            case "committee" -> new Formula(clients * vector / size, vector);
            case "aggregator" -> new Formula(clients * vector, size * vector);
            default -> null;
        };
    }

    /** As many as a registry that is seen holds; as many as were launched where none is seen. */
    private double clients(Instant now, ClusterView view) {
        double most = plan.expectedClients();
        for (MemberView member : view.members()) {
            double registered = member.seen(now) ? member.signals().get(Signal.CLIENTS_REGISTERED) : Double.NaN;
            most = Double.isNaN(registered) || registered < most ? most : registered;
        }
        return most;
    }

    /** Every member counts the same rounds; one that has missed some counts fewer. {@code NaN} when none has counted for long enough. */
    private double roundsPerSecond(Instant now, ClusterView view) {
        double fastest = Double.NaN;
        for (MemberView member : view.members()) {
            double pace = member.seen(now) ? rounds.perSecond(member.name(), Signal.ROUNDS_FINALIZED) : Double.NaN;
            fastest = Double.isNaN(fastest) || pace > fastest ? pace : fastest;
        }
        return fastest > 0 ? fastest : Double.NaN;
    }
}
