package io.quorumwatch.measure;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * 900 mock members with mutual TLS. First a third of them freezes beside an agent that has all the CPU it needs, which also warms the mocks up.
 * Then all are healthy beside a new agent that has a fifth of a CPU.
 */
final class StarvedMeasure implements Measure.Incremental {

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    @Override
    public String name() {
        return "starved";
    }

    @Override
    public void report(Effort effort, Consumer<Row> rows) {
        int third = effort.pick(100, 10);
        Vertx vertx = Vertx.vertx();
        try (Certificates tls = new Certificates();
                ManyTargets steady = ManyTargets.startSmall(2 * third, tls);
                ManyTargets freezing = ManyTargets.startSmall(third, tls)) {
            List<String> addresses = Stream.concat(steady.addresses().stream(), freezing.addresses().stream())
                    .toList();
            String clusters = new Workload(addresses, INTERVAL, tls).configuration();
            rows.accept(freeze(clusters, new Pages(vertx), freezing));
            starve(clusters, new Pages(vertx), effort.pick(Duration.ofMinutes(3), Duration.ofSeconds(20)), rows);
        } finally {
            vertx.close().await();
        }
    }

    private static Row freeze(String clusters, Pages pages, ManyTargets freezing) {
        int expected = freezing.size() / EtcdPage.MEMBERS;
        try (MeasuredAgent agent = new MeasuredAgent(pages.configuration() + clusters)) {
            agent.awaitReady();
            Passage.of(INTERVAL);
            Instant frozenAt = Instant.now();
            freezing.setFrozen(true);
            var unused = Eventually.found(
                    "the pages", MeasuredAgent.TIMEOUT, () -> pages.ofClusters().size() >= expected ? pages : null);
            Figures seconds = Figures.of(pages.ofClusters().stream()
                    .map(at -> Duration.between(frozenAt, at).toMillis() / 1000.0)
                    .toList());
            return Row.forComparison(
                    "Until a frozen cluster pages",
                    "median %.0f s, slowest %.0f s".formatted(seconds.percentile(50), seconds.largest()),
                    "%d mock clusters froze at once, and %d paged"
                            .formatted(expected, pages.ofClusters().size()));
        } finally {
            freezing.setFrozen(false);
        }
    }

    private static void starve(String clusters, Pages pages, Duration warmUp, Consumer<Row> rows) {
        try (MeasuredAgent agent = new MeasuredAgent(pages.configuration() + clusters)) {
            Duration window = warmUp.dividedBy(3);
            double scrapes;
            try (ChildProcess unused = Throttle.start(agent.process(), 20)) {
                Passage.of(warmUp);
                Instant from = Instant.now();
                double before = scrapes(agent);
                Passage.of(window);
                scrapes = (scrapes(agent) - before)
                        * 1000
                        / Duration.between(from, Instant.now()).toMillis();
            }
            rows.accept(Row.withGoal(
                    "Pages of a starved agent",
                    "%d for clusters, %d for itself"
                            .formatted(
                                    pages.ofClusters().size(),
                                    pages.first().size() - pages.ofClusters().size()),
                    "none for a cluster",
                    pages.ofClusters().isEmpty(),
                    "healthy mocks, a fifth of a CPU, %d s"
                            .formatted(warmUp.plus(window).toSeconds())));
            rows.accept(Row.withGoal(
                    "Its scrapes a second",
                    Figures.say(scrapes, 0),
                    "≥ 45",
                    scrapes >= 45,
                    "the last %d s".formatted(window.toSeconds())));
        }
    }

    private static double scrapes(MeasuredAgent agent) {
        return AgentFigures.of(agent.http(), agent.process().pid())
                .sum("quorumwatch_scrapes_total", Map.of("result", "ok"));
    }

    /** A mock of Alertmanager, which gets every page at once. */
    private static final class Pages {

        private final MockReceiver receiver;

        Pages(Vertx vertx) {
            try {
                receiver = new MockReceiver(vertx, new SystemClock(), new HttpServerOptions());
            } catch (Exception e) {
                throw new IllegalStateException("cannot start the mock receiver", e);
            }
        }

        String configuration() {
            return "notify: {alertmanagers: [{url: '" + receiver.url("") + "'}]}\n";
        }

        /** When each cluster, or the agent, first paged. */
        Map<String, Instant> first() {
            Map<String, Instant> first = new HashMap<>();
            for (MockReceiver.Request request : receiver.requests()) {
                JsonArray alerts = request.body().startsWith("[") ? new JsonArray(request.body()) : JsonArray.of();
                IntStream.range(0, alerts.size())
                        .mapToObj(index -> alerts.getJsonObject(index).getJsonObject("labels"))
                        .filter(labels -> !labels.getString("severity").equals("warning"))
                        .forEach(labels -> first.putIfAbsent(labels.getString("watched"), request.at()));
            }
            return first;
        }

        Collection<Instant> ofClusters() {
            Map<String, Instant> first = first();
            first.remove(ClusterConfig.AGENT);
            return first.values();
        }
    }
}
