package io.quorumwatch.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.cli.replay.Replay;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Journal;
import io.quorumwatch.incident.journal.JournalVerifier;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens the files of the release. {@code ReleasedCursorsTest} covers its log cursors. */
@ExtendWith(VertxExtension.class)
class StoredDataVertxTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"defaults.yaml", "options.yaml"})
    void loadsEveryReleasedConfigurationKey(String name) throws Exception {
        for (String file : List.of("web.yaml", "hook.secret", "acme.token", "push.token")) {
            Files.writeString(directory.resolve(file), "# placeholder");
        }
        Files.copy(Path.of("src/test/resources/tls/authority.pem"), directory.resolve("acme-ca.pem"));

        assertThat(Released.load(Files.copy(Released.file(name), directory.resolve(name)))
                        .clusters())
                .extracting(ClusterConfig::name)
                .containsExactly("acme.mainnet", "kv");
    }

    @ParameterizedTest
    @CsvSource({
        "journal, 2026-12-25T09:24:10Z, committee-20261225T092336.419Z store-20261225T092338.154Z",
        "cb43af44/journal, 2026-12-29T23:15:00Z, lab-20261229T231336.148Z kv-20261229T231406.858Z",
        "e58e805a/journal, 2026-12-30T23:29:00Z, kv-20261230T232718.732Z",
        "5764e7b9/journal, 2026-12-31T19:27:00Z, kv-20261231T192555.341Z",
        "39af69a8/journal, 2027-01-01T12:01:30Z, kv-20270101T120042.606Z",
        "343d1c9e/journal, 2027-01-02T07:19:00Z, kv-20270102T071644.745Z",
        "13a7a97d/journal, 2027-01-03T08:58:00Z, kv-20270103T085603.689Z",
        "2df84bb3/journal, 2027-01-04T03:59:00Z, kv-20270104T035748.028Z",
        "a258d5fa/journal, 2027-01-04T19:02:00Z, kv-20270104T190022.016Z",
        "8400ddb1/journal, 2027-01-05T13:10:00Z, kv-20270105T130840.987Z",
        "032a11ca/journal, 2027-01-08T15:25:00Z, kv-20270108T152317.608Z",
        "c18abb5f/journal, 2027-01-09T22:37:00Z, kv-20270109T223536.464Z"
    })
    void restoresAndExtendsTheJournal(String fixture, Instant now, String incidents, Vertx vertx) throws Exception {
        Files.copy(Released.file(fixture + "/journal-00000001.jsonl"), directory.resolve("journal-00000001.jsonl"));
        long records = JournalVerifier.verify(directory).records();
        Failures failures = new Failures(new CopyOnWriteArrayList<>());
        Journal journal = new Journal(StateDirectories.of(directory), "released", failures, new FixedClock(now, 0));

        String deployment = Waiting.await(vertx.deployVerticle(journal));
        List<ClusterMemory> restored = List.copyOf(journal.remembered().clusters());
        Waiting.await(vertx.undeploy(deployment));

        assertThat(restored)
                .extracting(ClusterMemory::open)
                .extracting(Incident::id)
                .containsExactlyInAnyOrder(incidents.split(" ", -1));
        assertThat(restored)
                .flatExtracting(ClusterMemory::standing)
                .extracting(Verdict::condition)
                .contains("member-down", "quorum-lost")
                .containsAnyOf("leader-absent", "cluster-not-ready");
        assertThat(failures.reasons()).isEmpty();
        JournalVerifier.Result extended = JournalVerifier.verify(directory);
        assertThat(extended.damage()).isNull();
        assertThat(extended.records()).isGreaterThan(records);
    }

    @Test
    void replaysEveryRecordedScrape() throws Exception {
        List<MemberReading> readings = new ArrayList<>();
        for (String cluster : List.of("store", "committee")) {
            Path recording = Released.file("recording/" + cluster);
            Replay replay = new Replay(
                    Released.load(recording.resolve("quorumwatch.yaml")).clusters(), Profiles.load(), Replay.Sight.ALL);
            replay.showReadings(readings::add);
            replay.play(recording, change -> {});
        }

        assertThat(readings)
                .hasSize(14)
                .filteredOn(reading -> reading.failure() != null)
                .hasSize(5)
                .extracting(MemberReading::member)
                .containsOnly("etcd-2");
    }

    private record FixedClock(Instant wall, long nanos) implements AgentClock {}

    private record Failures(List<String> reasons) implements Journal.Listener {

        @Override
        public void written() {}

        @Override
        public void failed(String reason) {
            reasons.add(reason);
        }
    }
}
