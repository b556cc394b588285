package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.lab.score.Truth;
import io.quorumwatch.state.ClusterState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Checks what the manual promises about health against a recording's ground truth. No golden file can excuse a violation. */
public final class ServicePromises {

    private static final ObjectMapper JSON = new ObjectMapper();

    private static final long DETECTION_MILLIS = 30_000;

    /** A client that writes once a second and waits for 5 s sees a change this much sooner or later than the agent. */
    private static final long SAMPLING_MILLIS = 6_000;

    /** By then a member's symptoms have cleared. */
    private static final long RECOVERY_MILLIS = 15_000;

    private final Path recording;
    private final NavigableMap<Long, HealthStatus> health = new TreeMap<>();
    private final NavigableMap<Long, Boolean> calledOutage = new TreeMap<>();
    private Duration election = Duration.ZERO;
    private long lastStateAt;

    public ServicePromises(Path recording) {
        this.recording = recording;
    }

    public void add(HealthChange change) {
        health.put(change.at().toEpochMilli(), change.status());
    }

    public void add(ClusterState state) {
        election = state.plan().periods().electionAllowance();
        lastStateAt = state.reading().answeredAt().toEpochMilli();
    }

    public void add(Incident incident) {
        Impact impact = incident.impact();
        calledOutage.put(
                incident.at().toEpochMilli(), impact != null && impact.service() == Impact.Service.NOT_SERVING);
    }

    /** Returns whether the recording has a client's writes to compare health with. */
    public boolean verify() throws IOException {
        if (Files.exists(recording.resolve("faults.jsonl"))) {
            verifyPartitions();
        }
        if (Files.exists(recording.resolve(Truth.FILE))) {
            Truth truth = JSON.readValue(recording.resolve(Truth.FILE).toFile(), Truth.class);
            verifyWrites(truth.writes(), truth.injectedAt(), truth.endedAt());
            return true;
        }
        if (Files.exists(recording.resolve(RecordedWrites.FILE))) {
            Map<String, List<Truth.Write>> writes =
                    RecordedWrites.read(recording, Instant.ofEpochMilli(health.firstKey()));
            // The client may have gone on after the last scrape.
            assertThat(between(all(writes), health.firstKey(), lastStateAt))
                    .as("writes during %s", recording)
                    .isNotEmpty();
            verifyWrites(writes, health.firstKey(), lastStateAt);
            return true;
        }
        return false;
    }

    private static List<Truth.Write> all(Map<String, List<Truth.Write>> byMember) {
        return byMember.values().stream().flatMap(List::stream).toList();
    }

    private void verifyWrites(Map<String, List<Truth.Write>> byMember, long from, long until) {
        List<Truth.Write> writes = all(byMember);
        List<String> violations = new ArrayList<>();
        for (long at = from; at < until - SAMPLING_MILLIS; at += 1000) {
            String time = "%+d s: ".formatted((at - from) / 1000);
            if (isHealthy(at) && allFail(writes, at - DETECTION_MILLIS - election.toMillis(), at + SAMPLING_MILLIS)) {
                violations.add(time + "200 long after the last successful write");
            }
            if (isHealthy(at) && !isHealthy(at - 1000) && allFail(writes, at - SAMPLING_MILLIS, at + SAMPLING_MILLIS)) {
                violations.add(time + "back to 200 in the middle of an outage");
            }
            if (calledOutage.floorKey(at) != null
                    && calledOutage.floorEntry(at).getValue()
                    && oneMemberServes(byMember, at)) {
                violations.add(time + "called not serving while writes succeed");
            }
        }
        assertThat(violations).as("%s", recording).isEmpty();
    }

    private static boolean oneMemberServes(Map<String, List<Truth.Write>> byMember, long at) {
        return byMember.values().stream()
                .map(writes -> between(writes, at - RECOVERY_MILLIS, at + SAMPLING_MILLIS))
                .anyMatch(period -> !period.isEmpty() && period.stream().allMatch(Truth.Write::ok));
    }

    private static boolean allFail(List<Truth.Write> writes, long from, long until) {
        List<Truth.Write> period = between(writes, from, until);
        return !period.isEmpty() && period.stream().noneMatch(Truth.Write::ok);
    }

    private static List<Truth.Write> between(List<Truth.Write> writes, long from, long until) {
        return writes.stream()
                .filter(write -> write.at() >= from && write.at() <= until)
                .toList();
    }

    /** A partition that has caused a 503 does so until it heals. */
    private void verifyPartitions() throws IOException {
        long cutAt = Long.MAX_VALUE;
        for (String line : Files.readAllLines(recording.resolve("faults.jsonl"))) {
            JsonNode fault = JSON.readTree(line);
            long at = fault.path("at").asLong();
            if (fault.path("what").asText().equals("partition")) {
                cutAt = at;
            } else if (fault.path("what").asText().equals("heal") && cutAt < at) {
                assertThat(health.subMap(cutAt, at).values().stream().dropWhile(HealthStatus::healthy))
                        .as("%s during the partition", recording)
                        .isNotEmpty()
                        .noneMatch(HealthStatus::healthy);
                cutAt = Long.MAX_VALUE;
            }
        }
    }

    private boolean isHealthy(long at) {
        return health.floorKey(at) != null && health.floorEntry(at).getValue().healthy();
    }
}
