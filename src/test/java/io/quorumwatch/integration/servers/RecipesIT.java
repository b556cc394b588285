package io.quorumwatch.integration.servers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.browser.Browser;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.Programs;
import io.quorumwatch.testing.process.RunningAgent;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives the files of the manual's recipes to the real programs that read them. */
class RecipesIT {

    private static final String WINDOWS = "/quorumwatch/api/v1/maintenance";

    @TempDir
    private Path directory;

    /** Only the addresses and paths are changed, and TLS is off. */
    @Test
    void nginxNeedsTheLoginForEverythingAndTheTokenForWrites() throws IOException {
        ManualPage page = ManualPage.guide("security");
        HttpProbe proxy = new HttpProbe(
                URI.create("http://127.0.0.1:" + FreePorts.takeStable(1).get(0)));
        shell(page.block("openssl passwd")
                .replace("passwd -6", "passwd -6 secret")
                .replace("/etc/nginx/", ""));
        Path tokenFile = directory.resolve("write.token");
        String token = Files.readString(tokenFile).strip();
        String login = "Basic " + Base64.getEncoder().encodeToString("ops:secret".getBytes(UTF_8));
        String configuration = page.block("clusters:")
                .replace("write.token", tokenFile + "\n  listen: 127.0.0.1:0")
                .replaceAll("members: .*", "members: [MEMBER]\n    backup: {max-age: 2s, severity: page}");

        try (EtcdCluster etcd = EtcdCluster.start(1);
                RunningAgent agent = RunningAgent.run(
                        configuration.replace("MEMBER", etcd.member(0).metrics().getAuthority()));
                ChildProcess nginx = startNginx(page.block("proxy_pass")
                        .replace("443 ssl", proxy.base().getAuthority())
                        .replaceAll("ssl_certificate.*", "")
                        .replace("/etc/nginx", directory.toString())
                        .replace("127.0.0.1:9745", agent.address().getAuthority()))) {
            var unused = etcd.awaitLeader(Waiting.LIMIT);
            Eventually.passes(
                    "the web UI opens with the login",
                    Waiting.LIMIT,
                    () -> assertThat(proxy.get("/quorumwatch/", "Authorization", login)
                                    .status())
                            .as("%s", nginx.output())
                            .isEqualTo(200));
            assertThat(proxy.get("/quorumwatch/").status()).isEqualTo(401);
            assertThat(proxy.get(WINDOWS, "Authorization", "Bearer wrong").status())
                    .isEqualTo(401);
            assertThat(addWindow(proxy, login, "wrong")).isEqualTo(403);
            assertThat(addWindow(proxy, "Bearer " + token, token)).isEqualTo(401);

            String address = proxy.base().getAuthority() + "/quorumwatch";
            acknowledgeInTheBrowser(URI.create("http://ops:secret@" + address + "/"), token);
            String undo = "acknowledge kv --undo --token-file " + tokenFile + " --url http://";
            assertThat(cli(undo + address).err()).contains("authentication required");
            assertThat(cli(undo + "ops:wrong@" + address).err()).contains("invalid username or password");
            assertThat(cli(undo + "ops:secret@" + address).out()).contains("Reminders resume");
            assertThat(addWindow(proxy, login, token)).isEqualTo(201);
        }
    }

    @Test
    void prometheusAndAlertmanagerAcceptTheirFiles() throws IOException {
        ManualPage page = ManualPage.guide("prometheus");
        Files.writeString(directory.resolve("quorumwatch.yaml"), page.block("clusters:"));
        Files.writeString(directory.resolve("prometheus.yml"), page.block("rule_files:"));
        Files.writeString(directory.resolve("alertmanager.yml"), page.block("templates:"));
        Files.copy(Path.of("conf/alertmanager/quorumwatch.tmpl"), directory.resolve("quorumwatch.tmpl"));
        // The amtool that scripts/fetch-servers installs reads its templates from the working directory.
        Files.createSymbolicLink(
                directory.resolve("share"), Programs.require("amtool").resolveSibling("share"));

        assertThat(shell(page.block("generate rules") + Programs.require("amtool") + " check-config alertmanager.yml"))
                .contains("SUCCESS");
        assertThat(shell(Programs.require("promtool") + " check config prometheus.yml"))
                .containsPattern("[1-9]\\d* rules found");
    }

    private static void acknowledgeInTheBrowser(URI page, String token) throws IOException {
        try (Browser browser = Browser.start()) {
            browser.expectError("403");
            browser.open(page);
            browser.click("[name=acknowledge]");
            browser.type("#author", "Ann");
            browser.type("#expiry", "4 h");
            browser.type("#token", token.substring(0, 3));
            browser.click("dialog [type=submit]");
            browser.awaitText("dialog [role=alert]", "The write token is not valid");
            browser.type("#token", token.substring(3));
            browser.click("dialog [type=submit]");
            browser.awaitText("main", "Acknowledged by Ann", ", or until the incident gets worse");
            browser.checkLayout("acknowledged-cluster");
            browser.click("nav [href='#/incidents']");
            browser.awaitText(".incidents", "Acknowledged by Ann");
        }
    }

    private static CliHarness.Ended cli(String command) {
        return CliHarness.ofProgram().run(command.split(" ", -1));
    }

    /** The request is the one that the web UI sends. */
    private static int addWindow(HttpProbe proxy, String authorization, String token) {
        return proxy.post(
                        WINDOWS,
                        "{\"clusters\": [\"kv\"], \"for\": \"1h\"}",
                        "Content-Type",
                        "application/json",
                        "Origin",
                        proxy.base().toString(),
                        "Authorization",
                        authorization,
                        "X-Quorumwatch-Token",
                        token)
                .status();
    }

    private ChildProcess startNginx(String site) throws IOException {
        Path file = Files.writeString(directory.resolve("nginx.conf"), """
                # Ignored unless the test runs as root, whose nginx would give the directory to another user.
                user root;
                daemon off;
                master_process off;
                pid nginx.pid;
                events {}
                http {
                    access_log off;
                    client_body_temp_path .;
                    proxy_temp_path .;
                    fastcgi_temp_path .;
                    uwsgi_temp_path .;
                    scgi_temp_path .;
                """ + site + "}");
        return ChildProcess.start(
                "nginx",
                directory,
                Programs.environment(),
                List.of(
                        Programs.require("nginx").toString(),
                        "-e",
                        "stderr",
                        "-p",
                        directory.toString(),
                        "-c",
                        file.toString()));
    }

    @CanIgnoreReturnValue
    private String shell(String script) {
        Map<String, String> environment = new HashMap<>(Programs.environment());
        environment.put("PATH", System.getenv("PATH") + ":" + Programs.scripts());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("QUORUMWATCH_JAR", Programs.jar().toString());
        try (ChildProcess shell = ChildProcess.start("recipe", directory, environment, List.of("sh", "-ec", script))) {
            return String.join("\n", shell.awaitSuccess(Waiting.LIMIT));
        }
    }
}
