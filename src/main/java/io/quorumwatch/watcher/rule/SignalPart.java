package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A condition that is one signal of a member beyond one limit.
 *
 * @param limit null when the signal says yes or no
 */
public record SignalPart(
        Condition condition, Signal signal, @Nullable Limit limit) {

    /** Of a signal that says yes or no, or that counts what must not be. */
    public SignalPart(Condition condition, Signal signal) {
        this(condition, signal, null);
    }

    /**
     * Says of the member whether it is so; nothing where the plan does not judge it.
     *
     * @param whyUnseen what its silence means for the condition
     * @param whyUnsaid what it means that it is seen and does not say the signal
     */
    public void assess(
            Instant now,
            WatchPlan plan,
            MemberView member,
            UnknownReason whyUnseen,
            UnknownReason whyUnsaid,
            Findings findings) {
        if (plan.timing(condition) == null) {
            return;
        }
        double said = member.signals().get(signal);
        double most = limit == null ? 0 : plan.limit(limit);
        Supplier<Map<String, Object>> evidence = () -> {
            MemberReading page = member.page();
            Evidence facts =
                    new Evidence().with("role", member.role()).with("says", page == null ? null : page.complaint());
            return limit == null
                    ? facts.get()
                    : facts.number("value", said).number("limit", most).get();
        };
        if (!member.seen(now)) {
            findings.reportUnknown(condition, member.name(), whyUnseen, evidence);
        } else if (Double.isNaN(said)) {
            findings.reportUnknown(condition, member.name(), whyUnsaid, evidence);
        } else {
            findings.reportSeen(said > most, condition, member.name(), now, evidence);
        }
    }
}
