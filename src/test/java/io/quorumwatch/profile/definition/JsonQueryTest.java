package io.quorumwatch.profile.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.InvalidConfigException;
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

class JsonQueryTest {

    private static final Map<String, JsonResponse> RESPONSES = Map.of(
            "self", response("""
                    {"name": "n2", "password": "hunter2"}"""),
            "group", response("""
                    {"leader": "n2", "version": "3.0.2", "config": {"token": "hunter2"}, "peers": [
                      {"name": "n1", "state": "sync", "idle": 2000000000, "dsn": "hunter2", "tags": {"nofailover": true}},
                      {"name": "n2", "state": "async", "idle": 9000000000, "dsn": "hunter2"}]}"""),
            "down", JsonResponse.failed(0, ScrapeFailure.TIMEOUT));

    private static JsonResponse response(String body) {
        return JsonResponse.of(200, StandardCharsets.UTF_8.encode(body));
    }

    private static JsonSources sources(String sections) throws InvalidConfigException {
        return CustomProfiles.with("requests: {self: {path: /s}, group: {path: /g}, down: {path: /d}}\n" + sections)
                .profile("custom")
                .json();
    }

    private static JsonSources signal(String query, String keys) throws InvalidConfigException {
        return sources("signals: {s: [{request: group, query: '%s'%s}]}"
                .formatted(query.replace("'", "''"), keys == null ? "" : ", " + keys));
    }

    private static List<Double> values(JsonSources sources, Map<String, JsonResponse> responses) {
        return sources.addTo(Page.EMPTY, responses).samples().stream()
                .map(Sample::value)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '~', textBlock = """
            peers[?state == 'sync']                          ;                        ; 1
            peers[?contains(['sync', 'async'], state)]       ;                        ; 2
            peers[?!(tags.nofailover)]                       ;                        ; 1
            peers[?idle > `3000000000`]                      ;                        ; 1
            peers[?name == "$self".name] | [0].state         ; equals: async          ; 1
            leader == "$self".name                           ;                        ; 1
            leader == peers[0].name                          ;                        ; 0
            max(peers[].idle)                                ; scale: 0.000000001     ; 9
            peers[0].idle                                    ; scale: 1e-9, below: 5s ; 1
            starts_with(version, '3.0.')                     ;                        ; 1
            sort_by(peers, &state)[0].idle                   ; scale: 1e-9            ; 9
            max(peers[].name) == 'n2'                        ;                        ; 1
            peers[].name == ['n1', 'n2']                     ;                        ; 1
            {a: leader} == {a: peers[0].name}                ;                        ; 0
            contains(peers[].state, 'sync')                  ;                        ; 1
            contains(to_string(peers[].state), 'async')      ;                        ; 1
            length(reverse(version))                         ;                        ; 5
            leader && leader == "$self".name                 ;                        ; 1
            absent && absent == "$self".absent               ;                        ;
            values(config)                                   ;                        ; 1
            absent[?state == 'sync']                         ;                        ;
            absent[?state == 'sync']                         ; missing: 0             ; 0
            length(absent)                                   ; missing: 0             ;
            leader == "$down".name                           ; missing: 0             ;
            """)
    void aQueryGivesTheSameValueLiveAndFromARecordingWithoutSecrets(String query, String keys, Double expected)
            throws Exception {
        JsonSources sources = signal(query, keys);
        Map<String, JsonResponse> recorded = sources.withoutUnreadText(RESPONSES);

        assertThat(values(sources, RESPONSES))
                .isEqualTo(expected == null ? List.of() : List.of(expected))
                .isEqualTo(values(sources, recorded));
        assertThat(recorded.toString()).doesNotContain("hunter2");
    }

    @Test
    void aPeersTableTakesQueriesForItsListAndColumns() throws Exception {
        JsonSources sources = sources("""
                peers:
                  request: group
                  list: {query: 'peers[?name != "$self".name]'}
                  id: {query: name}
                  voter: {query: "state == 'sync'"}
                  healthy: {field: /idle, scale: 1e-9, below: 5s}
                  address: {query: "join(':', [name, '80'])"}
                """);
        Map<String, JsonResponse> recorded = sources.withoutUnreadText(RESPONSES);
        PeerTable.Rows rows = sources.peers().get(0).rows();

        assertThat(rows.read(name -> List.of(), RESPONSES))
                .containsExactly(new PeerTable.Row("n1", 1, 1, Double.NaN, "n1:80"))
                .isEqualTo(rows.read(name -> List.of(), recorded));
        assertThat(recorded.toString()).doesNotContain("hunter2");
    }

    @Test
    void aQueryWhoseWorkOrOutputExplodesHasNoValueAndSaysWhy() throws Exception {
        for (String query : List.of("@" + "|[@,@]".repeat(60) + "|to_string(@)", "[@]" + "|[@,@][]".repeat(60))) {
            JsonSources sources = signal(query, "missing: 0");

            assertThat(values(sources, RESPONSES)).isEmpty();
            assertThat(sources.sources().values().iterator().next().problem(RESPONSES))
                    .contains("steps");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '~', textBlock = """
            peers[?          ;           ; invalid query
            /leader          ;           ; invalid query
            count(peers)     ;           ; count
            "$slef".name     ;           ; unknown request
            leader           ; field: /a ; both field and query
            """)
    void aMistakeGetsAClearError(String query, String keys, String message) {
        assertThatThrownBy(() -> signal(query, keys))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message);
    }
}
