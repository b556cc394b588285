package io.quorumwatch.cli.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.state.Service;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The basic outage of each system that needs a majority. A member that is cut off responds as if its peers were lost, so each case keeps its
 * recorded responses, and replaces those of the peers with timeouts or refusals. No case has a write check.
 */
@Tag("simulation")
class LostMajorityTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /** In turn, one member is lost this long before the majority. */
    private static final int LEAD_SECONDS = 7;

    /** The slowest system needs two election timeouts to notice, and one more is allowed for an election. */
    private static final int NOTICED_SECONDS = 40;

    /** Between these seconds of the recording, only the survivors have each other. The system {@code raft} is modelled. */
    private record Cut(String system, String recording, Set<String> survivors, int from, int until) {}

    private static final Cut ZOOKEEPER_LEADER = new Cut("zookeeper", "isolate-leader", Set.of("m2"), 10, 55);

    /** A follower that stops closes its link at once. A link that stays up shows that it runs, so refusals begin when the links have closed. */
    private static final Cut ZOOKEEPER_LEADER_WITHOUT_LINKS =
            new Cut("zookeeper", "isolate-leader", Set.of("m2"), 24, 55);

    private static final List<Cut> CUTS = List.of(
            new Cut("etcd", "majority-stop", Set.of("m0"), 21, 68),
            new Cut("etcd", "silent-leader-cut", Set.of("m1"), 25, 65),
            new Cut("consul", "isolate-all", Set.of("m0"), 10, 55),
            new Cut("consul", "isolate-follower", Set.of("m2"), 10, 55),
            new Cut("nomad", "isolate-all", Set.of("m0"), 10, 55),
            new Cut("nomad", "isolate-follower", Set.of("m2"), 10, 55),
            ZOOKEEPER_LEADER,
            new Cut("zookeeper", "isolate-follower", Set.of("m1"), 10, 55),
            new Cut("vault", "isolate-leader", Set.of("m0"), 10, 55),
            new Cut("vault", "isolate-follower", Set.of("m2"), 10, 55),
            new Cut("openbao", "isolate-leader", Set.of("m0"), 10, 55),
            new Cut("openbao", "isolate-follower", Set.of("m2"), 10, 55),
            new Cut("mosaik", "majority-kill-5", Set.of("server-4", "server-5"), 30, 90),
            new Cut("raft", "", Set.of("m0"), 20, 70),
            new Cut("raft", "", Set.of("m1"), 20, 70));

    static Stream<Arguments> cases() {
        return CUTS.stream()
                .flatMap(cut -> Stream.of(ScrapeFailure.TIMEOUT, ScrapeFailure.REFUSED)
                        .flatMap(failure ->
                                Stream.of(-1, 0, 1).map(first -> Arguments.of(cutFor(failure, cut), failure, first))));
    }

    private static Cut cutFor(ScrapeFailure failure, Cut cut) {
        return failure == ScrapeFailure.REFUSED && cut.equals(ZOOKEEPER_LEADER) ? ZOOKEEPER_LEADER_WITHOUT_LINKS : cut;
    }

    /** The last argument is the position of the member that is lost first, or -1 if all are lost at once. */
    @ParameterizedTest
    @MethodSource("cases")
    void healthDoesNotReturnBeforeTheMajority(Cut cut, ScrapeFailure failure, int first) throws IOException {
        boolean modelled = cut.system().equals("raft");
        Path directory =
                Path.of("src/test/resources/recordings", cut.system().replace("openbao", "vault"), cut.recording());
        ClusterConfig config = modelled
                ? TestClusters.of("c", "raft", Map.of(), "m0", "m1", "m2")
                : TestClusters.load(directory.resolve(RecordingFiles.CONFIG)).get(0);
        List<RecordedLook> scrapes = modelled ? raftReplies(cut) : read(directory, cut.until());
        Instant start = scrapes.get(0).askedAt();
        List<String> lost = config.members().stream()
                .map(MemberConfig::name)
                .filter(name -> !cut.survivors().contains(name))
                .toList();
        VirtualWatch watch = new VirtualWatch(config, start, any -> FamilyFilter.NONE);
        List<Service> during = new ArrayList<>();
        for (RecordedLook scrape : scrapes) {
            long second = Duration.between(start, scrape.askedAt()).toSeconds();
            int position = lost.indexOf(scrape.member());
            boolean gone = position >= 0 && second >= cut.from() - (position == first ? LEAD_SECONDS : 0);
            watch.look(gone ? failed(scrape, failure) : withFewestSignals(scrape, cut.system()));
            Service service = watch.clusterState().service(scrape.answeredAt());
            if (second > cut.from()) {
                during.add(service);
            }
            assertThat(service.ready() && second >= cut.from() + NOTICED_SECONDS)
                    .as("ready at second %d", second)
                    .isFalse();
        }

        assertThat(watch.clusterState().timeline().servedUntil()).isNotNull();
        assertThat(during.stream().dropWhile(Service::ready)).isNotEmpty().noneMatch(Service::ready);
    }

    private static List<RecordedLook> read(Path directory, int seconds) throws IOException {
        List<RecordedLook> scrapes = new ArrayList<>();
        try (RecordedPages pages = new RecordedPages(directory)) {
            RecordedLook scrape = pages.next();
            Instant end = scrape.askedAt().plusSeconds(seconds);
            for (; scrape != null && scrape.answeredAt().isBefore(end); scrape = pages.next()) {
                scrapes.add(scrape);
            }
        }
        return scrapes;
    }

    /** m0 leads. A survivor forgets its leader and its peers after the profile's default timeouts. */
    private static List<RecordedLook> raftReplies(Cut cut) {
        List<RecordedLook> scrapes = new ArrayList<>();
        for (int second = 0; second < cut.until(); second++) {
            for (String member : List.of("m0", "m1", "m2")) {
                boolean led = second < cut.from() + 2;
                List<String> peers = Stream.of("m0", "m1", "m2")
                        .filter(peer -> !peer.equals(member))
                        .map(peer -> '"' + peer + '"')
                        .toList();
                String reply =
                        "{\"id\": \"%s\", \"role\": \"%s\", \"leader\": %s, \"term\": 1, \"commit_index\": 9, \"peers\": %s}"
                                .formatted(
                                        member,
                                        led && member.equals("m0") ? "leader" : "follower",
                                        led ? "\"m0\"" : "null",
                                        second < cut.from() + 6 ? peers : List.of());
                Instant at = START.plusSeconds(second);
                Map<String, JsonResponse> responses = Map.of("status", JsonResponse.of(200, UTF_8.encode(reply)));
                scrapes.add(RecordedLooks.of(1, at, at, member, null, 200, "", false, null, responses));
            }
        }
        return scrapes;
    }

    private static RecordedLook failed(RecordedLook scrape, ScrapeFailure failure) {
        return RecordedLooks.of(
                scrape.line(), scrape.askedAt(), scrape.answeredAt(), scrape.member(), failure, 0, "", scrape.extra());
    }

    private static RecordedLook withFewestSignals(RecordedLook scrape, String system) {
        Map<String, JsonResponse> responses = new HashMap<>(scrape.responses());
        JsonResponse health = responses.get("health");
        if (system.equals("openbao") && health != null && health.json() instanceof ObjectNode fields) {
            ObjectNode fewer = fields.deepCopy().remove(List.of("ha_connection_healthy", "removed_from_cluster"));
            responses.put("health", new JsonResponse(fewer.path("standby").asBoolean() ? 429 : 200, fewer, null));
        }
        return new RecordedLook(
                scrape.line(),
                scrape.askedAt(),
                scrape.answeredAt(),
                scrape.member(),
                scrape.failure(),
                scrape.status(),
                scrape.body(),
                scrape.extra(),
                scrape.probe(),
                responses,
                scrape.checks().stream()
                        .filter(check -> check.kind() != ClientCheck.Kind.WRITE)
                        .toList(),
                scrape.cause(),
                scrape.explanation(),
                scrape.date());
    }
}
