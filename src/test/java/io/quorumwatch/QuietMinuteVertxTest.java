package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.fleet.FleetCoordinator;
import io.quorumwatch.state.VerdictUpdate;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Pins what a deployed agent does for a healthy cluster in a minute, without a subscriber on the public addresses. */
class QuietMinuteVertxTest {
    @Test
    void aSingleAgent() throws Exception {
        try (VirtualAgent deployed = new VirtualAgent(false)) {
            Runnable copies = countNew(
                    deployed,
                    "copies of the report",
                    () -> deployed.agent.health().components());

            assertThat(quietMinute(deployed, copies))
                    .isEqualTo(Map.of(
                            "scrapes", 18,
                            "deliveries of a state", 162,
                            "verdict updates", 60,
                            "copies of the report", 120,
                            "probe requests", 66));
        }
    }

    @Test
    void aFleetAgent() throws Exception {
        try (VirtualAgent deployed = new VirtualAgent(true)) {
            FleetCoordinator fleet = deployed.verticle(FleetCoordinator.class);
            // Each rebuild of a cluster makes a new view of it.
            Runnable rebuilds =
                    countNew(deployed, "rebuilds", () -> fleet.view().clusters().get("kv"));

            assertThat(quietMinute(deployed, rebuilds)).containsEntry("rebuilds", 240);
        }
    }

    private static Map<String, Integer> quietMinute(VirtualAgent deployed, Runnable observer) throws Exception {
        deployed.vertx.eventBus().addInboundInterceptor(delivery -> {
            if (delivery.message().address().equals("quorumwatch.state.kv")) {
                deployed.count("deliveries of a state");
            } else if (delivery.body() instanceof VerdictUpdate update
                    && update.watched().equals("kv")) {
                deployed.count("verdict updates");
            }
            delivery.next();
        });
        deployed.time.run(Duration.ofMinutes(3), observer);
        deployed.counts.clear();
        deployed.time.run(Duration.ofMinutes(1), observer);

        assertThat(deployed.agent.health().status()).isEqualTo(HealthStatus.READY);
        return Map.copyOf(deployed.counts);
    }

    /** Returns an observer that counts how often the value is another object. */
    private static Runnable countNew(VirtualAgent deployed, String work, Supplier<Object> value) {
        AtomicReference<Object> last = new AtomicReference<>();
        return () -> {
            Object current = value.get();
            if (last.getAndSet(current) != current) {
                deployed.count(work);
            }
        };
    }
}
