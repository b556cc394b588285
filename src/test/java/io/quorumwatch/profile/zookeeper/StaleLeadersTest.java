package io.quorumwatch.profile.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Server c leads, and a has stopped. */
class StaleLeadersTest {

    private static final long NEXT_EPOCH = 1L << 32;

    private final StaleLeaders leaders = new StaleLeaders();

    @BeforeEach
    void stopAFollower() {
        leaders.serves("a", true);
        leaders.serves("b", true);
        leadsWithAllData("c", 100, 2);
        leaders.doesNotServe("a", true);
        leadsWithAllData("c", 110, 1);
    }

    @Test
    void aServerThatMissedWritesAndLeadsAfterAnOutageIsStale() {
        leadsWithAllData("c", 5000, 1);
        stopAll(true);
        leaders.doesNotServe("a", false);
        leaders.serves("b", true);

        assertThat(leaders.leads("a", NEXT_EPOCH, 1)).isTrue();
        assertThat(leaders.leads("a", NEXT_EPOCH, 1)).isFalse();
    }

    @Test
    void writesFromBeforeItsStopWasSeenProveNothing() {
        stopAll(true);

        assertThat(leaders.leads("a", NEXT_EPOCH, 1)).isFalse();
    }

    @Test
    void aServerCanCatchUpAndBeElectedBetweenTwoScrapes() {
        leadsWithAllData("c", 5000, 1);
        leaders.doesNotServe("c", true);
        leaders.doesNotServe("b", false);
        leaders.doesNotServe("a", false);

        assertThat(leaders.leads("a", NEXT_EPOCH, 1)).isFalse();
    }

    @Test
    void aServerCanCatchUpWhileTheAgentSeesNothing() {
        leadsWithAllData("c", 5000, 1);
        stopAll(false);

        assertThat(leaders.leads("a", NEXT_EPOCH, 1)).isFalse();
    }

    @Test
    void aServerCanCatchUpWithAnotherLeaderAfterTheOutage() {
        leadsWithAllData("c", 5000, 1);
        stopAll(true);
        leadsWithAllData("b", NEXT_EPOCH, 1);

        assertThat(leaders.leads("a", 2 * NEXT_EPOCH, 1)).isFalse();
    }

    @Test
    void aFollowerThatOnlyTheAgentCannotReachMissesNothing() {
        leadsWithAllData("c", 4000, 2);
        leadsWithAllData("c", 5000, 2);
        stopAll(true);

        assertThat(leaders.leads("a", NEXT_EPOCH, 1)).isFalse();
    }

    private void leadsWithAllData(String name, long zxid, int syncedFollowers) {
        assertThat(leaders.leads(name, zxid, syncedFollowers)).isFalse();
    }

    private void stopAll(boolean refused) {
        leaders.doesNotServe("b", refused);
        leaders.doesNotServe("c", refused);
        leaders.doesNotServe("a", refused);
    }
}
