package io.quorumwatch.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.vertx.core.Vertx;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** The lab's Kubernetes, from the inside. One CA signs everything, so one client certificate serves for the API server and the members. */
final class Node {

    static final String STATE = "target/kubernetes/state";
    static final String ADDRESS = "10.244.0.1";
    static final Duration PATIENCE = Duration.ofMinutes(7);

    private static final String API = "https://" + ADDRESS + ":6443";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The status is 0 if there was no response. */
    record Response(int status, JsonNode body) {}

    private final HttpClient client;

    Node() throws Exception {
        // Pods are contacted by their addresses.
        System.setProperty("jdk.internal.httpclient.disableHostnameVerification", "true");
        Vertx vertx = Vertx.vertx();
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(
                new PemKeyCertOptions()
                        .setCertPath(STATE + "/pki/node.crt")
                        .setKeyPath(STATE + "/pki/node.key")
                        .getKeyManagerFactory(vertx)
                        .getKeyManagers(),
                new PemTrustOptions()
                        .addCertPath(STATE + "/pki/ca.crt")
                        .getTrustManagerFactory(vertx)
                        .getTrustManagers(),
                null);
        vertx.close().await();
        client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .build();
    }

    CompletableFuture<Response> send(String method, String url, String body, Duration timeout) {
        return send(method, url, body, timeout, "Content-Type", "application/json");
    }

    CompletableFuture<Response> send(
            String method, String url, String body, Duration timeout, String header, String value) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .timeout(timeout)
                .header(header, value)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .handle((response, failure) -> failure == null
                        ? new Response(response.statusCode(), parse(response.body()))
                        : new Response(0, JSON.missingNode()));
    }

    /** Requests a large response and discards it. */
    CompletableFuture<?> download(String url, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .timeout(Duration.ofSeconds(20))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.discarding()).exceptionally(failure -> null);
    }

    static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException text) {
            return JSON.getNodeFactory().textNode(json);
        }
    }

    CompletableFuture<Response> api(String method, String path, String body) {
        return send(method, API + path, body, Duration.ofSeconds(60));
    }

    JsonNode get(String path) {
        return api("GET", path, "").join().body();
    }

    Map<String, JsonNode> pods(String namespace) {
        return get("/api/v1/namespaces/" + namespace + "/pods")
                .path("items")
                .valueStream()
                .collect(Collectors.toMap(pod -> pod.at("/metadata/name").asText(), pod -> pod));
    }

    /** The UIDs of the pods that are not terminating, by name. */
    Map<String, String> livePods(String namespace) {
        return pods(namespace).entrySet().stream()
                .filter(pod -> !pod.getValue().path("metadata").has("deletionTimestamp"))
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        pod -> pod.getValue().at("/metadata/uid").asText()));
    }

    String address(String namespace, String pod) {
        return get("/api/v1/namespaces/" + namespace + "/pods/" + pod)
                .at("/status/podIP")
                .asText();
    }

    CompletableFuture<Response> evict(String namespace, String pod) {
        String eviction =
                "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"" + pod + "\"}}";
        return api("POST", "/api/v1/namespaces/" + namespace + "/pods/" + pod + "/eviction", eviction);
    }

    Response delete(String namespace, String pod) {
        return api("DELETE", "/api/v1/namespaces/" + namespace + "/pods/" + pod, "")
                .join();
    }

    boolean isRolledOut(String namespace, String name) {
        JsonNode set = get("/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + name);
        int replicas = set.at("/spec/replicas").asInt();
        return set.at("/metadata/generation").asInt()
                        == set.at("/status/observedGeneration").asInt(-1)
                && Stream.of("replicas", "updatedReplicas", "readyReplicas")
                        .allMatch(count -> set.path("status").path(count).asInt() == replicas)
                && livePods(namespace).keySet().stream()
                                .filter(pod -> pod.startsWith(name + "-"))
                                .count()
                        == replicas;
    }

    /** Makes the controller retry at once, as the manual advises after a long refusal. */
    void nudge(String namespace, String name) {
        send(
                        "PATCH",
                        API + "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + name,
                        "{\"metadata\": {\"annotations\": {\"retry\": \"" + Time.now() + "\"}}}",
                        Duration.ofSeconds(60),
                        "Content-Type",
                        "application/merge-patch+json")
                .join();
    }

    /** Drops the traffic between an etcd pod and its peers. Clients and the agent still reach it. */
    Undo cutOff(String address) {
        return block(address, 2380);
    }

    /** Drops what this pod sends or receives on a port, whichever end listens. */
    Undo block(String address, int port) {
        String rules = "for chain in INPUT FORWARD; do for end in -s -d; do for port in --sport --dport; do"
                + " iptables --wait %s $chain $end %s -p tcp $port %d -j DROP; done; done; done";
        Commands.run(rules, "-I", address, port);
        return () -> Commands.run(rules, "-D", address, port);
    }
}
