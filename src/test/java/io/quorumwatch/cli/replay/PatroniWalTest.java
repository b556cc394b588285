package io.quorumwatch.cli.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.state.DiscardedWal;
import io.quorumwatch.state.OutdatedNodes;
import io.quorumwatch.state.PublishedPositions;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the WAL positions of Patroni show, on made-up responses of the nodes a, b and c. At first a is the primary. */
@Tag("simulation")
class PatroniWalTest {

    private static final class Node {
        long position = 1000;
        int timeline = 1;
        boolean primary;
        boolean lock;
        boolean runs = true;
        boolean advances = true;
        boolean reportsStreaming = true;
        String identifier = "1";
        String tags = "";
    }

    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Node a = node("a");
    private final Node b = node("b");
    private final Node c = node("c");
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final VirtualWatch watch = new VirtualWatch(
            VirtualWatch.config(
                    VirtualWatch.PROFILES,
                    "clusters: [{name: db, profile: patroni, members: [{name: a, metrics: 'a:1'}, {name: b, metrics: 'b:1'}, {name: c, metrics: 'c:1'}]}]"),
            now,
            any -> FamilyFilter.NONE);
    private final Map<String, JsonResponse> shared = new HashMap<>(Map.of("config", json(200, "{}")));
    private List<String> syncStates = List.of("async", "async");

    PatroniWalTest() {
        a.primary = true;
        a.lock = true;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            sync   | async     | 'synchronous_mode': true                                                       | true
            sync   | potential |                                                                                | true
            async  | sync      | 'synchronous_mode': true                                                       | false
            quorum | quorum    | 'synchronous_mode': 'quorum'                                                   | false
            quorum | quorum    | 'synchronous_mode': 'quorum', 'synchronous_node_count': 2                      | true
            quorum | quorum    | 'postgresql': {'parameters': {'synchronous_standby_names': 'ANY 1 (b, c)'}}    | false
            quorum | quorum    | 'postgresql': {'parameters': {'synchronous_standby_names': 'ANY 2 (b, c)'}}    | true
            sync   | async     | 'postgresql': {'parameters': {'synchronous_commit': 'local'}}                  | false
            sync   | async     | 'postgresql': {'parameters': {'synchronous_commit': false}}                    | false
            sync   | async     | 'synchronous_mode': true, 'loop_wait': 30                                      | false
            """)
    void aStalledStandbyIsAnOutageOnlyIfCommitsNeedIt(String ofB, String ofC, String config, boolean outage) {
        syncStates = List.of(ofB, ofC);
        shared.put("config", json(200, "{" + (config == null ? "" : config) + "}"));
        run(10);
        b.advances = false;
        run(9);
        assertThat(fails()).as("within loop_wait").isFalse();

        run(6);
        assertThat(fails()).isEqualTo(outage);

        b.advances = true;
        b.position = a.position;
        run(3);
        assertThat(fails()).isFalse();
    }

    @Test
    void anIdleStandbyAndOneThatRestartsAreNoOutage() {
        syncStates = List.of("sync", "async");
        nodes.values().forEach(node -> node.advances = false);
        run(30);
        assertThat(fails()).isFalse();

        a.advances = true;
        b.runs = false;
        run(20);
        b.runs = true;
        run(5);
        assertThat(watch.clusterState().timeline().downtimes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"300, 300", "0, 0", "-120, 0"})
    void theFormerPrimaryIsComparedWithTheForkOfItsOwnTimeline(long beyondFork, long lost) {
        run(10);
        long fork = a.position - beyondFork;
        a.runs = false;
        b.primary = true;
        b.lock = true;
        b.timeline = 3;
        c.timeline = 3;
        run(10);
        shared.put("history", json(200, "[[1, %d, 'none'], [2, %d, 'none']]".formatted(fork, fork + 5000)));
        run(2);

        DiscardedWal wal = DiscardedWal.of(watch.clusterState(), "a");
        assertThat(wal == null ? 0 : wal.bytes()).isEqualTo(lost);
        assertThat(watch.firing().toString().contains("wal-left-behind")).isEqualTo(lost > 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theWarningEndsOnceTheFormerPrimaryHasRejoined(boolean reportsStreaming) {
        run(10);
        a.runs = false;
        b.primary = true;
        b.lock = true;
        b.timeline = 2;
        c.timeline = 2;
        shared.put("history", json(200, "[[1, %d, 'none']]".formatted(a.position - 300)));
        run(10);
        assertThat(watch.firing().toString()).contains("wal-left-behind");

        a.runs = true;
        a.primary = false;
        a.lock = false;
        a.timeline = 2;
        a.reportsStreaming = reportsStreaming;
        run(180);

        assertThat(watch.firing().toString()).doesNotContain("wal-left-behind");
    }

    @Test
    void anOldNodeListIsNoEvidenceAgainstTheDcs() {
        run(10);
        long published = b.position;
        list(published);
        run(55);
        assertThat(trailing()).isEmpty();

        list(published);
        run(1);
        assertThat(trailing()).containsExactly("b");

        list(b.position - 1500);
        run(1);
        assertThat(trailing()).as("15 s behind").isEmpty();
    }

    @Test
    void aNodeThatStoppedEarlierWaitsUntilABetterOneRuns() {
        run(10);
        stopInTurn(c);
        assertThat(outdated().names()).containsExactly("c");
        assertThat(outdated().current()).containsExactly("a", "b");

        b.runs = true;
        b.advances = false;
        run(2);
        assertThat(outdated().names()).isEmpty();
    }

    @Test
    void aNodeThatCannotBePromotedMayStart() {
        c.tags = "'nofailover': true";
        run(10);
        stopInTurn(c);

        assertThat(outdated().names()).isEmpty();
    }

    @Test
    void aLockWithoutAPromotionBeginsNoTimeline() {
        run(10);
        a.runs = false;
        b.lock = true;
        b.advances = false;
        c.advances = false;
        run(20);
        b.runs = false;
        c.runs = false;
        run(20);

        assertThat(outdated().current()).containsExactly("a", "b", "c");
        assertThat(outdated().lastPrimary()).isEqualTo("a");
    }

    @ParameterizedTest
    @CsvSource({
        "15, 2, true, 'Unless you rebuilt it on purpose, keep clients away from c'",
        "0, 2, true, The agent cannot tell",
        "15, 1, true, The agent cannot tell",
        "15, 1, false, lacks the leader lock"
    })
    void aSplitNamesASideOnlyOnEvidence(int watchedSeconds, String identifier, boolean lock, String step) {
        run(watchedSeconds);
        c.primary = true;
        c.lock = lock;
        c.identifier = identifier;
        run(20);

        assertThat(watch.incidents()
                        .get(watch.incidents().size() - 1)
                        .situations()
                        .get(0)
                        .firstStep()
                        .text())
                .contains(step);
    }

    private void stopInTurn(Node first) {
        first.runs = false;
        run(20);
        nodes.values().forEach(node -> node.runs = false);
        run(20);
    }

    private OutdatedNodes outdated() {
        return new OutdatedNodes(watch.clusterState(), now);
    }

    private boolean fails() {
        return watch.clusterState().service(now).fails();
    }

    private List<String> trailing() {
        return PublishedPositions.trailing(watch.clusterState(), now);
    }

    private void list(long positionOfB) {
        String members = "{'members': [{'name': 'b', 'lsn': '0/%X'}]}".formatted(positionOfB);
        shared.put("cluster", json(200, members).withSentAt(now));
    }

    private Node node(String name) {
        return nodes.computeIfAbsent(name, any -> new Node());
    }

    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            nodes.forEach(this::scrape);
        }
    }

    private void scrape(String name, Node node) {
        if (!node.runs) {
            watch.look(RecordedLooks.of(1, now, now, name, ScrapeFailure.REFUSED, 0, "", false, null, Map.of()));
            return;
        }
        node.position += node.advances ? 100 : 0;
        Map<String, JsonResponse> responses = new HashMap<>(shared);
        String status = status(name, node);
        responses.put(
                "status",
                json(
                        200,
                        node.reportsStreaming
                                ? status
                                : status.replaceAll("'(replication_state|patroni)':[^,]*,", "")));
        responses.put("lock", json(node.lock ? 200 : 503, "{}"));
        responses.put("liveness", json(200, "{}"));
        watch.look(RecordedLooks.of(1, now, now, name, null, 200, "", false, null, responses));
    }

    private String status(String name, Node node) {
        String standbys = IntStream.range(0, 2)
                .mapToObj(i ->
                        "{'application_name': '%s', 'sync_state': '%s'}".formatted("bc".charAt(i), syncStates.get(i)))
                .collect(Collectors.joining(", "));
        boolean streams = nodes.values().stream().anyMatch(other -> other.runs && other.primary);
        String role = node.primary
                ? "'role': 'primary', 'xlog': {'location': %d}, 'replication': [%s]".formatted(node.position, standbys)
                : "'role': 'replica', %s, 'xlog': {'received_location': %2$d, 'replayed_location': %2$d}"
                        .formatted(
                                streams ? "'replication_state': 'streaming'" : "'cluster_unlocked': true",
                                node.position);
        return "{'state': 'running', 'timeline': %d, 'dcs_last_seen': %d, 'database_system_identifier': '%s', 'patroni': {'name': '%s'}, 'tags': {%s}, %s}"
                .formatted(node.timeline, now.getEpochSecond(), node.identifier, name, node.tags, role);
    }

    private static JsonResponse json(int status, String text) {
        return JsonResponse.of(status, ByteBuffer.wrap(text.replace('\'', '"').getBytes(UTF_8)));
    }
}
