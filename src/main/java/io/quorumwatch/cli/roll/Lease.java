package io.quorumwatch.cli.roll;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.roll.RollAgent.Advice;
import io.quorumwatch.cli.roll.RollPlan.Claim;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The one reservation that a roll has at a time, and its renewal. */
final class Lease {

    private static final Duration RETRY = Duration.ofSeconds(10);

    private final RollAgent agent;
    private final Machine machine;
    private final Duration length;
    private final Consumer<String> progress;
    private @Nullable Claim claim;
    private @Nullable Duration renewAt;
    private boolean failing;

    Lease(RollPlan plan, RollAgent agent, Machine machine, Consumer<String> progress) {
        this.agent = agent;
        this.machine = machine;
        this.length = plan.reservation();
        this.progress = progress;
        claim = plan.resumed();
    }

    /** The reservation that may exist; null if none does. */
    @Nullable
    Claim claim() {
        return claim;
    }

    /** A request that fails may have reserved all the same. */
    Advice reserve(Claim wanted) {
        claim = wanted;
        Advice advice = agent.reserve(wanted.target(), wanted.holder(), length);
        if (advice.safe()) {
            scheduleRenewal();
        }
        return advice;
    }

    /** A failure is retried, because the agent may run on the host that reboots. */
    void renewIfDue() {
        if (claim == null || renewAt == null || machine.elapsed().compareTo(renewAt) < 0) {
            return;
        }
        try {
            agent.renew(claim.target(), claim.holder(), length);
            scheduleRenewal();
        } catch (CommandFailure failure) {
            if (!failing) {
                progress.accept("cannot renew the reservation, will retry: " + failure.getMessage());
            }
            failing = true;
            renewAt = machine.elapsed().plus(RETRY);
        }
    }

    private void scheduleRenewal() {
        failing = false;
        renewAt = machine.elapsed().plus(length.dividedBy(3));
    }

    void release() {
        renewAt = null;
        if (claim != null) {
            agent.release(claim.target(), claim.holder());
            claim = null;
        }
    }
}
