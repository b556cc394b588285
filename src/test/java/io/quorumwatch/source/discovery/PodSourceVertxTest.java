package io.quorumwatch.source.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.testing.Pods;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test plays the API server, request by request. */
@ExtendWith(VertxExtension.class)
class PodSourceVertxTest {

    private final BlockingQueue<HttpServerRequest> requests = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> changes = new LinkedBlockingQueue<>();

    @BeforeEach
    void start(Vertx vertx, @TempDir Path directory) throws Exception {
        int port = Waiting.await(
                        vertx.createHttpServer().requestHandler(requests::add).listen(0, "127.0.0.1"))
                .actualPort();
        Path kubeconfig = Files.writeString(directory.resolve("config"), """
                {current-context: a, contexts: [{name: a, context: {cluster: a}}], clusters: [{name: a, cluster: {server: "http://127.0.0.1:%d"}}]}
                """.formatted(port));
        KubernetesConfig config =
                new KubernetesConfig("storage", "app in (etcd)", "2379", null, null, null, kubeconfig, null);
        PodTable table = new PodTable(
                config,
                new TargetReader(new MemberTerms(Set.of("voter"), "voter", "/metrics"), MemberConfig.Access.PLAIN));
        Context context = vertx.getOrCreateContext();
        context.runOnContext(now -> new PodSource(
                        vertx,
                        config,
                        table,
                        new SystemClock(),
                        () -> changes.add(table.pod("etcd-0").state() + " "
                                + table.pod("etcd-0").address() + " "
                                + table.found().problems().stream()
                                        .map(DiscoveryProblem::detail)
                                        .toList()))
                .start());
        list("10.0.0.1");
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(Waiting.SECONDS, TimeUnit.SECONDS));
    }

    private void list(String address) throws Exception {
        HttpServerRequest request = next(requests);
        assertThat(request.uri()).isEqualTo("/api/v1/namespaces/storage/pods?labelSelector=app+in+%28etcd%29");
        Waiting.await(request.response()
                .end("{\"metadata\": {\"resourceVersion\": \"5\"}, \"items\": [" + Pods.running("etcd-0", address)
                        + "]}"));
        assertThat(next(changes)).isEqualTo("RUNNING " + address + " []");
    }

    private HttpServerResponse watch(String version) throws InterruptedException {
        HttpServerRequest request = next(requests);
        assertThat(request.getParam("resourceVersion")).isEqualTo(version);
        return request.response().setChunked(true);
    }

    private static String event(String type, Object object) {
        return "{\"type\": \"" + type + "\", \"object\": " + object + "}\n";
    }

    @Test
    void followsEventsAndResumesAfterTheLastOne() throws Exception {
        HttpServerResponse events = watch("5");
        String modified = event("MODIFIED", Pods.running("etcd-0", "10.0.0.2"));
        Waiting.await(events.write(modified.substring(0, 40)));
        Waiting.await(
                events.end(modified.substring(40) + event("BOOKMARK", "{\"metadata\": {\"resourceVersion\": \"9\"}}")));
        assertThat(next(changes)).isEqualTo("RUNNING 10.0.0.2 []");

        Waiting.await(watch("9").write(event("DELETED", Pods.running("etcd-0", "10.0.0.2"))));

        assertThat(next(changes)).isEqualTo("DELETED null [no pod matches the selector]");
    }

    @Test
    void listsAgainAfterAnExpiredVersion() throws Exception {
        Waiting.await(watch("5").end(event("ERROR", "{\"kind\": \"Status\", \"metadata\": {}, \"code\": 410}")));

        list("10.0.0.3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | {"message": "pods is forbidden"} | status 403: pods is forbidden
            502 | <html>                           | status 502: not a Kubernetes object
            """)
    void keepsThePodsAfterAFailureAndRecovers(int status, String body, String problem) throws Exception {
        Waiting.await(watch("5").setStatusCode(status).end(body));

        assertThat(next(changes)).isEqualTo("UNKNOWN 10.0.0.1 [" + problem + "]");
        list("10.0.0.3");
    }

    @Test
    void anEndlessEventEndsTheWatch() throws Exception {
        var unused = watch("5").write("x".repeat(3 << 20));

        assertThat(next(changes)).startsWith("UNKNOWN 10.0.0.1").contains("too long");
    }
}
