package io.quorumwatch.lab;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.lab.etcd.EtcdComparison;
import io.quorumwatch.lab.score.ComparedTrial.Alert;
import io.quorumwatch.lab.score.ComparedTrial.Rule;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.process.BlackboxExporter;
import io.quorumwatch.testing.process.Programs;
import io.quorumwatch.testing.process.PrometheusServer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A real Prometheus that scrapes one etcd cluster and probes each member, and the alerts that its rules have raised. */
final class LivePrometheus implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Short enough to see the result of every evaluation. */
    private static final Duration POLL = Duration.ofSeconds(2);

    private static final Path PROBE_RULES =
            Programs.scripts().resolveSibling("src/test/resources/measure/probe-alerts.yaml");

    private record Key(Rule rule, JsonNode labels, long activeAt) {}

    private final int members;
    private final BlackboxExporter probes = new BlackboxExporter(null);
    private final PrometheusServer server;
    private final Set<Rule> rules = new LinkedHashSet<>();
    private final Map<Key, Alert> alerts = new LinkedHashMap<>();
    private final Undo polling;

    LivePrometheus(List<Host> hosts, Path ruleFile) {
        members = hosts.size();
        Map<String, String> instances = hosts.stream().collect(Collectors.toMap(Host::name, EtcdComparison::target));
        server = PrometheusServer.startOnInstances(
                "etcd",
                instances,
                INTERVAL,
                List.of(ruleFile, PROBE_RULES),
                probes.job(List.copyOf(instances.values())));
        polling = Time.repeat(POLL, () -> poll(false));
    }

    /** Throws {@link IllegalArgumentException} with promtool's message if Prometheus would reject the file. */
    static void checkRules(Path ruleFile) {
        try {
            Commands.run(
                    "'%s' check rules '%s'",
                    Programs.require("promtool"), ruleFile.toString().replace("'", "'\\''"));
        } catch (IllegalStateException rejected) {
            throw new IllegalArgumentException(rejected.getMessage(), rejected);
        }
    }

    static String version() {
        return Commands.output("'%s' --version", Programs.require("prometheus"))
                .lines()
                .findFirst()
                .orElse("");
    }

    /** Whether the rate and the latency of the client's writes are known for every member, and each passes its probe. */
    boolean seesClient() {
        return server.query("sum by (instance) (rate(" + EtcdComparison.WRITES + "[5m])) > 0")
                                .size()
                        == members
                && server.query("grpc_server_handling_seconds_count{grpc_method='Put'}")
                                .size()
                        == members
                && server.sum("probe_success") == members;
    }

    /** The writes that the responding members have counted, by gRPC status code. */
    Map<String, Long> writes() {
        return server.query("sum by (grpc_code) (" + EtcdComparison.WRITES + ") > 0").entrySet().stream()
                .collect(Collectors.toMap(
                        each -> each.getKey().path("grpc_code").asText(),
                        each -> each.getValue().longValue()));
    }

    void markFaultEnd() {
        poll(true);
    }

    synchronized List<Rule> rules() {
        return List.copyOf(rules);
    }

    synchronized List<Alert> alerts() {
        return List.copyOf(alerts.values());
    }

    private synchronized void poll(boolean atFaultEnd) {
        for (JsonNode json : server.alertingRules()) {
            Rule rule = new Rule(
                    json.path("name").asText(),
                    json.at("/labels/severity").asText(),
                    json.path("duration").asLong() * 1000);
            if (json.path("health").asText().equals("err")) {
                throw new IllegalStateException("cannot evaluate " + rule.name() + ": "
                        + json.path("lastError").asText());
            }
            rules.add(rule);
            json.path("alerts").forEach(alert -> update(rule, alert, atFaultEnd));
        }
    }

    private void update(Rule rule, JsonNode json, boolean atFaultEnd) {
        long activeAt =
                OffsetDateTime.parse(json.path("activeAt").asText()).toInstant().toEpochMilli();
        alerts.compute(
                new Key(rule, json.path("labels"), activeAt),
                (key, earlier) -> new Alert(
                        rule,
                        json.at("/labels/instance").asText(),
                        activeAt,
                        json.path("state").asText().equals("firing"),
                        atFaultEnd || (earlier != null && earlier.activeAtFaultEnd())));
    }

    @Override
    public void close() {
        try (probes;
                server) {
            polling.close();
        }
    }
}
