package io.quorumwatch.lab.score;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.replay.AdviceChange;
import io.quorumwatch.cli.replay.RecordingFiles;
import io.quorumwatch.cli.replay.Replay;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.lab.score.Observed.Advice;
import io.quorumwatch.lab.score.Observed.IncidentChange;
import io.quorumwatch.lab.score.Observed.Status;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

/** Observes the current rules on a trial's recording. */
public final class Replayed {

    private static final Profiles PROFILES = Profiles.load();
    private static final ObjectMapper JSON = new ObjectMapper();

    private static final Map<Path, TrialTrace> SHARED = new ConcurrentHashMap<>();

    private Replayed() {}

    /** Returns the trace that a recording's checked replay fills, so that scoring needs no replay of its own. */
    public static TrialTrace sharedTrace(Path recording) throws IOException {
        Path truth = recording.resolve(Truth.FILE);
        TrialTrace trace = new TrialTrace(
                Files.exists(truth)
                        ? Set.copyOf(JSON.readValue(truth.toFile(), Truth.class)
                                .writes()
                                .keySet())
                        : Set.of());
        SHARED.put(recording, trace);
        return trace;
    }

    public static Observed observe(Path recording, Truth truth, int lagging) throws IOException {
        List<ClusterConfig> clusters = TestClusters.load(recording.resolve(RecordingFiles.CONFIG));
        var checked = io.quorumwatch.cli.replay.Replayed.checkedWithoutLogs(recording);
        TrialTrace trace = checked.isPresent()
                ? SHARED.get(recording)
                : new TrialTrace(truth.writes().keySet());
        var results = checked.orElseGet(
                () -> io.quorumwatch.cli.replay.Replayed.of(recording, tracedReplay(clusters, trace)));

        List<Status> health = new ArrayList<>();
        results.health()
                .forEach(change -> new Status(
                                change.at().toEpochMilli(),
                                change.status() == HealthStatus.NOT_READY ? 503 : 200,
                                change.status().word() + " " + change.reasons().values())
                        .appendTo(health));
        List<Incident> messages = results.incidents().stream()
                .filter(incident -> incident.at().toEpochMilli() <= truth.endedAt())
                .toList();
        List<IncidentChange> incidents = new ArrayList<>();
        for (Incident incident : messages) {
            IncidentChange.of(incident.at().toEpochMilli(), JSON.valueToTree(JsonForm.of(incident)))
                    .appendTo(incidents);
        }
        return new Observed(
                health,
                trace.readiness(),
                incidents,
                sample(results.advice(), truth),
                trace.chat().size(),
                lagging,
                stated(messages, clusters.get(0)),
                trace.chat());
    }

    private static Replay tracedReplay(List<ClusterConfig> clusters, TrialTrace trace) {
        Replay replay = new Replay(clusters, PROFILES, Replay.Sight.PAGES);
        replay.showReadings(trace::add);
        replay.showStates(trace::add);
        replay.showMessages(trace::add);
        return replay;
    }

    /** Receivers differ in what they are sent, so every change of an incident's text counts as a message. */
    private static List<Map<String, Object>> stated(List<Incident> incidents, ClusterConfig cluster) {
        WatchPlan plan = PROFILES.profile(cluster).plan(cluster);
        List<Map<String, Object>> stated = new ArrayList<>();
        String previous = "";
        for (Incident incident : incidents) {
            String text = new IncidentSummary(incident, plan).text();
            if (!text.equals(previous)) {
                Map<String, Object> json = JsonForm.of(incident);
                json.put("summary", text);
                stated.add(json);
            }
            previous = text;
        }
        return stated;
    }

    /** The advice for every member in each second, and at each restart. */
    private static List<Advice> sample(List<AdviceChange> changes, Truth truth) {
        long[] times = LongStream.concat(
                        LongStream.iterate(truth.injectedAt(), at -> at <= truth.endedAt(), at -> at + 1000),
                        truth.restarts().stream().mapToLong(Truth.Restart::stoppedAt))
                .sorted()
                .toArray();
        List<Advice> samples = new ArrayList<>();
        Map<String, AdviceChange> current = new TreeMap<>();
        int next = 0;
        for (long at : times) {
            for (; next < changes.size() && changes.get(next).at().toEpochMilli() <= at; next++) {
                current.put(changes.get(next).member(), changes.get(next));
            }
            current.forEach((member, change) -> samples.add(new Advice(
                    at, member, change.advice().safe(), change.advice().reason().word())));
        }
        return samples;
    }
}
