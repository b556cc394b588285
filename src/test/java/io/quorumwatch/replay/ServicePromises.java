package io.quorumwatch.replay;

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
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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

    public ServicePromises(Path recording) {
        this.recording = recording;
    }

    public void add(HealthChange change) {
        health.put(change.at().toEpochMilli(), change.status());
    }

    public void add(ClusterState state) {
        election = state.plan().electionAllowance();
    }

    public void add(Incident incident) {
        Impact impact = incident.impact();
        calledOutage.put(
                incident.at().toEpochMilli(), impact != null && impact.service() == Impact.Service.NOT_SERVING);
    }

    public void verify() throws IOException {
        if (Files.exists(recording.resolve(Truth.FILE))) {
            verifyWrites(JSON.readValue(recording.resolve(Truth.FILE).toFile(), Truth.class));
        }
        if (Files.exists(recording.resolve("faults.jsonl"))) {
            verifyPartitions();
        }
    }

    private void verifyWrites(Truth truth) {
        List<Truth.Write> writes = truth.writes().values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(Truth.Write::at))
                .toList();
        List<String> violations = new ArrayList<>();
        for (long at = truth.injectedAt(); at < truth.endedAt() - SAMPLING_MILLIS; at += 1000) {
            String time = "%+d s: ".formatted((at - truth.injectedAt()) / 1000);
            if (isHealthy(at) && allFail(writes, at - DETECTION_MILLIS - election.toMillis(), at + SAMPLING_MILLIS)) {
                violations.add(time + "200 long after the last successful write");
            }
            if (isHealthy(at) && !isHealthy(at - 1000) && allFail(writes, at - SAMPLING_MILLIS, at + SAMPLING_MILLIS)) {
                violations.add(time + "back to 200 in the middle of an outage");
            }
            if (calledOutage.floorKey(at) != null
                    && calledOutage.floorEntry(at).getValue()
                    && oneMemberServes(truth, at)) {
                violations.add(time + "called not serving while writes succeed");
            }
        }
        assertThat(violations).as("%s", recording).isEmpty();
    }

    private static boolean oneMemberServes(Truth truth, long at) {
        return truth.writes().values().stream()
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
