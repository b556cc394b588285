package io.quorumwatch.health.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.disk.StateDirectories;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.state.ServiceTimeline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatusHistoryTest {

    private static final ComponentHealth READY = component("leader", HealthStatus.READY, null, false);
    private static final ComponentHealth AFFECTED = component("member", HealthStatus.AFFECTED, "member-down", true);
    private static final ComponentHealth OUTAGE = component("bond", HealthStatus.NOT_READY, "quorum-lost", true);
    private static final ComponentHealth STARTING = component("raft", HealthStatus.NOT_READY, "not-looked-yet", false);

    private ServiceTimeline timeline = ServiceTimeline.EMPTY;
    private StatusHistory history = new StatusHistory();
    private Instant now = Instant.parse("2026-05-01T11:59:59Z");

    @TempDir
    Path directory;

    @Test
    void showsTheWorstStatusOfEachInterval() {
        observe(900, READY);
        observe(899, READY);
        observe(1, READY, AFFECTED);
        observe(2, AFFECTED, OUTAGE);
        observe(10, READY);

        assertThat(strip()).isEqualTo(new StatusHistory.Strip("acme", "u".repeat(93) + "ran", 1809, 1, 2));
        assertThat(history.day(now).from()).isEqualTo("2026-04-30T12:45:00Z");
    }

    @Test
    void aPauseIsUnobserved() {
        observe(600, READY);
        now = now.plusSeconds(1200);
        observe(10, READY);

        assertThat(strip().intervals()).endsWith("upur");
        assertThat(strip().readySeconds()).isEqualTo(610);
    }

    @Test
    void aBriefStartAndAnOutdatedReportAreUnobserved() {
        observe(
                10,
                READY,
                new ComponentHealth("acme/raft", HealthStatus.NOT_READY, "not-looked-yet", now, now, true, Map.of()));
        history.sample(report(READY), Map.of(), now.plusSeconds(60));

        assertThat(strip()).isEqualTo(new StatusHistory.Strip("acme", "u".repeat(96), 0, 0, 0));
    }

    @Test
    void aSlowStartAndAnUnseenClusterAreUnobserved() {
        observe(30, component("leader", HealthStatus.AFFECTED, "majority-unseen", false));
        observe(20, component("bond", HealthStatus.NOT_READY, "stale", false));
        observe(10, READY, STARTING);

        assertThat(strip()).isEqualTo(new StatusHistory.Strip("acme", "u".repeat(95) + "a", 0, 30, 0));
    }

    @Test
    void downtimeWithinTheElectionAllowanceCounts() {
        observe(20, READY);
        timeline = timeline.with(
                new ServiceTimeline.Period(ServiceTimeline.Kind.DOWN, now.minusSeconds(6), now, "failover", "m0"));
        observe(20, READY);

        assertThat(strip()).isEqualTo(new StatusHistory.Strip("acme", "u".repeat(95) + "n", 34, 0, 6));
    }

    @Test
    void dropsARemovedClusterOnceItsDataHasExpired() {
        observe(1, OUTAGE);
        observe(1);
        assertThat(history.day(now).strips()).isEmpty();
        assertThat(history.checkpoint().clusters()).containsOnlyKeys("acme");

        now = now.plus(Duration.ofDays(1));
        observe(1);
        assertThat(history.checkpoint().clusters()).isEmpty();
    }

    @Test
    void keepsThePastWhenTheClockIsSetBack() {
        observe(900, AFFECTED);
        observe(1800, READY);
        now = now.minusSeconds(1000);
        observe(1, READY);

        assertThat(strip().intervals()).endsWith("uar");
    }

    @Test
    void survivesARestartWithTheDowntimeUnobserved() throws IOException {

        observe(900, OUTAGE);
        new StatusFile(StateDirectories.of(directory), history).save();
        history = new StatusHistory();
        now = now.plusSeconds(1800);
        new StatusFile(StateDirectories.of(directory), history).restore();
        observe(1);
        observe(1, READY);

        assertThat(strip().intervals()).endsWith("unuur");
    }

    @Test
    void availabilitySurvivesARestartWithTheGapUnseen() throws IOException {

        pass(ServiceTimeline.Kind.DOWN, 60);
        pass(ServiceTimeline.Kind.SERVING, 100_000);
        new StatusFile(StateDirectories.of(directory), history).save();
        history = new StatusHistory();
        timeline = ServiceTimeline.EMPTY;
        now = now.plusSeconds(400);
        new StatusFile(StateDirectories.of(directory), history).restore();
        pass(ServiceTimeline.Kind.DOWN, 1000);

        assertThat(history.uptime("acme", Duration.ofDays(1), now))
                .isEqualTo(new StatusHistory.Uptime(85_000, 1000, 400));
        assertThat(history.uptime("acme", Duration.ofDays(30), now))
                .isEqualTo(new StatusHistory.Uptime(100_000, 1060, 2_490_940));
    }

    @Test
    void opensAFileWithoutAvailability() throws IOException {
        Path file = store("{\"format_version\":1,\"newest_interval\":%s,\"clusters\":{\"acme\":%s}}"
                .formatted(now.getEpochSecond() / 900, Collections.nCopies(StatusCounters.LENGTH, 1)));
        new StatusFile(StateDirectories.of(directory), history).restore();
        observe(1, READY);

        assertThat(file).exists();
        assertThat(strip().notReadySeconds()).isEqualTo(95);
        assertThat(history.uptime("acme", Duration.ofDays(1), now)).isEqualTo(new StatusHistory.Uptime(0, 0, 86_400));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"clusters\":", "[]", "{\"newest_interval\":1,\"clusters\":{\"acme\":[1]}}"})
    void movesADamagedFileAside(String content) throws IOException {
        Path file = store(content);

        new StatusFile(StateDirectories.of(directory), history).restore();

        assertThat(StateDirectories.of(directory).damagedFiles())
                .singleElement()
                .satisfies(copy -> assertThat(copy).isNotEqualTo(file).hasContent(content));
    }

    @Test
    void leavesTheFileOfANewerReleaseUnchanged() throws IOException {
        Path file = store("{\"format_version\":2}");

        assertThatThrownBy(() -> new StatusFile(StateDirectories.of(directory), history).restore())
                .isInstanceOf(IOException.class);
        assertThat(file).hasContent("{\"format_version\":2}");
    }

    private Path store(String content) throws IOException {
        return Files.writeString(
                Files.createDirectory(directory.resolve("history")).resolve("status.json"), content);
    }

    private void pass(ServiceTimeline.Kind kind, int seconds) {
        timeline = timeline.with(new ServiceTimeline.Period(kind, now, now.plusSeconds(seconds), "", null));
        now = now.plusSeconds(seconds - 1L);
        observe(1, READY);
    }

    private void observe(int seconds, ComponentHealth... components) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            history.sample(report(components), Map.of("acme", RecentService.of(timeline)), now);
        }
    }

    private StatusHistory.Strip strip() {
        return history.day(now).strips().get(0);
    }

    private HealthReport report(ComponentHealth... components) {
        SortedMap<String, ComponentHealth> byName = new TreeMap<>();
        Stream.of(components).forEach(component -> byName.put(component.name(), component));
        return Aggregate.of(byName, now, Map.of());
    }

    private static ComponentHealth component(
            String concern, HealthStatus status, @Nullable String reason, boolean firing) {
        return new ComponentHealth(
                "acme/" + concern,
                status,
                reason,
                Instant.EPOCH,
                Instant.EPOCH,
                true,
                firing ? Map.of("severity", "page") : Map.of());
    }
}
