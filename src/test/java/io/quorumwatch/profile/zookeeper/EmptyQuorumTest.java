package io.quorumwatch.profile.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.StoredPosition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three servers were in the second epoch, and have stopped. */
class EmptyQuorumTest {

    private static final long EPOCH = 1L << 32;
    private static final Instant NOW = Instant.EPOCH;

    private final EmptyQuorum quorum = new EmptyQuorum();

    @BeforeEach
    void serveAndStop() {
        for (String name : List.of("a", "b", "c")) {
            quorum.serves(name, 2 * EPOCH + 100, name.equals("c"), NOW);
            quorum.doesNotServe(name, false);
        }
    }

    @Test
    void anEmptyLeaderIsFoundUnderANewName() {
        quorum.setMembers(List.of("c", "d", "e"));
        quorum.serves("d", 0, false, NOW);
        quorum.serves("e", EPOCH, true, NOW);

        assertThat(quorum.lacksData()).isTrue();
    }

    @Test
    void aNewServerThatHasTheDataMayLead() {
        quorum.setMembers(List.of("b", "c", "d"));
        quorum.serves("d", 3 * EPOCH, true, NOW);

        assertThat(quorum.lacksData()).isFalse();
    }

    @Test
    void removingAServerOfAnotherEnsembleIsNoLoss() {
        quorum.setMembers(List.of("foreign", "d"));
        quorum.serves("foreign", 9 * EPOCH, false, NOW);
        quorum.serves("d", EPOCH, true, NOW);
        quorum.setMembers(List.of("d"));
        quorum.serves("d", EPOCH + 1, true, NOW);

        assertThat(quorum.lacksData()).isFalse();
    }

    @Test
    void anEmptyFollowerIsNoLoss() {
        quorum.serves("b", 0, false, NOW);
        quorum.serves("a", 3 * EPOCH, true, NOW);

        assertThat(quorum.lacksData()).isFalse();
    }

    @Test
    void aLeaderIsComparedOnlyWithItsOwnZxid() {
        quorum.serves("c", 9 * EPOCH, true, NOW);
        quorum.doesNotServe("c", false);
        quorum.serves("a", 3 * EPOCH, true, NOW);

        assertThat(quorum.lacksData()).isFalse();
    }

    @Test
    void theLossOutlastsElectionsAndEndsWhenTheOldServerLeads() {
        electAnEmptyLeader();
        quorum.serves("b", 5 * EPOCH, true, NOW);
        assertThat(quorum.lacksData()).isTrue();
        assertThat(quorum.excludesRunningServer()).isFalse();

        quorum.doesNotServe("c", true);
        assertThat(quorum.excludesRunningServer()).isTrue();

        quorum.serves("c", 3 * EPOCH, true, NOW);
        assertThat(quorum.lacksData()).isFalse();
    }

    @Test
    void theLossIsReportedFor15MinutesOnceAllHaveJoined() {
        electAnEmptyLeader();
        quorum.serves("c", EPOCH, false, NOW);
        quorum.serves("a", EPOCH, true, NOW);
        quorum.serves("c", EPOCH + 2, false, NOW);
        quorum.doesNotServe("c", true);
        quorum.serves("a", EPOCH + 1, true, NOW);
        assertThat(quorum.lacksData()).isTrue();
        assertThat(quorum.excludesRunningServer()).isFalse();

        quorum.serves("a", EPOCH + 1, true, NOW.plusSeconds(15 * 60 + 1));

        assertThat(quorum.lacksData()).isFalse();
    }

    @Test
    void aRestartedAgentDoesNotTakeAnotherEmptyLeaderForTheData() {
        EmptyQuorum resumed = resumedWithEmptyLeader();

        resumed.serves("b", 2 * EPOCH, true, NOW);
        assertThat(resumed.lacksData()).isTrue();

        resumed.serves("c", 3 * EPOCH, true, NOW);
        assertThat(resumed.lacksData()).isFalse();
    }

    @Test
    void serversThatAllReturnEmptyAreReportedUntilTheDataIsBack() {
        quorum.serves("b", 0, false, NOW);
        quorum.serves("c", 0, false, NOW);
        quorum.serves("a", EPOCH, true, NOW);
        quorum.serves("a", EPOCH + 5, true, NOW.plusSeconds(60));
        assertThat(quorum.lacksData()).isTrue();

        quorum.serves("c", 3 * EPOCH, true, NOW.plusSeconds(120));

        assertThat(quorum.lacksData()).isFalse();
    }

    @Test
    void aStaleLeaderEndangersTheLastCopyUntilThatLeads() {
        quorum.serves("c", 2 * EPOCH + 5000, true, NOW);
        quorum.doesNotServe("c", false);
        quorum.leadsWithOlderData("a", 3 * EPOCH, NOW);
        quorum.serves("a", 3 * EPOCH, true, NOW);
        assertThat(quorum.excludesAbsentServer()).isTrue();

        quorum.doesNotServe("a", false);
        quorum.leadsWithOlderData("c", 3 * EPOCH, NOW);
        quorum.serves("c", 3 * EPOCH, true, NOW);

        assertThat(quorum.lacksData()).isFalse();
    }

    @Test
    void aStaleLeaderIsStillReportedAfterItHasOverwrittenTheLastCopy() {
        quorum.serves("c", 2 * EPOCH + 5000, true, NOW);
        quorum.doesNotServe("c", false);
        quorum.leadsWithOlderData("a", 3 * EPOCH, NOW);
        quorum.serves("c", 3 * EPOCH, false, NOW);
        quorum.serves("a", 3 * EPOCH + 1, true, NOW);

        assertThat(quorum.lacksData()).isTrue();
    }

    @Test
    void anEmptyServerWithoutAQuorumEndangersTheLastCopyUntilItStops() {
        electAnEmptyLeader();
        quorum.doesNotServe("b", true);
        assertThat(quorum.wouldWinWithoutData("b")).as("beside a leader").isFalse();

        quorum.doesNotServe("a", false);
        assertThat(quorum.wouldWinWithoutData("b")).isTrue();

        quorum.doesNotServe("b", false);
        quorum.doesNotServe("b", true);
        assertThat(quorum.wouldWinWithoutData("b"))
                .as("perhaps on its original data")
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, true", "3, false"})
    void aRestartedAgentComparesTheLeaderWithTheStoredZxid(long epoch, boolean lost) {
        EmptyQuorum resumed = new EmptyQuorum();
        resumed.setMembers(List.of("a", "b", "c"));
        resumed.restore(new StoredPosition("zxid", 2 * EPOCH + 100, true, 2, Instant.EPOCH, List.of()));
        resumed.resume(List.of());

        resumed.serves("a", epoch * EPOCH, true, NOW);

        assertThat(resumed.excludesAbsentServer()).isEqualTo(lost);
    }

    @Test
    void aRestartedAgentStillKnowsTheEmptyServerThatLacksAQuorum() {
        EmptyQuorum resumed = resumedWithEmptyLeader();

        resumed.doesNotServe("a", true);

        assertThat(resumed.wouldWinWithoutData("a")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"a b c, false", "a b, true"})
    void aStoppedServerThatHadJoinedIsNoLastCopyAfterTheAgentsRestart(String joined, boolean lastCopy) {
        EmptyQuorum resumed = resumedWithEmptyLeader(joined.split(" "));

        resumed.serves("a", EPOCH, true, NOW);
        resumed.serves("b", EPOCH, false, NOW);
        resumed.doesNotServe("c", false);

        assertThat(resumed.excludesAbsentServer()).isEqualTo(lastCopy);
    }

    @ParameterizedTest
    @CsvSource({"1, 899, true", "1, 901, false", "3, 60, false"})
    void aRestartedAgentKeepsReportingALossThatAllServersShare(long epoch, int seconds, boolean lost) {
        EmptyQuorum resumed = new EmptyQuorum();
        resumed.setMembers(List.of("a", "b", "c"));
        resumed.restore(new StoredPosition("zxid", 2 * EPOCH + 100, true, 2, NOW, List.of("a", "b", "c")));
        resumed.resume(regressed());

        resumed.serves("a", epoch * EPOCH, true, NOW.plusSeconds(seconds));

        assertThat(resumed.lacksData()).isEqualTo(lost);
        assertThat(resumed.isLossUnproven()).isFalse();
        assertThat(resumed.excludesAbsentServer()).isFalse();
    }

    @Test
    void aLossContinuesIfDiscoveryIsEmptyAtTheStart() {
        EmptyQuorum resumed = new EmptyQuorum();
        resumed.restore(StoredPosition.NONE.withLacking(List.of("a", "b")));
        resumed.resume(regressed());
        resumed.setMembers(List.of());
        resumed.setMembers(List.of("a", "b", "c"));

        resumed.serves("a", EPOCH, true, NOW);

        assertThat(resumed.excludesAbsentServer()).isTrue();
    }

    @Test
    void onlyAFallenZxidProvesALoss() {
        quorum.leadsWithOlderData("a", 3 * EPOCH, NOW);
        assertThat(quorum.isLossUnproven()).isTrue();

        EmptyQuorum emptied = new EmptyQuorum();
        emptied.serves("a", 2 * EPOCH, true, NOW);
        emptied.serves("a", EPOCH, true, NOW);
        assertThat(emptied.lacksData()).isTrue();
        assertThat(emptied.isLossUnproven()).isFalse();
    }

    /** An earlier agent had found that a leads without the data. */
    private static EmptyQuorum resumedWithEmptyLeader(String... joined) {
        EmptyQuorum resumed = new EmptyQuorum();
        resumed.restore(StoredPosition.NONE.withLacking(List.of(joined)));
        resumed.setMembers(List.of("a", "b", "c"));
        resumed.resume(regressed());
        return resumed;
    }

    private static List<Verdict> regressed() {
        return List.of(new Verdict(
                "zk",
                Concern.MEMBER,
                "zxid-regressed",
                "a",
                VerdictState.FIRING,
                VerdictState.OK,
                Severity.WARNING,
                Instant.EPOCH,
                Instant.EPOCH,
                "regressed",
                Map.of()));
    }

    private void electAnEmptyLeader() {
        quorum.serves("a", EPOCH, true, NOW);
        quorum.serves("b", 0, false, NOW);
    }
}
