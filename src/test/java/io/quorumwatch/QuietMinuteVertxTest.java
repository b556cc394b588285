package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ChunkedMap;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.fleet.FleetCoordinator;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.WatcherHeartbeat;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pins what a deployed agent does for a healthy cluster in a minute, without a subscriber on the public addresses. */
@Tag("slow")
class QuietMinuteVertxTest {
    @Test
    void aSingleAgent() throws Exception {
        try (VirtualAgent deployed = new VirtualAgent(false)) {
            Runnable copies = copiesOfTheReport(deployed);

            assertThat(quietMinute(deployed, copies))
                    .doesNotContainKey("copies of the report")
                    .isEqualTo(Map.of(
                            "scrapes",
                            18,
                            "deliveries of a state",
                            54,
                            "verdict updates",
                            2,
                            "heartbeats of watchers, for all clusters",
                            60,
                            "replaced components",
                            8,
                            "probe requests",
                            66));
        }
    }

    /** The other two updates renew the evidence of false conditions, which may be a minute old at most. */
    @Test
    void aChangingLagAddsOneUpdatePerRound() throws Exception {
        try (VirtualAgent deployed = new VirtualAgent(false)) {
            Runnable fallBehind = () -> deployed.behind.put(2, 1 + deployed.seconds() / 10 % 2);

            assertThat(quietMinute(deployed, fallBehind)).containsEntry("verdict updates", 6 + 2);
        }
    }

    @Test
    void aFleetAgent() throws Exception {
        try (VirtualAgent deployed = new VirtualAgent(true)) {
            FleetCoordinator fleet = deployed.verticle(FleetCoordinator.class);
            // Each rebuild of a cluster makes a new view of it.
            Runnable rebuilds =
                    countNew(deployed, "rebuilds", () -> fleet.view().clusters().get("kv"));

            Runnable copies = copiesOfTheReport(deployed);

            assertThat(quietMinute(deployed, () -> List.of(rebuilds, copies).forEach(Runnable::run)))
                    .containsEntry("rebuilds", 2)
                    .doesNotContainKey("copies of the report");
        }
    }

    private static Map<String, Integer> quietMinute(VirtualAgent deployed, Runnable observer) throws Exception {
        deployed.vertx.eventBus().addInboundInterceptor(delivery -> {
            if (delivery.message().address().equals("quorumwatch.state.kv")) {
                deployed.count("deliveries of a state");
            } else if (delivery.body() instanceof VerdictUpdate update
                    && update.watched().equals("kv")) {
                deployed.count("verdict updates");

            } else if (delivery.body() instanceof WatcherHeartbeat) {
                deployed.count("heartbeats of watchers, for all clusters");
            }
            delivery.next();
        });
        deployed.time.run(Duration.ofMinutes(3), observer);
        deployed.counts.clear();
        deployed.time.run(Duration.ofMinutes(1), observer);

        assertThat(deployed.agent.health().status()).isEqualTo(HealthStatus.READY);
        return Map.copyOf(deployed.counts);
    }

    private static Runnable copiesOfTheReport(VirtualAgent deployed) {
        AtomicReference<HealthReport> last = new AtomicReference<>(deployed.agent.health());
        return () -> {
            HealthReport report = deployed.agent.health();
            List<String> replaced =
                    ChunkedMap.replacedKeys(last.getAndSet(report).components(), report.components());
            if (replaced == null) {
                deployed.count("copies of the report");
            } else {
                replaced.stream()
                        .filter(name -> name.startsWith("kv/"))
                        .forEach(name -> deployed.count("replaced components"));
            }
        };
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
