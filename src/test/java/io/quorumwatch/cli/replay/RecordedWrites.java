package io.quorumwatch.cli.replay;

import io.quorumwatch.lab.score.Truth.Write;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads {@code writes.csv}, the results of a client that wrote during a recording. It has either one line per write, as {@code
 * EPOCH_SECONDS,MEMBER,ok|ERROR,SECONDS_TAKEN}, or the header {@code time,succeeded,failed} and counts by second in UTC. The first form may
 * begin with {@code # ignore-before EPOCH_SECONDS REASON}, for a fault that the recording cannot show.
 */
final class RecordedWrites {

    static final String FILE = "writes.csv";

    private static final String COUNTS = "time,succeeded,failed";

    private RecordedWrites() {}

    /** The writes by the member that got them. Counts name no member, and are listed under one key. */
    static Map<String, List<Write>> read(Path recording, Instant start) throws IOException {
        List<String> lines = Files.readAllLines(recording.resolve(FILE));
        return lines.get(0).equals(COUNTS)
                ? Map.of("any", counted(lines.subList(1, lines.size()), start))
                : listed(lines);
    }

    private static Map<String, List<Write>> listed(List<String> lines) {
        Map<String, List<Write>> writes = new TreeMap<>();
        long ignoreBefore = 0;
        for (String line : lines) {
            if (line.startsWith("# ignore-before ")) {
                ignoreBefore = Long.parseLong(line.split(" ", -1)[2]);
                continue;
            }
            String[] fields = line.split(",", -1);
            if (Double.parseDouble(fields[0]) < ignoreBefore) {
                continue;
            }
            boolean ok = fields[2].equals("ok");
            double seconds = Double.parseDouble(fields[0]) + (ok ? Double.parseDouble(fields[3]) : 0);
            writes.computeIfAbsent(fields[1], member -> new ArrayList<>()).add(new Write((long) (seconds * 1000), ok));
        }
        return writes;
    }

    private static List<Write> counted(List<String> lines, Instant start) {
        List<Write> writes = new ArrayList<>();
        for (String line : lines) {
            String[] fields = line.split(",", -1);
            Instant at = start.atZone(ZoneOffset.UTC)
                    .with(LocalTime.parse(fields[0]))
                    .toInstant();
            if (Duration.between(start, at).abs().toHours() > 0) {
                throw new IllegalArgumentException(line + " is not a time of the recording that starts at " + start);
            }
            if (!fields[1].equals("0")) {
                writes.add(new Write(at.toEpochMilli(), true));
            }
            if (!fields[2].equals("0")) {
                writes.add(new Write(at.toEpochMilli(), false));
            }
        }
        return writes;
    }
}
