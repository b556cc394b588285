package io.quorumwatch.lab.interop;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.testing.process.HttpProbe;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** What the agent reports about one cluster. */
record Reports(HttpProbe agent, String cluster) {

    HttpProbe.Answer health() {
        return agent.get("/health/" + cluster);
    }

    int readiness(String member) {
        return agent.get("/health/" + cluster + "/members/" + member).status();
    }

    List<JsonNode> incidents() {
        return agent.get("/api/v1/incidents")
                .json()
                .path("incidents")
                .valueStream()
                .filter(incident -> incident.path("watched").asText().equals(cluster))
                .toList();
    }

    List<JsonNode> pages() {
        return incidents().stream()
                .filter(incident -> incident.path("severity").asText().matches("page|critical"))
                .toList();
    }

    JsonNode messages() {
        return agent.get("/api/v1/clusters/" + cluster + "/messages").json();
    }

    void awaitHealth(String status) {
        await(
                "health is " + status,
                () -> health().json().path("status").asText().equals(status));
    }

    /** The statuses are in alphabetical order. */
    void awaitMessages(String... statuses) {
        await(
                "the messages are " + List.of(statuses),
                () -> messages().path("messages").findValuesAsText("status").stream()
                        .sorted()
                        .toList()
                        .equals(List.of(statuses)));
    }

    void awaitPage(String condition) {
        await(
                condition + " pages with 503",
                () -> health().status() == 503
                        && pages().stream()
                                .anyMatch(page ->
                                        page.path("conditions").toString().contains(condition)));
    }

    void neverPagesFor(Duration duration) {
        if (Time.await(duration, () -> health().status() != 200 || !pages().isEmpty())) {
            throw new AssertionError("503 or a page: " + health().body() + pages());
        }
    }

    void await(String what, BooleanSupplier condition) {
        if (!Time.await(InteropLab.TIMEOUT, condition)) {
            throw new AssertionError("timed out waiting until " + what + ": " + health().body() + messages());
        }
    }
}
