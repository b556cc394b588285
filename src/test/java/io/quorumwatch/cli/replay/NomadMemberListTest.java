package io.quorumwatch.cli.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.recovery.LastKnownMembers;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.testing.CustomProfiles;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Made-up responses of the Nomad servers a, b and c, of which a leads. */
class NomadMemberListTest {

    private static final String A = row("a", "id-a", "10.0.0.1", "alive");
    private static final String B = row("b", "id-b", "10.0.0.2", "alive");
    private static final String C = row("c", "id-c", "10.0.0.3", "alive");

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final VirtualWatch watch = new VirtualWatch(
            CustomProfiles.cluster(
                    "extends: nomad",
                    "members: [{name: a, metrics: 'http://a:1'}, {name: b, metrics: 'http://b:1'}, {name: c, metrics: 'http://c:1'}]"),
            now,
            any -> FamilyFilter.NONE);

    @ParameterizedTest
    @CsvSource({"'', id-d", "'', ''", "c, former-c"})
    void aDeadVoterCountsWithoutANameOfItsOwn(String name, String id) {
        scrape(list(A, B, C));
        assertThat(advice("b").safe()).isTrue();

        scrape(list(row(name, id, "10.0.0.4", "left"), A, B, C));

        assertThat(advice("b").voters()).isEqualTo(4);
        assertThat(advice("b").safe()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"id-c", ""})
    void aWatchedVoterKeepsItsVoteWhenItsNameIsForgotten(String id) {
        scrape(list(A, B, C));
        scrape(list(A, B, row("", id, "10.0.0.3", "left")));

        assertThat(watch.clusterState().membership().voters()).containsExactlyInAnyOrder("a", "b", "c");
        assertThat(watch.clusterState().membership().votes()).isEqualTo(3);
    }

    @Test
    void theListIsAsOldAsItsLastResponse() {
        scrape(list(A, B, C));
        Instant readAt = now.plusSeconds(1);
        scrape(list(A, B, C));
        scrape(JsonResponse.failed(403, ScrapeFailure.UNAUTHORIZED));

        assertThat(LastKnownMembers.next(null, watch.clusterState(), now).ledAt())
                .isEqualTo(readAt);
    }

    @Test
    void aVoterOnLoopbackIsRefusedUntilItsAddressIsCorrected() {
        scrape(list(row("a", "id-a", "127.0.0.1", "alive"), B, C));
        assertThat(advice("a").safe()).isFalse();
        assertThat(advice("a").message()).contains("127.0.0.1:4647", "remove-peer", "needs no approval");
        assertThat(advice("b").safe()).isTrue();

        scrape(list(A, B, C));
        assertThat(advice("a").safe()).isTrue();
    }

    private RestartAdvice advice(String member) {
        return RestartAdvice.of(watch.snapshot(), member, now);
    }

    /** Every scrape carries the same response, as between two background requests. */
    private void scrape(JsonResponse autopilot) {
        for (int second = 0; second < 10; second++) {
            now = now.plusSeconds(1);
            for (String server : List.of("a", "b", "c")) {
                JsonResponse self = json("""
                        {"member": {"Name": "%1$s", "Tags": {"id": "id-%1$s"}},
                         "stats": {"nomad": {"leader_addr": "10.0.0.1:4647"},
                                   "raft": {"state": "%2$s", "term": 2, "commit_index": 9, "applied_index": 9, "last_log_index": 9}}}
                        """.formatted(server, server.equals("a") ? "Leader" : "Follower"));
                watch.look(RecordedLooks.of(
                        1, now, now, server, null, 200, "", false, null, Map.of("self", self, "autopilot", autopilot)));
            }
        }
    }

    private static String row(String name, String id, String host, String status) {
        return """
                {"Name": "%s", "ID": "%s", "Address": "%s:4647", "SerfStatus": "%s", "Voter": true}""".formatted(name, id, host, status);
    }

    private static JsonResponse list(String... rows) {
        return json("{\"Servers\": [" + String.join(", ", rows) + "]}");
    }

    private static JsonResponse json(String text) {
        return JsonResponse.of(200, ByteBuffer.wrap(text.getBytes(UTF_8)));
    }
}
