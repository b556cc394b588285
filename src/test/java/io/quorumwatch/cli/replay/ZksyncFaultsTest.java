package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a zksync node's health check tells, and what it calls healthy that is not (facts/netsy-zksync.md A). */
@Tag("simulation")
class ZksyncFaultsTest {

    private static final Instant START = Instant.parse("2026-11-21T05:46:00Z");
    private static final String NODE = "external-1";

    private final VirtualWatch watch = new VirtualWatch("""
            clusters:
              - name: era
                profile: zksync
                members:
                  - {name: external-1, metrics: "http://10.0.0.1:3081"}
            """, START, profile -> FamilyFilter.NONE);

    private final Map<String, String> components = new TreeMap<>(Map.of(
            "http_api", "ready",
            "reorg_detector", "ready",
            "sync_state", "ready",
            "tree", "ready"));
    private String sum = "ready";
    private long block = 1000;
    private long behind;
    private Instant now = START;

    private String report() {
        String each = components.entrySet().stream()
                .map(component -> "\"" + component.getKey() + "\": {\"status\": \"" + component.getValue() + "\""
                        + (component.getKey().equals("sync_state")
                                ? ", \"details\": {\"local_block\": " + (block - behind) + ", \"main_node_block\": "
                                        + block + "}"
                                : "")
                        + "}")
                .collect(Collectors.joining(", "));
        return "{\"status\": \"" + sum + "\", \"components\": {" + each + "}}";
    }

    private void watchFor(Duration duration) {
        Instant end = now.plus(duration);
        for (; now.isBefore(end); now = now.plusSeconds(10)) {
            block += 10;
            int status = sum.equals("ready") || sum.equals("affected") ? 200 : 503;
            ScrapeFailure asAPage = ScrapeFailure.ofStatus(status);
            watch.look(RecordedLooks.of(1, now, now.plusMillis(80), NODE, asAPage, status, report(), false));
        }
    }

    private Incident incident() {
        assertThat(watch.latest()).hasSize(1);
        return watch.latest().values().iterator().next();
    }

    @Test
    void aHealthyNodeIsQuiet() {
        watchFor(Duration.ofMinutes(20));

        assertThat(watch.fired()).isEmpty();
    }

    @Test
    void aNodeThatIsNotReadySaysWhatIsWrong() {
        watchFor(Duration.ofMinutes(1));
        sum = "not_ready";
        components.put("tree", "not_ready");
        watchFor(Duration.ofMinutes(2));
        assertThat(watch.fired()).as("it may just be starting").doesNotContain("member-unready");
        watchFor(Duration.ofSeconds(20));

        assertThat(watch.firing()).containsExactly("chain-unavailable", "member-unready");
        assertThat(watch.last(new Topic("member-unready", NODE)))
                .satisfies(said -> assertThat(said.evidence()).containsEntry("says", "tree not_ready"));
        assertThat(incident().firstCause().next()).contains("curl -s http://10.0.0.1:3081/health");

        sum = "ready";
        components.put("tree", "ready");
        watchFor(Duration.ofMinutes(3));
        assertThat(watch.firing()).isEmpty();
    }

    @Test
    void dataThatAreNotTheChainsPageAlthoughTheNodeCallsItselfHealthy() {
        watchFor(Duration.ofMinutes(1));
        sum = "affected";
        components.put("consistency_checker", "affected");
        watchFor(Duration.ofSeconds(50));

        assertThat(watch.firing()).containsExactly("data-diverged");
    }

    @Test
    void whoIsMerelyAffectedWarnsLater() {
        sum = "affected";
        components.put("http_api", "affected");
        watchFor(Duration.ofSeconds(110));
        assertThat(watch.fired()).isEmpty();
        watchFor(Duration.ofSeconds(30));
        assertThat(watch.firing()).containsExactly("component-affected");
    }

    @Test
    void aNodeThatFallsBehindIsToldWhenItStaysSo() {
        watchFor(Duration.ofMinutes(1));
        behind = 10;
        watchFor(Duration.ofMinutes(5));
        assertThat(watch.fired()).as("no more than the node itself allows").isEmpty();

        behind = 11;
        watchFor(Duration.ofSeconds(150));
        assertThat(watch.firing()).containsExactly("sync-behind");
    }

    @Test
    void aSoleNodeThatRecoversForHoursIsAnOutage() {
        sum = "not_ready";
        components.putAll(Map.of("snapshot_recovery", "affected", "tree", "affected", "http_api", "not_ready"));
        components.remove("sync_state");
        watchFor(Duration.ofHours(4));

        assertThat(watch.fired()).containsExactly("chain-unavailable", "recovery-stalled");
        assertThat(incident().severity()).isEqualTo(Severity.PAGE);
        assertThat(incident().conditions().get(0).condition()).isEqualTo("cluster-not-ready");
    }

    @Test
    void aNodeThatStoppedFollowingIsBehindTheOthersAlthoughItKnowsOfNoNewBlock() {
        VirtualWatch both = new VirtualWatch("""
                clusters:
                  - name: era
                    profile: zksync
                    members:
                      - {name: external-1, metrics: "http://10.0.0.1:3081"}
                      - {name: external-2, metrics: "http://10.0.0.2:3081"}
                """, START, profile -> FamilyFilter.NONE);
        String stopped = report();
        for (int i = 0; i < 20; i++, now = now.plusSeconds(10)) {
            block += 10;
            both.look(RecordedLooks.of(1, now, now.plusMillis(80), NODE, null, 200, stopped, false));
            both.look(RecordedLooks.of(1, now, now.plusMillis(90), "external-2", null, 200, report(), false));
        }

        assertThat(both.firing()).containsExactly("sync-behind");
        assertThat(both.firedAbout("sync-behind")).containsExactly(NODE);
    }

    @Test
    void aSumOfNothingIsNotHealthy() {
        components.clear();
        watchFor(Duration.ofSeconds(140));

        assertThat(watch.firing()).containsExactly("chain-unavailable", "member-unready");
    }

    @Test
    void aNodeThatDoesNotTellItsBlocksIsABlindSpot() {
        components.remove("sync_state");
        watchFor(Duration.ofMinutes(5));

        assertThat(watch.fired()).isEmpty();
        assertThat(watch.last(new Topic("sync-behind", NODE))).returns(UnknownReason.NO_SIGNAL.word(), Verdict::reason);
    }

    @Test
    void whatStandsGoesOnWhenTheAgentIsStartedAnew() {
        sum = "panicked";
        watchFor(Duration.ofSeconds(140));
        String id = incident().id();
        watch.agentRestarts();
        watchFor(Duration.ofSeconds(30));

        assertThat(watch.firing()).containsExactly("chain-unavailable", "member-unready");
        assertThat(incident().id()).isEqualTo(id);
    }
}
