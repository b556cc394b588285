package io.quorumwatch.profile.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.source.exposition.Labels;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.testing.CustomProfiles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonSourcesTest {

    private static final String REQUESTS = "pages: {format: none}\nrequests: {r: {path: /r}}\n";

    private static Map<String, JsonResponse> responses(int status, String body) {
        return Map.of("r", JsonResponse.of(status, StandardCharsets.UTF_8.encode(body)));
    }

    private static JsonSources sources(String sections) throws InvalidConfigException {
        return CustomProfiles.with(REQUESTS + sections).profile("custom").json();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            field: /v                            | 12.5                               | 12.5
            field: /v                            | true                               | 1
            field: /v                            | " 42 "                             | 42
            field: /v                            | "0x100000002"                      | 4294967298
            field: /v                            | "1m2.5s"                           | 62.5
            field: /v                            | "250ms"                            | 0.25
            field: /v                            | "2026-01-01 01:00:00.5+01:00"      | 1767225600.5
            field: /v                            | [1, 2]                             | 2
            field: /v/0/a~1b                     | [{"a/b": 3}]                       | 3
            field: /v                            | "never"                            |
            field: /v                            | "5s later"                         |
            field: /v                            | "NaN"                              |
            field: /v                            | null                               |
            field: /v, missing: 0                | null                               | 0
            field: /other, equals: a             | "a"                                |
            field: /v, equals: [a, b]            | "b"                                | 1
            field: /v, equals: Leader            | "leader"                           | 0
            field: /v, equals: false             | false                              | 1
            field: /v, equals: 2                 | 2.0                                | 1
            field: /v, not-equals: ""            | ""                                 | 0
            field: /v, below: 5s                 | "61ms"                             | 1
            field: /v, above: 5s                 | "never"                            |
            field: /v, how: present              | ""                                 | 0
            field: /v, how: present              | 0                                  | 1
            field: /other, how: present          | 0                                  | 0
            equals: [429, 473]                   | 0                                  | 1
            """)
    void selectsAndConvertsAField(String keys, String value, Double expected) throws Exception {
        Page page = sources("signals: {s: [{request: r, " + keys + "}]}")
                .addTo(Page.EMPTY, responses(429, "{\"v\": " + value + "}"));

        assertThat(page.samples())
                .extracting(Sample::value)
                .isEqualTo(expected == null ? List.of() : List.of(expected));
    }

    @Test
    void aFailedRequestHasNoValuesNotEvenMissingOnes() throws Exception {
        JsonSources sources = sources(
                "signals: {a: [{request: r, field: /v, missing: 0}], b: [{request: r, field: /v, how: present}]}");

        assertThat(sources.addTo(Page.EMPTY, Map.of("r", JsonResponse.failed(0, ScrapeFailure.TIMEOUT)))
                        .samples())
                .isEmpty();
        assertThat(sources.addTo(Page.EMPTY, responses(200, "<html>")).samples())
                .isEmpty();
    }

    @Test
    void aTableIsAListAMapOrLabelledMetrics() throws Exception {
        JsonSources sources = sources("""
                peers:
                - {request: r, list: /list, id: /id, voter: {field: /role, equals: voter}, index: /at, address: /host}
                - {request: r, list: /map, healthy: /ok}
                - {label: node, healthy: up}
                """);
        var responses = responses(200, """
                {"list": [{"id": 1, "role": "observer", "at": "7", "host": "a:1"}, {"id": "two\\nlines"}], "map": {"b": {"ok": false}}}""");
        List<Sample> up = List.of(new Sample("up", Labels.of(List.of("node", "c")), 1, Sample.NO_TIMESTAMP));

        assertThat(sources.peers())
                .flatExtracting(table -> table.rows().read(name -> up, responses))
                .containsExactly(
                        new PeerTable.Row("1", 0, Double.NaN, 7, "a:1"),
                        new PeerTable.Row("two?lines", Double.NaN, Double.NaN, Double.NaN, null),
                        new PeerTable.Row("b", 1, 0, Double.NaN, null),
                        new PeerTable.Row("c", 1, 1, Double.NaN, null));
    }

    @Test
    void onlyTheTextThatIsReadIsKeptForARecording() throws Exception {
        JsonSources sources = sources(
                "signals: {leads: [{request: r, field: /state, equals: Leader}]}\npeers: {request: r, list: /peers, id: /id}");
        var kept = sources.withoutUnreadText(responses(200, """
                {"state": "Leader", "n": 1, "config": {"key": "hunter2"}, "peers": [{"id": "a", "token": "hunter2"}, "hunter2"]}"""));

        assertThat(kept.get("r").json()).hasToString("""
                {"state":"Leader","n":1,"config":{"key":""},"peers":[{"id":"a","token":""},""]}""");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            requests: {r: {path: "http://other/r"}}                                         | a URL path
            requests: {r: {path: /r, port: 0}}                                              | a port from 1
            requests: {r: {path: /r, statuses: [200, 307]}}                                 | except a redirect
            requests: {r: {path: /r, body: {a: 1}}}                                         | JSON text
            {pages: {format: none}, requests: {r: {path: /r, every: 1s}}}                   | nothing to scrape
            {requests: {self: {path: /r}}, signals: {s: [{request: slef}]}}                 | unknown request
            {requests: {r: {path: /r}}, signals: {s: [{request: r, field: a.b}]}}           | a JSON Pointer
            {requests: {r: {path: /r}}, signals: {s: [{request: r, equals: 1, above: 2}]}}  | more than one comparison
            peers: {label: node}                                                            | no metric
            topology: star                                                                  | external, leader, mesh
            """)
    void aMistakeGetsAClearError(String profile, String message) {
        assertThatThrownBy(() -> CustomProfiles.with(profile))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message);
    }
}
