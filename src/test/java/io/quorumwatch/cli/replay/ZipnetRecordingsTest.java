package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The conditions, causes and fixes of recorded zipnet faults. */
@Tag("simulation")
class ZipnetRecordingsTest {

    private static final Path RECORDINGS = Path.of("src/test/resources/recordings/zipnet");

    private static Replayed replay(String name) {
        return Replayed.of(RECORDINGS.resolve(name));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        aggregator-silent | round-stall | aggregate-missing | aggregator | no aggregate | clients are sending;restart aggregator
        clock-ahead-stall | round-stall | clients-absent | '' | min-participants is 2 | Start clients;ZIPNET_MIN_PARTICIPANTS
        participants-zero-prefixed | participants-zero | clients-absent | '' | without participants | Start clients
        stuck2-no-leader | leader-absent | election-unsettled | '' | no server | election timeout;bootstrap delay;clocks;network
        stuck3-registered-not-mirrored | round-stall | client-bundles-not-replicated | '' | registering client | do not reach;ZIPNET_BOOTSTRAP
        stuck4-server-bundle-missing | round-stall | server-bundle-missing | '' | should hold 3 | Restart the server
        split-brain | leader-multiple | split-brain | '' | rival group leader | clocks;network;SIGTERM;not change ZIPNET_COMMITTEE_SECRET
        rival-line-only | rival-leader | split-brain | '' | rival group leader | clocks;network;SIGTERM;not change ZIPNET_COMMITTEE_SECRET
        esc-reverted | escalation | unexpected-commit | server-2 | entry reverted index=77 | Keep the logs;escalate
        esc-reverted-mosaik | escalation | unexpected-commit | server-2 | committed entries reverted | Keep the logs;escalate
        tdx-24h-of-peer | attestation-expiring | attestation-expiring | server-3 | 2026-12-26T06:07:40 | Restart server-3
        tdx-expired | attestation-refused | attestation-expired | server-3 | unauthorized | Restart server-3;attestation service
        """)
    void namesTheCauseAndItsFixThroughout(
            String name, String condition, String cause, String subject, String evidence, String fix) {
        Replayed replay = replay(name);

        assertThat(replay.fired()).contains(condition);
        assertThat(replay.incidentAt(Replayed.END).severity().pages()).isTrue();
        assertThat(replay.incidents()).extracting(Incident::firstCause).allSatisfy(first -> {
            assertThat(first.cause()).isEqualTo(cause);
            assertThat(String.join(",", first.subjects())).isEqualTo(subject);
            assertThat(first.supporting()).anyMatch(fact -> fact.contains(evidence));
            assertThat(first.next()).containsSubsequence(fix.split(";", -1));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"more-clients", "rolling-restart"})
    void staysQuiet(String name) {
        assertThat(replay(name).fired()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"server-2", "aggregator"})
    void aSafeRestartSaysThatRoundsStop(String member) {
        RestartAdvice advice = replay("more-clients").adviceAt(Replayed.END, member);

        assertThat(advice.safe()).isTrue();
        assertThat(advice.message()).contains("Rounds stop while " + member + " is down.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"client-down-hides-cause", "esc-then-stall"})
    void anEarlierClientFaultDoesNotExplainAMissingLeader(String name) {
        assertThat(replay(name).incidentAt(Replayed.END).firstCause().cause()).isEqualTo("election-unsettled");
    }

    @ParameterizedTest
    @ValueSource(strings = {"link-cut-then-leader-kill", "ticket-expiry-then-kill"})
    void neverAdvisesRetiringWhileAMajorityRuns(String name) {
        Replayed replay = replay(name);

        assertThat(replay.fired()).contains("quorum-lost");
        assertThat(replay.incidents())
                .flatExtracting(Incident::causes)
                .noneMatch(cause ->
                        cause.next().contains("retire") || cause.cause().equals("clients-absent"));
    }

    @Test
    void aClockThatRunsAheadDoesNotDelayTheStall() {
        assertThat(replay("clock-ahead-stall").firstFiring("round-stall").at())
                .isBetween("2026-12-25T06:08:33Z", "2026-12-25T06:08:35Z");
    }

    @Test
    void aFifthGroupDoesNotHideAStallFromMetrics() {
        Path directory = RECORDINGS.resolve("five-groups");
        Replayed replay = Replayed.of(directory, new Replay(clusters(directory), Profiles.load(), Replay.Sight.PAGES));

        assertThat(replay.firstFiring("round-stall").at()).isBetween("2026-12-25T06:39:06Z", "2026-12-25T06:39:10Z");
    }

    @Test
    void everyPageOfAUniverseIncidentHasTheSameCause() throws IOException {
        Map<Path, Set<String>> parts = new TreeMap<>();
        List.of("acme.mainnet", "preview.alpha")
                .forEach(name -> parts.put(RECORDINGS.resolve("universe-discovery-" + name), Set.of(name)));
        List<Incident> pages = new ArrayList<>();

        new Replay(
                        parts.keySet().stream()
                                .flatMap(part -> clusters(part).stream())
                                .toList(),
                        Profiles.load(),
                        Replay.Sight.ALL)
                .play(parts, message -> {
                    if (message instanceof Incident incident
                            && incident.severity().pages()) {
                        pages.add(incident);
                    }
                });

        assertThat(pages).extracting(Incident::watched).contains("acme.mainnet", "preview.alpha");
        assertThat(pages)
                .extracting(page -> page.at() + " " + page.firstCause().cause())
                .allMatch(cause -> cause.endsWith("universe-discovery-slow"));
        assertThat(pages.get(pages.size() - 1).firstCause().next())
                .containsSubsequence(
                        "acme.mainnet, preview.alpha", "relays", "DHT", "ZIPNET_BOOTSTRAP", "mDNS", "bootstrap node");
    }

    private static List<ClusterConfig> clusters(Path directory) {
        return TestClusters.loadAll(directory.resolve(RecordingFiles.CONFIG)).clusters();
    }
}
