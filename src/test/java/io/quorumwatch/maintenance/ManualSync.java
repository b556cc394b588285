package io.quorumwatch.maintenance;

import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.state.channel.Approval;
import io.vertx.core.Future;
import java.util.List;

/** Runs the periodic work of reservations for a test in virtual time. */
public final class ManualSync {

    private ManualSync() {}

    public static Future<?> run(Reservations reservations) {
        return reservations.sync();
    }

    /** The same for a deployed manager, whose state belongs to its context. */
    public static Future<?> onContext(MaintenanceManager manager) {
        return OnContext.run(
                manager.reservations().context(), () -> manager.reservations().sync());
    }

    /** Stops the timer of that work, which follows the real clock. */
    public static Future<?> stopTimer(MaintenanceManager manager) {
        return OnContext.run(
                manager.reservations().context(), () -> manager.stop().mapEmpty());
    }

    public static List<Approval> approvals(Reservations reservations) {
        return reservations.approvals();
    }
}
