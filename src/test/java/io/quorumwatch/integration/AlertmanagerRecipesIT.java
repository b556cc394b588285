package io.quorumwatch.integration;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.generate.Inhibitions;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.Pods;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AlertmanagerServer;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.RunningAgent;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * One outage of real etcd through two real Alertmanagers, with the manual's routes and those for kube-prometheus-stack. Slack and the pagers
 * are mocks. Only addresses and timers are changed, and mail is left to {@code EmailIT}.
 */
class AlertmanagerRecipesIT {

    /** An agent on a busy machine pages before it is sure, and Alertmanager does not notify of a changed text. */
    private static final String OUTAGE = "kv (is down|may not be serving)";

    private final Vertx vertx = Vertx.vertx();
    private MockReceiver mock;

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    @Test
    void chatGetsTheWarningTheOutageAndOneRecoveryAndOnlyTheOutagePages() throws Exception {
        mock = new MockReceiver(vertx, new SystemClock(), new HttpServerOptions());
        ObjectNode notify = KubePrometheusStackIT.notifySection();
        try (EtcdCluster etcd = EtcdCluster.start(3);
                AlertmanagerServer manual = withShortTimers(manualRecipe(mock.url("/manual")));
                AlertmanagerServer stack = withShortTimers(KubePrometheusStackIT.manualSetup(mock.url("/stack")))) {
            ArrayNode urls = notify.putArray("alertmanagers");
            for (AlertmanagerServer each : List.of(manual, stack)) {
                urls.addObject().put("url", each.address().toString()).put("absence-grace", "0s");
            }
            try (RunningAgent agent = RunningAgent.run(etcd.quickConfiguration("kv") + "notify: " + notify)) {
                agent.eventually(
                        "the cluster is ready",
                        view -> assertThat(view.get("/health/kv").status()).isEqualTo(200));
                int leader = etcd.indexOf(etcd.awaitLeader(Waiting.LIMIT));
                int follower = etcd.follower(leader);

                etcd.kill(follower);
                awaitChat("Firing (warning): kv is serving");
                etcd.kill(leader);
                awaitChat("Firing (critical): kv ");
                etcd.restart(follower);
                etcd.restart(leader);
                awaitChat("Resolved: kv has recovered");
                for (String pager : List.of("/manual/pager", "/stack/pager")) {
                    Eventually.passes(
                            pager + " gets the resolution",
                            Waiting.LIMIT,
                            () -> assertThat(bodies(pager)).hasSizeGreaterThan(1));
                }
            }
        }
        for (String recipe : List.of("/manual", "/stack")) {
            assertThat(chat(recipe))
                    .satisfiesExactly(
                            warning -> assertThat(warning).startsWith("Firing (warning)"),
                            outage -> assertThat(outage).containsPattern(OUTAGE).contains("*Next:*"),
                            recovery -> assertThat(recovery).containsOnlyOnce("was down for"));
        }
        assertThat(bodies("/manual/pager"))
                .extracting(each -> each.getString("event_action"))
                .containsExactly("trigger", "resolve");
        assertThat(bodies("/stack/pager"))
                .extracting(each -> each.getString("status"))
                .containsExactly("firing", "resolved");
    }

    @Test
    void bothRoutesReportAFurtherMemberAndAnExpiredAlertIsNoRecovery() throws Exception {
        mock = new MockReceiver(vertx, new SystemClock(), new HttpServerOptions());
        try (EtcdCluster etcd = EtcdCluster.start(5);
                AlertmanagerServer alertmanager = withShortTimers(manualRecipe(mock.url("/manual")))) {
            String notify = "notify: {alertmanagers: [{url: '" + alertmanager.address()
                    + "', absence-grace: 2s}], slack: [{url: '" + mock.url("/slack") + "', absence-grace: 2s}]}";
            try (RunningAgent agent = RunningAgent.run(etcd.quickConfiguration("kv") + notify)) {
                agent.eventually(
                        "the cluster is ready",
                        view -> assertThat(view.get("/health/kv").status()).isEqualTo(200));
                int leader = etcd.indexOf(etcd.awaitLeader(Waiting.LIMIT));
                for (int member : List.of((leader + 1) % 5, (leader + 2) % 5)) {
                    String name = etcd.members().get(member).name();
                    etcd.kill(member);
                    Eventually.passes("both routes name " + name, Waiting.LIMIT.multipliedBy(2), () -> {
                        assertThat(bodies("/slack"))
                                .anyMatch(body -> body.getString("text").contains(name));
                        assertThat(chat("/manual")).anyMatch(message -> message.contains(name));
                    });
                }
            }
            assertThat(chat("/manual")).allMatch(message -> message.startsWith("Firing"));

            expireAlerts(alertmanager);

            Eventually.passes(
                    "chat reports the expiry",
                    Waiting.LIMIT,
                    () -> assertThat(chat("/manual"))
                            .last()
                            .asString()
                            .startsWith("No longer reported: kv ")
                            .contains("Check the agent"));
        }
    }

    @Test
    void theGeneratedInhibitionsLetAnOutageMuteAPageButNoRiskToData() throws Exception {
        try (AlertmanagerServer alertmanager =
                AlertmanagerServer.start(AlertmanagerServer.CONFIGURATION + Inhibitions.yaml())) {
            JsonArray alerts = new JsonArray();
            for (String condition : List.of("cluster-not-ready", "crash-loop", "history-lost", "zxid-regressed")) {
                JsonObject labels = JsonObject.of("alertname", "Quorumwatch-" + condition, "condition", condition)
                        .mergeIn(JsonObject.of("watched", "kv", "audience", "on-call", "severity", "critical"));
                alerts.add(JsonObject.of("labels", labels));
            }
            post(alertmanager, alerts);

            Eventually.passes(
                    "only the crash loop is muted",
                    Waiting.LIMIT,
                    () -> assertThat(alertmanager.alerts())
                            .hasSize(alerts.size())
                            .filteredOn(
                                    alert -> !alert.at("/status/inhibitedBy").isEmpty())
                            .extracting(alert -> alert.at("/labels/condition").asText())
                            .containsExactly("crash-loop"));
        }
    }

    /** Brings the end of the stopped agent's alerts forward, and changes nothing else in them. */
    private void expireAlerts(AlertmanagerServer alertmanager) throws Exception {
        JsonArray alerts = new JsonArray();
        alertmanager
                .alerts()
                .forEach(alert -> alerts.add(new JsonObject(alert.toString()).put("endsAt", Instant.now())));
        post(alertmanager, alerts);
    }

    private static void post(AlertmanagerServer alertmanager, JsonArray alerts) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(alertmanager.address().resolve("/api/v2/alerts"))
                .header("Content-Type", "application/json")
                .timeout(Waiting.LIMIT)
                .POST(HttpRequest.BodyPublishers.ofString(alerts.encode()))
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(200);
    }

    private static String manualRecipe(String receivers) throws IOException {
        String manual = Files.readString(Path.of("src/docs/guide/prometheus.md"));
        int start = manual.indexOf("templates: [");
        ObjectNode config = Pods.yaml(manual.substring(start, manual.indexOf("```", start)));
        config.putObject("global").put("pagerduty_url", receivers + "/pager");
        config.putArray("templates")
                .add(Path.of("conf/alertmanager/quorumwatch.tmpl")
                        .toAbsolutePath()
                        .toString());
        config.withObject("/receivers/1").remove("email_configs");
        return config.toString().replace("https://hooks.example.org", receivers);
    }

    private static AlertmanagerServer withShortTimers(String configuration) {
        ObjectNode config = Pods.yaml(configuration);
        config.findParents("group_wait").forEach(route -> ((ObjectNode) route).put("group_wait", "1s"));
        return AlertmanagerServer.start(config.toString().replace("\"20s\"", "\"1s\""));
    }

    private void awaitChat(String title) {
        for (String recipe : List.of("/manual", "/stack")) {
            Eventually.passes(
                    recipe + " reports: " + title,
                    Waiting.LIMIT.multipliedBy(2),
                    () -> assertThat(chat(recipe)).anyMatch(message -> message.startsWith(title)));
        }
    }

    private List<String> chat(String recipe) {
        return bodies(recipe + "/chat").stream()
                .map(body -> body.getJsonArray("attachments").getJsonObject(0))
                .map(message -> message.getString("title") + "\n" + message.getString("text"))
                .toList();
    }

    private List<JsonObject> bodies(String path) {
        return mock.requests().stream()
                .filter(each -> each.uri().equals(path))
                .map(MockReceiver.Request::json)
                .toList();
    }
}
