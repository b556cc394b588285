package io.quorumwatch.integration.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.testing.ManualBlocks;
import io.quorumwatch.testing.etcd.ControlPlane;
import io.quorumwatch.testing.etcd.ControlPlane.Layout;
import io.quorumwatch.testing.process.AgentView;
import io.quorumwatch.testing.process.HttpProbe.Answer;
import io.quorumwatch.testing.process.RunningAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Follows the manual on real etcd with the flags of each Kubernetes distribution. The distributions themselves do not run. */
@Execution(ExecutionMode.CONCURRENT)
class EtcdDistributionsIT {

    private static final String PAGE = "etcd-distributions";
    private static final String K3S_FILES = "/var/lib/rancher/k3s/server/tls/etcd";
    private static final String AGENT = "http: {listen: '127.0.0.1:0'}\nagent: {journal-directory: none}\n";

    @TempDir
    private Path directory;

    @Test
    void kubeadm() throws IOException {
        try (ControlPlane plane = ControlPlane.start(Layout.KUBEADM, 3)) {
            String config = clusters(initAsInManual(plane));
            assertThat(config)
                    .contains("https://" + plane.host(3) + ":2379/metrics")
                    .doesNotContain("grpc-port");
            assertWatches(plane, config, "control-plane");
        }
    }

    /** The rest of that recipe needs systemd. */
    @Test
    void theRecipeForARootOnlyKeyLoadsEveryFileOfItsConfiguration() throws IOException {
        String manual = Files.readString(Path.of("src/docs/reference/packages.md"));
        String recipe = manual.substring(manual.indexOf("pki=/etc/kubernetes/pki/etcd"));
        try (ControlPlane plane = ControlPlane.start(Layout.KUBEADM, 3)) {
            copyCertificates(plane, "ca.crt", "healthcheck-client");

            String config = clusters(run(plane, recipe.substring(recipe.indexOf("init "), recipe.indexOf(" |"))));

            assertThat(config).contains("https://" + plane.host(3) + ":2379/metrics");
            assertThat(config.lines().filter(line -> line.contains("-file: ")))
                    .hasSize(3)
                    .map(line -> line.substring(line.lastIndexOf('/') + 1))
                    .allMatch(name -> recipe.contains("LoadCredential=" + name + ":$pki/" + name + "\n"));
        }
    }

    @Test
    void k3sAndRke2() throws IOException {
        try (ControlPlane plane = ControlPlane.start(Layout.K3S, 3)) {
            String config = clusters(initAsInManual(plane));
            ManualBlocks.assertCurrentCode("systems/" + PAGE + ".md", "k3s-config", "yaml", forManual(plane, config));
            assertThat(clusters(init(plane, "etcd", "http://" + plane.host(2) + ":2381", "--grpc-port=2379")))
                    .contains(config.substring(config.indexOf("    parameters:")));
            String followed = config.substring(config.indexOf("  - name"), config.indexOf("      - name: cp-2"))
                            .replace("name: control-plane", "name: followed")
                    + "    discover: {member-list: {allow: [" + plane.network() + "0/24]}}\n";

            assertWatches(plane, config + "    write-check: true\n" + followed, "control-plane", "followed");

            Ended withStoppedNode = init(plane, "etcd", plane.host(1) + ":2379", plane.host(3) + ":2379");
            assertThat(withStoppedNode.out()).contains("name: cp-1", "name: cp-2", "name: cp-3");
            assertThat(withStoppedNode.err()).contains("cannot reach cp-3", "--etcd-expose-metrics");
        }
    }

    @Test
    void talosIsFoundFromEitherPort() {
        try (ControlPlane plane = ControlPlane.start(Layout.TALOS, 2)) {
            assertThat(clusters(init(plane, "etcd", plane.host(1) + ":2379")))
                    .contains("https://" + plane.host(2) + ":2383/metrics", "grpc-port: 2379")
                    .isEqualTo(clusters(init(plane, "etcd", plane.host(1) + ":2383")));
        }
    }

    @Test
    void anAdvertisedPortThatServesOnlyGrpcIsRecognized() {
        try (ControlPlane plane = ControlPlane.start(Layout.OTHER_HTTP_PORT, 2)) {
            assertThat(clusters(init(plane, "etcd", plane.host(1) + ":2390")))
                    .contains("https://" + plane.host(2) + ":2390/metrics", "grpc-port: 2379");
        }
    }

    @Test
    void openShiftWithAndWithoutItsProxy() throws IOException {
        try (ControlPlane plane = ControlPlane.start(Layout.OPENSHIFT, 3)) {
            plane.startProxies();
            String config = clusters(initAsInManual(plane));
            assertThat(config).contains("https://" + plane.host(3) + ":9978/metrics", "grpc-port: 2379");
            Ended proxies = init(
                    plane,
                    "metrics",
                    "--name=proxied",
                    plane.host(1) + ":9979",
                    plane.host(2) + ":9979",
                    plane.host(3) + ":9979");
            assertThat(proxies.err()).contains("port 9978 instead of 9979");
            String proxied = withoutComments(proxies.out())
                    .replace("clusters:\n", "")
                    .replaceAll("name: [\\d.]+(\\d):9979", "name: cp-$1");

            assertWatches(
                    plane, config + proxied + "    parameters: {committee-size: 3}\n", "control-plane", "proxied");
        }
    }

    @Test
    void aGrpcOnlyPortWithoutMetricsIsExplained() throws IOException {
        try (ControlPlane plane = ControlPlane.start(Layout.K3S_UNEXPOSED, 1)) {
            Ended init = initAsInManual(plane);
            assertThat(init.code()).isOne();
            assertThat(init.out()).isEmpty();
            ManualBlocks.assertCurrentCode(
                    "systems/" + PAGE + ".md", "not-exposed", "text", forManual(plane, init.err()));

            Ended check = checkLive("""
                    clusters:
                      - name: kv
                        profile: etcd
                        tls: {ca-file: server-ca.crt, cert-file: client.crt, key-file: client.key}
                        members: ["%s:2379"]
                    """.formatted(plane.host(1)));
            assertThat(check.code()).isOne();
            assertThat(check.out() + check.err()).contains("serves only gRPC", "grpc-port: 2379");
        }
    }

    @Test
    void loginWriteCheckAndAlarmsWorkOverGrpc() throws IOException {
        try (ControlPlane plane = ControlPlane.start(Layout.OPENSHIFT, 1)) {
            plane.etcdctl("etcdctl user add root:secret; etcdctl user grant-role root root; etcdctl auth enable");
            String password = "--password-file=" + Files.writeString(directory.resolve("password"), "secret");
            assertThat(init(plane, "etcd", plane.host(1) + ":2379", "--username=root", password)
                            .err())
                    .contains("--grpc-port 2379");
            String config = clusters(init(
                            plane, "etcd", plane.host(1) + ":9978", "--grpc-port=2379", "--username=root", password))
                    + "    write-check: true\n";

            Ended passed = checkLive(config);
            assertThat(passed.code()).as("%s", passed).isZero();
            plane.etcdctl("etcdctl --user root:secret get '' --prefix -w json | grep '\"revision\":1,'");

            plane.etcdctl(
                    "head -c 1100000 /dev/zero | etcdctl --user root:secret put key 2>&1 | grep 'space exceeded'");
            Ended failed = checkLive(config);
            assertThat(failed.out() + failed.err()).contains("database space exceeded");
            try (RunningAgent agent = RunningAgent.run(AGENT + config.replace("write-check: true", ""))) {
                agent.eventually("the alarm is an outage", view -> {
                    Answer health = view.get("/health/etcd");
                    assertThat(health.status()).isEqualTo(503);
                    assertThat(health.body()).contains("database-full");
                });
            }
        }
    }

    /** Each cluster of the configuration is another view of the same members. */
    private static void assertWatches(ControlPlane plane, String config, String... clusters) {
        plane.moveLeaderToFirstNode();
        try (RunningAgent agent = RunningAgent.run(AGENT + config)) {
            for (String cluster : clusters) {
                agent.eventually(cluster + " is ready and may restart a member", view -> {
                    Answer health = view.get("/health/" + cluster);
                    assertThat(health.status()).as(health.body()).isEqualTo(200);
                    assertThat(advice(view, cluster, "cp-1")).contains("\"safe\":true", "2 of 3 voters");
                });
            }
            plane.kill(3);
            for (String cluster : clusters) {
                agent.consistently(
                        "the restart is refused at once",
                        view -> assertThat(advice(view, cluster, "cp-1")).contains("\"safe\":false"));
            }
            for (String cluster : clusters) {
                agent.eventually(cluster + " names the stopped member", view -> {
                    assertThat(view.get("/api/v1/incidents").json().findParents("causes"))
                            .anySatisfy(incident -> {
                                assertThat(incident.path("watched").asText()).isEqualTo(cluster);
                                assertThat(incident.at("/causes/0/cause").asText())
                                        .isEqualTo("member-stopped");
                                assertThat(incident.at("/causes/0/subjects/0").asText())
                                        .startsWith("cp-3");
                            });
                    assertThat(view.get("/health/" + cluster).status()).isEqualTo(200);
                });
                agent.consistently(
                        "the refusal names the member",
                        view -> assertThat(advice(view, cluster, "cp-1")).contains("\"safe\":false", "cp-3"));
            }
        }
    }

    private static String advice(AgentView view, String cluster, String member) {
        return view.get("/api/v1/clusters/" + cluster + "/safe-to-restart?member=" + member)
                .json()
                .toString();
    }

    private Ended initAsInManual(ControlPlane plane) throws IOException {
        copyCertificates(plane, "server-ca.crt", "client");
        String script = ManualPage.of(PAGE).block("pki=" + K3S_FILES);
        return run(plane, script.substring(script.indexOf("init"), script.indexOf(" >")));
    }

    private void copyCertificates(ControlPlane plane, String authority, String client) throws IOException {
        Path source = plane.certificates("etcd");
        Files.copy(source.resolve("ca.crt"), directory.resolve(authority));
        Files.copy(source.resolve("client.crt"), directory.resolve(client + ".crt"));
        Files.copy(source.resolve("client.key"), directory.resolve(client + ".key"));
    }

    private Ended run(ControlPlane plane, String command) {
        return CliHarness.ofProgram()
                .run(Stream.of(command.split("[\\s\\\\]+", -1))
                        .map(word -> word.replace("10.0.0.", plane.network()).replace("$pki", directory.toString()))
                        .toArray(String[]::new));
    }

    private static Ended init(ControlPlane plane, String authority, String... arguments) {
        Path files = plane.certificates(authority);
        Stream<String> common = Stream.of(
                "init",
                "--trust-member-list",
                "--ca-file=" + files.resolve("ca.crt"),
                "--cert-file=" + files.resolve("client.crt"),
                "--key-file=" + files.resolve("client.key"));
        return CliHarness.ofProgram()
                .run(Stream.concat(common, Stream.of(arguments)).toArray(String[]::new));
    }

    private Ended checkLive(String config) throws IOException {
        String patient = config + "    poll-every: 20s\n    scrape-timeout: 10s\n";
        return CliHarness.ofProgram()
                .run(
                        "check",
                        "--live",
                        Files.writeString(directory.resolve("quorumwatch.yaml"), patient)
                                .toString());
    }

    private static String clusters(Ended init) {
        assertThat(init.err().lines()).allMatch(line -> line.contains("note: replaced by another address"));
        assertThat(init.code()).isZero();
        return withoutComments(init.out());
    }

    private static String withoutComments(String yaml) {
        return yaml.replaceAll("(?m)^(#.*)?\n", "");
    }

    private String forManual(ControlPlane plane, String output) {
        return output.replace(directory.toString(), K3S_FILES).replace(plane.network(), "10.0.0.");
    }
}
