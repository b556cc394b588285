package io.quorumwatch.integration.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.AlertmanagerServer;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.Programs;
import io.quorumwatch.testing.process.RunningAgent;
import io.quorumwatch.testing.process.WorkDirectory;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends mail to aiosmtpd, and checks it as Python's strict parser reads it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EmailIT {

    private static final Path TLS = Path.of("src/test/resources/tls").toAbsolutePath();
    private static final List<String> SERVERS = List.of("STARTTLS", "IMPLICIT", "PLAIN", "WRONG_NAME");

    private final WorkDirectory files = WorkDirectory.create("email");
    private final List<Integer> ports = FreePorts.takeStable(SERVERS.size());
    private ChildProcess server;

    @BeforeAll
    void start() {
        List<String> command = new ArrayList<>(List.of(
                Programs.require("smtp-lab").resolve("bin/python").toString(),
                Path.of("src/test/resources/smtp/server.py").toAbsolutePath().toString(),
                TLS.toString()));
        ports.forEach(port -> command.add(port.toString()));
        server = ChildProcess.start("smtp", files.path(), Map.of(), command);
        var unused = server.awaitLine("the servers listen", Waiting.LIMIT, line -> line.contains("\"ready\""));
    }

    @AfterAll
    void stop() {
        if (server != null) {
            server.close();
        }
        files.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            starttls | STARTTLS, TRUST, LOGIN                     | true
            implicit | IMPLICIT, TRUST, LOGIN, tls-mode: implicit | true
            relay    | PLAIN, tls-mode: none                      | false
            """)
    void deliversTextAndHtml(String mailbox, String settings, boolean encrypted) {
        Ended ended = notifyTest(mailbox + "@example.org", settings);

        assertThat(ended.code()).as("%s", ended).isZero();
        JsonObject mail = awaitMail(mailbox, "[Firing");
        assertThat(mail.getBoolean("tls")).isEqualTo(encrypted);
        assertThat(header(mail, "From")).isEqualTo("Quorumwatch <watch@example.org>");
        assertThat(mail.getString("text")).contains("No action is needed.", "note=<b>\u00e9");
        assertThat(mail.getString("html")).contains("<b>Next:</b>", "note=&lt;b&gt;\u00e9");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PLAIN, LOGIN                                                | does not offer STARTTLS
            STARTTLS, LOGIN                                             | TLS:
            IMPLICIT, LOGIN, tls-mode: implicit                         | TLS:
            WRONG_NAME, LOGIN, tls: {ca-file: CERTIFICATES/authority.pem} | TLS:
            """)
    void sendsNoPasswordUnlessTheServerIsVerified(String settings, String error) {
        int logins = events("login").size();

        Ended ended = notifyTest("nobody@example.org", settings);

        assertThat(ended.code()).isOne();
        assertThat(ended.out()).contains(error);
        assertThat(events("login")).hasSize(logins);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            STARTTLS, TRUST, username: watcher, password: wr0ng | SMTP 535 5.7.8 (check username and password)
            STARTTLS, TRUST                                     | SMTP 530 5.7.0 (the server requires TLS or a login)
            """)
    void explainsAFailedLogin(String settings, String error) {
        assertThat(notifyTest("nobody@example.org", settings).out())
                .contains(error)
                .doesNotContain("wr0ng");
    }

    @Test
    void anIncidentIsOneThreadDespiteRejectionsAndARestartOfTheAgent() {
        try (EtcdCluster etcd = EtcdCluster.start(3)) {
            String configuration = etcd.quickConfiguration("kv")
                            .replace(
                                    "journal-directory: none",
                                    "journal-directory: " + files.path().resolve("journal"))
                    + notify(
                            "deleted@example.org, greylisted@example.org", "STARTTLS, TRUST, LOGIN, absence-grace: 0s");
            JsonObject firing;
            try (RunningAgent agent = RunningAgent.run(configuration)) {
                agent.eventually(
                        "the cluster is ready",
                        view -> assertThat(view.get("/health/kv").status()).isEqualTo(200));
                etcd.kill(0);
                etcd.kill(1);
                firing = awaitMail("greylisted", "(page)] kv is down");
                JsonObject failure = awaitMail("greylisted", "] agent");
                assertThat(failure.getString("text")).contains("deleted@example.org", "SMTP 550 5.1.1");
                assertThat(header(failure, "References")).isNotEqualTo(header(firing, "References"));
                assertThat(agent.stop()).isEqualTo(AgentProcess.TERMINATED);
                assertThat(agent.process().output()).noneMatch(line -> line.contains("s3cr3t"));
            }
            etcd.restart(0);
            etcd.restart(1);
            try (RunningAgent restarted = RunningAgent.run(configuration)) {
                JsonObject resolved = awaitMail("greylisted", "[Resolved] kv has recovered");

                assertThat(events("deferred")).hasSize(1);
                assertThat(header(firing, "To")).isEqualTo("deleted@example.org, greylisted@example.org");
                assertThat(header(resolved, "References")).isEqualTo(header(firing, "References"));
                assertThat(header(resolved, "Message-ID")).isNotEqualTo(header(firing, "Message-ID"));
            }
        }
    }

    /** Alertmanager and the mail server are real. Slack and PagerDuty are mocks. */
    @Test
    void alertmanagerSendsTheMessageWithTheManualsTemplates() throws Exception {
        Vertx vertx = Vertx.vertx();
        MockReceiver hooks = new MockReceiver(vertx, new SystemClock(), new HttpServerOptions());
        try (EtcdCluster etcd = EtcdCluster.start(3);
                AlertmanagerServer alertmanager = AlertmanagerServer.start(manualReceivers(hooks));
                RunningAgent agent = RunningAgent.run(etcd.quickConfiguration("kv") + "notify: {alertmanagers: ['"
                        + alertmanager.address() + "']}\n")) {
            agent.eventually(
                    "the cluster is ready",
                    view -> assertThat(view.get("/health/kv").status()).isEqualTo(200));
            etcd.kill(0);
            etcd.kill(1);

            String title = "Firing (critical): kv is down";
            JsonObject mail = awaitMail("ops", title);
            JsonObject slack =
                    awaitPost(hooks, "/chat", title).getJsonArray("attachments").getJsonObject(0);
            JsonObject page = awaitPost(hooks, "/pager", title).getJsonObject("payload");

            assertThat(mail.getString("html"))
                    .contains("<code>quorumwatch explain kv</code>")
                    .doesNotContain("`");
            assertThat(List.of(slack.getString("title"), slack.getString("fallback"), page.getString("summary")))
                    .allMatch(text -> text.startsWith(title));
            assertThat(List.of(
                            mail.getString("text"),
                            mail.getString("html"),
                            slack.getString("text"),
                            page.getJsonObject("custom_details").getString("firing")))
                    .allSatisfy(
                            text -> assertThat(text).contains("Next:", "quorumwatch explain kv", "/#/incidents/kv-"));
        } finally {
            Waiting.await(vertx.close());
        }
    }

    private String manualReceivers(MockReceiver hooks) throws IOException {
        String manual = Files.readString(Path.of("src/docs/guide/prometheus.md"));
        int start = manual.indexOf("templates: [");
        return "global: {smtp_require_tls: false, pagerduty_url: '" + hooks.url("/pager") + "'}\n"
                + manual.substring(start, manual.indexOf("```", start))
                        .replace(
                                "quorumwatch.tmpl",
                                Path.of("conf/alertmanager/quorumwatch.tmpl")
                                        .toAbsolutePath()
                                        .toString())
                        .replace("group_wait: 5s", "group_wait: 5s\n  group_interval: 1s\n  repeat_interval: 5s")
                        .replace("group_interval: 20s", "group_interval: 1s")
                        .replace("https://hooks.example.org", hooks.url(""))
                        .replace("smtp.example.org:587", "127.0.0.1:" + ports.get(SERVERS.indexOf("PLAIN")));
    }

    private static JsonObject awaitPost(MockReceiver hooks, String path, String text) {
        return Eventually.found(
                "a request to " + path,
                Waiting.LIMIT,
                () -> hooks.requests().stream()
                        .filter(request ->
                                request.uri().equals(path) && request.body().contains(text))
                        .map(MockReceiver.Request::json)
                        .findFirst()
                        .orElse(null));
    }

    private String notify(String to, String settings) {
        String entry = settings.replace("TRUST", "tls: {ca-file: CERTIFICATES/loopback.pem}")
                .replace("LOGIN", "username: watcher, password-file: " + files.write("password", "s3cr3t\n"));
        for (String name : SERVERS) {
            entry = entry.replace(name, "smtp: '127.0.0.1:" + ports.get(SERVERS.indexOf(name)) + "'");
        }
        return "notify: {labels: {note: \"<b>\\u00e9\"}, email: [{from: 'Quorumwatch <watch@example.org>', to: [%s], %s}]}\n"
                .formatted(to, entry.replace("CERTIFICATES", TLS.toString()));
    }

    private Ended notifyTest(String to, String settings) {
        Path file = files.write(
                "quorumwatch.yaml",
                notify(to, settings) + "clusters: [{name: kv, profile: etcd, members: ['127.0.0.1:1']}]");
        Ended ended = CliHarness.ofProgram().run("notify", "test", "--config", file.toString());
        assertThat(ended.out() + ended.err()).doesNotContain("s3cr3t");
        return ended;
    }

    private JsonObject awaitMail(String mailbox, String subject) {
        return Eventually.found(
                "a mail to " + mailbox + " about " + subject,
                Waiting.LIMIT,
                () -> events("mail").stream()
                        .filter(mail ->
                                mail.getJsonArray("recipients").getList().equals(List.of(mailbox + "@example.org")))
                        .filter(mail -> header(mail, "Subject").contains(subject))
                        .findFirst()
                        .orElse(null));
    }

    private List<JsonObject> events(String event) {
        return server.output().stream()
                .filter(line -> line.startsWith("{\"event\": \"" + event + '"'))
                .map(JsonObject::new)
                .toList();
    }

    private static String header(JsonObject mail, String name) {
        return mail.getJsonObject("headers").getString(name);
    }
}
