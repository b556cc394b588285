package io.quorumwatch.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.TestClusters;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScrapeOutcomesTest {

    private final ScrapeOutcomes scrapes = new ScrapeOutcomes();

    private void look(String member, boolean failed) {
        scrapes.note("acme", member, failed);
    }

    @Test
    void oneDeadMemberOfThreeIsNeverMostOfThem() {
        look("m1", false);
        look("m2", false);
        // Whoever refuses answers first, and is looked at again at once.
        for (int time = 0; time < 5; time++) {
            look("m0", true);
            look("m0", true);
            assertThat(scrapes.sum()).isEqualTo(new ScrapeOutcomes.Sum(3, 1));
            assertThat(scrapes.sum().mostFail()).isFalse();
            look("m1", false);
            look("m2", false);
        }
    }

    @Test
    void saysSoWhenMostFail() {
        look("m0", true);
        look("m1", false);
        assertThat(scrapes.sum().mostFail()).isFalse();
        look("m2", true);
        assertThat(scrapes.sum().mostFail()).isTrue();
        look("m0", false);
        assertThat(scrapes.sum().mostFail()).isFalse();
    }

    @Test
    void membersOfOtherClustersAreOthers() {
        look("m0", true);
        scrapes.note("other", "m0", false);
        assertThat(scrapes.sum()).isEqualTo(new ScrapeOutcomes.Sum(2, 1));
    }

    @Test
    void remembersHoweverSeldomTheyAreLookedAtAllButThoseWhoLeft() {
        look("m0", true);
        look("m1", true);
        scrapes.note("other", "m0", true);
        scrapes.keepOnly(List.of(TestClusters.of("acme", "etcd", Map.of(), "m0", "m2")));
        assertThat(scrapes.sum()).isEqualTo(new ScrapeOutcomes.Sum(1, 1));
    }

    @Test
    void nothingSeenYetIsNoFailure() {
        assertThat(scrapes.sum().mostFail()).isFalse();
    }
}
