package io.quorumwatch.integration;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.generate.Inhibitions;
import io.quorumwatch.generate.Scope;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.testing.ConfigSchemas;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.Pods;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AlertmanagerServer;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.PrometheusServer;
import io.quorumwatch.testing.process.RunningAgent;
import io.quorumwatch.testing.process.WorkDirectory;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The manual's set-up for kube-prometheus-stack and the generated inhibitions, on a real Alertmanager with that stack's defaults. */
class KubePrometheusStackIT {

    private static final Path DEFAULTS = Path.of("src/test/resources/generate/stack-defaults.yaml");

    private final Vertx vertx = Vertx.vertx();
    private MockReceiver receivers;

    @BeforeEach
    void start() throws Exception {
        receivers = new MockReceiver(vertx, new SystemClock(), new HttpServerOptions());
    }

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    @Test
    void anOutageReachesThePagerWhileAnotherPageIsOpen() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.start(3);
                AlertmanagerServer alertmanager = AlertmanagerServer.start(manualSetup())) {
            ObjectNode notify =
                    notifySection().put("alertmanagers", alertmanager.address().toString());
            try (RunningAgent agent = RunningAgent.run(
                    etcd.configuration("kv") + "    thresholds: {member-down: {page: 5s}}\nnotify: " + notify)) {
                agent.eventually(
                        "the cluster is ready",
                        view -> assertThat(view.get("/health/kv").status()).isEqualTo(200));
                int leader = etcd.indexOf(etcd.awaitLeader(Waiting.LIMIT));
                int follower = etcd.follower(leader);

                etcd.kill(follower);
                Eventually.passes(
                        "the follower pages",
                        Waiting.LIMIT,
                        () -> assertThat(pages()).containsExactly("kv critical, outage=null"));
                etcd.kill(3 - leader - follower);
                Eventually.passes(
                        "the outage pages",
                        Waiting.LIMIT,
                        () -> assertThat(pages())
                                .containsExactly("kv critical, outage=null", "kv critical, outage=true"));
            }
        }
    }

    /** Two agents watch one etcd under different names. The second has a wrong URL of Alertmanager. */
    @Test
    void aUrlAndTheCompactRulesWakeOnceWhetherOrNotTheAgentReachesAlertmanager() throws Exception {
        try (WorkDirectory files = WorkDirectory.create("compact");
                EtcdCluster etcd = EtcdCluster.start(3);
                AlertmanagerServer alertmanager = AlertmanagerServer.start(kubePrometheusDefaults());
                RunningAgent reaching = RunningAgent.run(etcd.quickConfiguration("reaching")
                        + "    labels: {namespace: storage}\nnotify: {alertmanagers: ['" + alertmanager.address()
                        + "']}");
                RunningAgent cutOff = RunningAgent.run(etcd.quickConfiguration("cut-off") + "notify: {alertmanagers: ['"
                        + alertmanager.address().resolve("/wrong") + "']}");
                PrometheusServer prometheus = PrometheusServer.start(
                        Map.of(
                                "one",
                                metricsOnceDelivering(reaching),
                                "two",
                                cutOff.address().resolve("/metrics")),
                        files.write(
                                "rules.yaml",
                                run(reaching, "generate", "rules").replace("interval: 10s", "interval: 1s")),
                        alertmanager.address())) {
            Eventually.passes(
                    "both serve",
                    Waiting.LIMIT,
                    () -> assertThat(prometheus.query(
                                    "quorumwatch_component_status{component='service', status='ready'} == 1"))
                            .hasSize(2));
            int leader = etcd.indexOf(etcd.awaitLeader(Waiting.LIMIT));

            etcd.kill(etcd.follower(leader));
            etcd.kill(leader);

            Eventually.passes("both outages have paged", Waiting.LIMIT.multipliedBy(2), () -> {
                assertThat(prometheus.query("quorumwatch:condition_firing:alerting{condition='cluster-not-ready'}"))
                        .hasSize(2);
                assertThat(pages())
                        .containsExactlyInAnyOrder("reaching critical, outage=true", "cut-off critical, outage=true");
            });
            // One early or failed scrape makes a rule about the agent pending. Those rules have no condition.
            assertThat(prometheus.query("count_over_time(ALERTS{watched='reaching', condition!=''}[1h])"))
                    .isEmpty();
            assertThat(prometheus.query("count_over_time(ALERTS{watched='reaching', alertstate='firing'}[1h])"))
                    .isEmpty();
            assertThat(run(reaching, "notify", "test", "--severity", "page")).contains("ok, routed to Critical");
        }
    }

    /** Until the agent has connected to Alertmanager, the rules rightly alert on any condition. */
    private static URI metricsOnceDelivering(RunningAgent agent) {
        agent.eventually(
                "the agent reaches Alertmanager",
                view -> assertThat(view.metrics().series("quorumwatch_alertmanager_delivering", Map.of()))
                        .isNotEmpty()
                        .allMatch(series -> series.value() == 1));
        return agent.address().resolve("/metrics");
    }

    private static String run(RunningAgent agent, String... command) {
        String file = agent.files().path().resolve("quorumwatch.yaml").toString();
        return CliHarness.ofProgram()
                .run(Stream.concat(Stream.of(command), Stream.of("--config", file))
                        .toArray(String[]::new))
                .out();
    }

    /** kube-prometheus has the stack's defaults, and a route for critical alerts. Only its first wait is shortened. */
    private String kubePrometheusDefaults() throws IOException {
        ObjectNode config = Pods.yaml(Files.readString(DEFAULTS));
        config.withObject("/route").put("group_wait", "1s");
        config.withArray("/route/routes").add(Pods.yaml("{matchers: [severity = critical], receiver: Critical}"));
        config.withArray("/receivers")
                .add(Pods.yaml("{name: Critical, webhook_configs: [{url: '" + receivers.url("/pager") + "'}]}"));
        return config.toString();
    }

    @Test
    void oneClustersPageMutesAnothersWarningOnlyWithoutTheManualsRules() throws Exception {
        String[] alerts = {direct("kv", "critical"), direct("lab", "warning")};
        try (AlertmanagerServer defaults = AlertmanagerServer.start(Files.readString(DEFAULTS));
                AlertmanagerServer manual = AlertmanagerServer.start(manualSetup())) {
            assertMutes(defaults, alerts, direct("lab", "warning"));
            assertMutes(manual, alerts);
            Eventually.passes(
                    "each alert reaches its receiver",
                    Waiting.LIMIT,
                    () -> assertThat(receivers.requests())
                            .extracting(MockReceiver.Request::uri)
                            .containsExactlyInAnyOrder("/pager", "/chat", "/chat"));
        }
    }

    @Test
    void onlyTheOutageAlertOfTheSameInstallationMutesAnOutage() throws Exception {
        ObjectNode notify = notifySection();
        notify.putObject("labels").put("site", "eu");
        String[] muted = {
            generated("paged", "quorum-lost"),
            generated("down", "cluster-not-ready"),
            generated("rules-only", "quorum-lost")
        };
        String[] others = {
            direct("paged", "critical"),
            generated("paged", "cluster-not-ready"),
            direct("down", "critical") + " outage=true",
            generated("down", "cluster-not-ready") + " site=us",
            generated("rules-only", "cluster-not-ready"),
            generated("rules-only", "universe-incident"),
            generated("rules-only", "history-rewritten")
        };
        try (AlertmanagerServer alertmanager = AlertmanagerServer.start(withInhibitions(manualSetup(), notify))) {
            assertMutes(
                    alertmanager,
                    Stream.concat(Stream.of(muted), Stream.of(others)).toArray(String[]::new),
                    muted);
        }
    }

    private static String direct(String cluster, String severity) {
        return "alertname=QuorumwatchIncident watched=" + cluster + " severity=" + severity;
    }

    private static String generated(String cluster, String condition) {
        return "alertname=QuorumwatchRule watched=" + cluster + " severity=critical condition=" + condition;
    }

    /** Posts alerts, each written as {@code NAME=VALUE ...}, and asserts which of them are inhibited. */
    private static void assertMutes(AlertmanagerServer alertmanager, String[] alerts, String... muted) {
        JsonArray body = new JsonArray();
        for (String alert : alerts) {
            JsonObject labels = JsonObject.of("namespace", "monitoring", "audience", "on-call", "site", "eu");
            Stream.of(alert.split(" ", -1))
                    .map(label -> label.split("=", 2))
                    .forEach(pair -> labels.put(pair[0], pair[1]));
            body.add(JsonObject.of("labels", labels, "annotations", JsonObject.of("summary", alert)));
        }
        assertThat(new HttpProbe(alertmanager.address())
                        .post("/api/v2/alerts", body.encode(), "Content-Type", "application/json")
                        .status())
                .isEqualTo(200);
        Eventually.passes(
                "exactly the expected alerts are inhibited",
                Waiting.LIMIT,
                () -> assertThat(alertmanager.alerts())
                        .hasSize(alerts.length)
                        .filteredOn(alert -> !alert.at("/status/inhibitedBy").isEmpty())
                        .extracting(alert -> alert.at("/annotations/summary").asText())
                        .containsExactlyInAnyOrder(muted));
    }

    private List<String> pages() {
        return receivers.requests().stream()
                .filter(request -> request.uri().equals("/pager"))
                .map(request -> request.json().getJsonObject("commonLabels"))
                .map(labels -> labels.getString("watched") + " " + labels.getString("severity") + ", outage="
                        + labels.getString("outage"))
                .toList();
    }

    private String manualSetup() throws Exception {
        return manualSetup(receivers.url(""));
    }

    /** Merges the manual's values into the defaults as Helm does. */
    static String manualSetup(String receivers) throws Exception {
        ObjectNode config = Pods.yaml(Files.readString(DEFAULTS));
        ObjectNode values = manualBlock("inhibit_rules:").withObject("/alertmanager/config");
        config.withObject("/route").setAll((ObjectNode) values.remove("route"));
        config.setAll(values);
        config.putArray("templates")
                .add(Path.of("conf/alertmanager/quorumwatch.tmpl")
                        .toAbsolutePath()
                        .toString());
        return config.toString().replace("https://hooks.example.org", receivers);
    }

    private static String withInhibitions(String setup, ObjectNode notify) throws Exception {
        ObjectNode config = Pods.yaml(setup);
        Scope scope = Scope.of(ConfigLoader.parse(
                "clusters: [{name: kv, profile: etcd, members: ['127.0.0.1:1']}]\nnotify: " + notify,
                Path.of("test.yaml"),
                ConfigSchemas.VOCABULARY));
        for (JsonNode rule : Pods.yaml(Inhibitions.yaml(scope)).path("inhibit_rules")) {
            config.withArray("/inhibit_rules").add(rule);
        }
        return config.toString();
    }

    static ObjectNode notifySection() throws IOException {
        return manualBlock("alertmanagers:").withObject("/config/notify");
    }

    private static ObjectNode manualBlock(String part) throws IOException {
        return Pattern.compile("(?s)```yaml\n(.*?)```")
                .matcher(Files.readString(Path.of("src/docs/reference/kube-prometheus-stack.md")))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(part))
                .map(Pods::yaml)
                .findFirst()
                .orElseThrow();
    }
}
