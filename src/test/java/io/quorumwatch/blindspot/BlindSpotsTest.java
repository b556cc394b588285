package io.quorumwatch.blindspot;

import static io.quorumwatch.blindspot.BlindSpots.ofVerdicts;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.Saying;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlindSpotsTest {

    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");

    private static final WatchPlan PLAN =
            Profiles.load().profile("zipnet").plan(TestClusters.of("acme", "zipnet", Map.of(), "m1", "m2"));

    private static Verdict say(Saying saying) {
        return saying.verdict(NOW, NOW);
    }

    private static Verdict blind(String condition) {
        return say(Saying.unknown(UnknownReason.NO_SIGNAL.word()).about(condition));
    }

    private static Signals page(Signal... told) {
        Signals.Builder page = new Signals.Builder();
        for (Signal signal : told) {
            page.set(signal, 1);
        }
        return page.build();
    }

    @Test
    void aConditionWithoutItsSignalIsABlindSpotThatNamesTheRemedy() {
        assertThat(ofVerdicts(PLAN, List.of(blind("clients-missing")), Map.of("m1", page(Signal.LEADS))))
                .singleElement()
                .isEqualTo(
                        new BlindSpot(
                                "acme",
                                null,
                                List.of("clients-missing"),
                                "no signal clients-registered",
                                "Export zipnet_client_registry_size. Run `quorumwatch inspect URL --profile zipnet` to see what is missing."));
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 0"})
    void onlyAVaultThatUsesRaftIsAskedForItsMetrics(int electedExternally, int expected) {
        WatchPlan vault = Profiles.load().profile("vault").plan(TestClusters.of("acme", "vault", Map.of(), "m1"));
        Signals.Builder signals = new Signals.Builder();
        signals.set(Topology.ELECTED_EXTERNALLY, electedExternally);

        assertThat(ofVerdicts(vault, List.of(blind("apply-backlog")), Map.of("m1", signals.build())))
                .hasSize(expected);
    }

    @Test
    void onlyTheSignalsThatAreMissingAreCalledMissing() {
        BlindSpot spot = ofVerdicts(PLAN, List.of(blind("history-rewritten")), Map.of("m1", page(Signal.COMMIT_INDEX)))
                .get(0);
        assertThat(spot.reason()).isEqualTo("no signal leads");
        assertThat(spot.remedy())
                .startsWith("Export mosaik_groups_leader_is_local.")
                .contains("quorumwatch inspect");
    }

    @Test
    void aLogWhoseWorkNobodyTellsOfIsABlindSpot() {
        BlindSpot spot = ofVerdicts(PLAN, List.of(blind("commit-frozen")), Map.of("m1", page(Signal.COMMIT_INDEX)))
                .get(0);
        assertThat(spot.reason()).isEqualTo("no signal proposals-pending");
    }

    @Test
    void whatOneMemberDoesNotTellIsItsOwnBlindSpot() {
        Verdict blind = say(Saying.unknown(UnknownReason.NO_SIGNAL.word())
                .about("resources-outside-baseline")
                .on("m2"));
        BlindSpot spot = ofVerdicts(
                        PLAN,
                        List.of(blind),
                        Map.of(
                                "m1", page(Signal.CPU_SECONDS, Signal.RESIDENT_BYTES),
                                "m2", page(Signal.CPU_SECONDS)))
                .get(0);
        assertThat(spot.member()).isEqualTo("m2");
        assertThat(spot.reason()).isEqualTo("no signal resident-bytes");
    }

    @Test
    void whatOnlyLogsTellAsksForALog() {
        assertThat(ofVerdicts(PLAN, List.of(blind("attestation-refused")), Map.of()))
                .singleElement()
                .satisfies(spot -> {
                    assertThat(spot.reason()).isEqualTo("no metric or log provides the input");
                    assertThat(spot.remedy()).startsWith("Configure a log source for each member");
                });
    }

    @Test
    void whatIsJudgedIsNoBlindSpotAnyMore() {
        assertThat(ofVerdicts(
                        PLAN,
                        List.of(
                                say(Saying.ok().about("clients-missing")),
                                say(Saying.pending().about("leader-absent")),
                                say(Saying.firing(Severity.PAGE).about("round-stall"))),
                        Map.of()))
                .isEmpty();
    }

    @Test
    void whatCannotBeSeenForAMomentIsNoBlindSpot() {
        for (UnknownReason why : UnknownReason.values()) {
            if (why != UnknownReason.NO_SIGNAL) {
                assertThat(ofVerdicts(
                                PLAN, List.of(say(Saying.unknown(why.word()).about("bond-missing"))), Map.of()))
                        .as(why.word())
                        .isEmpty();
            }
        }
    }

    @Test
    void onlyAConfirmedClusterOfOneNeedsNoPeerMetrics() {
        WatchPlan plan = Profiles.load().profile("etcd").plan(TestClusters.of("kv", "etcd", Map.of(), "m1"));
        List<Verdict> verdicts = List.of(
                blind("bond-missing"),
                blind("partition"),
                blind("member-hung"),
                blind("peer-round-trip-slow"),
                blind("fsync-slow"));

        assertThat(ofVerdicts(plan, verdicts, Map.of("m1", page(Signal.COMMITTEE_SIZE))))
                .flatExtracting(BlindSpot::conditions)
                .containsExactly("fsync-slow");
        assertThat(ofVerdicts(plan, verdicts, Map.of("m1", page(Signal.LEADS)))).hasSize(5);
    }

    @Test
    void spotsStandInTheOrderOfTheirConditionsAndEachOnce() {
        assertThat(ofVerdicts(
                        PLAN, List.of(blind("round-stall"), blind("clients-missing"), blind("round-stall")), Map.of()))
                .extracting(spot -> spot.conditions().get(0))
                .containsExactly("clients-missing", "round-stall");
    }
}
