package io.quorumwatch.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.health.Reading;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReadinessLoggerTest {

    private static final List<String> MEMBERS = List.of("a", "b", "c");

    private final ReadinessLogger logger = new ReadinessLogger();
    private final List<Map<String, Object>> log = new ArrayList<>();
    private ClusterState state = ClusterState.initial(
            Profiles.load().profile("etcd").plan(TestClusters.of("acme", "etcd", Map.of(), "a", "b", "c")));
    private Instant now = Instant.parse("2026-05-01T12:00:00Z");

    @BeforeEach
    void becomeSteady() {
        for (int second = 0; second < 30; second++) {
            now = now.plusSeconds(1);
            MEMBERS.forEach(member -> scrape(member, null));
        }
        assertThat(log).isEmpty();
    }

    @Test
    void logsADeathOnceWithItsReason() {
        scrape("b", ScrapeFailure.REFUSED);
        scrape("b", ScrapeFailure.REFUSED);

        assertThat(log)
                .extracting("target_member", "previous", "new", "reason")
                .containsExactly(tuple("b", "serving", "not-serving", "down"));
    }

    @Test
    void logsThatAReadingExpiredBeforeALateScrape() {
        Instant expiry = state.member("a").staleAt();
        now = now.plusSeconds(20);
        scrape("a", null);

        assertThat(log.get(0))
                .containsEntry("target_member", "a")
                .containsEntry("reason", "stale")
                .containsEntry("since", expiry);
    }

    @Test
    void theLogAgreesWithTheRouteAfterEveryScrape() {
        List<ScrapeFailure> failures = List.of(ScrapeFailure.values());
        Random random = new Random(1);
        Map<Object, Object> latest = new HashMap<>();
        for (int i = 0; i < 2_000; i++) {
            now = now.plusMillis(random.nextInt(1_000));
            scrape(
                    MEMBERS.get(random.nextInt(3)),
                    random.nextInt(40) > 0 ? null : failures.get(random.nextInt(failures.size())));
            log.forEach(entry -> latest.put(entry.get("target_member"), entry.get("new")));
            log.clear();

            for (String member : MEMBERS) {
                assertThat(latest.getOrDefault(member, "serving"))
                        .as("%s after scrape %d", member, i)
                        .isEqualTo(state.readiness(member, now).forClients().state());
            }
        }
    }

    private void scrape(String member, @Nullable ScrapeFailure failure) {
        Reading reading = Reading.of(member).at(now);
        state = state.with(
                failure != null
                        ? reading.failed(failure)
                        : reading.with(Signal.IN_GROUP, 1)
                                .with(Signal.LEADS, member.equals("a") ? 1 : 0)
                                .with(Signal.HEARS_LEADER, 1)
                                .with(Signal.BONDS, 2)
                                .reading());
        logger.entries(state).forEach(entry -> log.add(entry.fields()));
    }
}
