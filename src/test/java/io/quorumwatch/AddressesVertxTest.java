package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.testing.MockApi;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One agent sends every kind of HTTP request to one server. */
@ExtendWith(VertxExtension.class)
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class AddressesVertxTest {

    private static final Path TLS = Path.of("src/test/resources/tls").toAbsolutePath();

    private static final String PROFILE = """
            pages: {path: "/metrics?format=text"}
            requests: {status: {path: /status}}
            signals: {value: [{metrics: [value]}], status: [{request: status}]}
            checks: {read: {path: /check}}
            rules: {always: {value: value, above: 0, for: {page: 0s}}}
            """;

    private static final String CONFIGURATION = """
            agent: {journal-directory: none}
            http: {listen: none}
            profile-files: [custom.yaml]
            notify: {webhooks: [{url: "{url}/hook", {tls}}]}
            clusters:
              - {name: fixed, profile: custom, members: [{name: a, metrics: "{url}", logs: {gateway: {url: "{url}", unit: a, {tls}}}}], {tls}}
              - {name: file, profile: custom, discover: {file-sd: [targets.json]}, {tls}}
              - {name: pods, profile: custom, discover: {kubernetes: {namespace: n, selector: app, port: {port}, kubeconfig: kubeconfig}}, {tls}}
            """;

    private static final String KUBECONFIG = """
            current-context: a
            contexts: [{name: a, context: {cluster: a}}]
            clusters: [{name: a, cluster: {server: "{url}", certificate-authority: {ca}}}]
            """;

    private static final String TARGETS = """
            [{"targets": ["{address}"], "labels": {"__param_from": "file"}}]""";

    @ParameterizedTest
    @CsvSource({"https, 127.0.0.1", "https, ::1", "https, localhost", "http, ::1"})
    void everyClientReachesTheServer(String scheme, String host, Vertx vertx, @TempDir Path directory)
            throws Exception {
        boolean tls = scheme.equals("https");
        Path certificate = TLS.resolve("loopback.pem");
        MockApi server = new MockApi(
                vertx,
                host,
                0,
                new HttpServerOptions()
                        .setSsl(tls)
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .setCertPath(certificate.toString())
                                .setKeyPath(TLS.resolve("agent.key").toString())));
        server.put("/metrics", 200, "value 1\n");
        server.put("/status", 200, "{}");
        server.put("/check", 200, "");
        server.put("/api/v1/namespaces/n/pods", 200, """
                {"metadata": {"resourceVersion": "1"}, "items": []}""");
        for (List<String> file : List.of(
                List.of("custom.yaml", PROFILE),
                List.of("quorumwatch.yaml", CONFIGURATION),
                List.of("kubeconfig", KUBECONFIG),
                List.of("targets.json", TARGETS))) {
            Files.writeString(
                    directory.resolve(file.get(0)),
                    file.get(1)
                            .replace("{url}", scheme + "://{address}")
                            .replace("{address}", UrlHost.bracketed(host) + ":{port}")
                            .replace("{port}", "" + server.port())
                            .replace(", {tls}", tls ? ", tls: {ca-file: {ca}}" : "")
                            .replace("{ca}", certificate.toString()));
        }

        var unused = Waiting.await(vertx.deployVerticle(
                new Agent(new AgentOptions().setConfigFile(directory.resolve("quorumwatch.yaml")))));

        Eventually.passes(
                "every client has sent its request",
                Waiting.LIMIT,
                () -> assertThat(String.join("\n", server.requests()))
                        .contains(
                                "GET /metrics?format=text ",
                                "GET /status ",
                                "GET /check ",
                                "GET /metrics?format=text&from=file ",
                                "GET /api/v1/namespaces/n/pods?labelSelector=app&watch=true",
                                "GET /entries",
                                "POST /hook "));
    }
}
