package io.quorumwatch.cli;

import io.quorumwatch.cli.console.Complaints;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.Counted;
import io.quorumwatch.cli.console.DecimalText;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.JsonLines;
import io.quorumwatch.cli.replay.Recorder;
import io.quorumwatch.cli.replay.RecordingQueue.Tally;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.internal.LimitText;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.log.LogFormat;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** How a recording goes, in one line that is renewed on a terminal; and what it has come to. */
final class RecordingReport {

    private static final String RENEW = "\r";
    private static final String CLEAR = "\u001b[K";

    private final Console console;
    private final boolean json;
    private final boolean renews;
    private final List<ClusterConfig> clusters;
    private final Path directory;
    private final AgentClock clock;
    private final long begunNanos;

    RecordingReport(Console console, boolean json, List<ClusterConfig> clusters, Path directory, AgentClock clock) {
        this.console = console;
        this.json = json;
        this.renews = !json && LogFormat.onTerminal();
        this.clusters = clusters;
        this.directory = directory;
        this.clock = clock;
        this.begunNanos = clock.nanos();
    }

    /** The time since this was made, when the recording began. */
    Duration passed() {
        return Duration.ofNanos(clock.nanos() - begunNanos);
    }

    void progress(Tally tally) {
        if (renews) {
            console.err().print(RENEW + text(tally) + lost(tally) + CLEAR);
            console.err().flush();
        }
    }

    void summary(Tally tally) {
        if (json) {
            new JsonLines(console.out()).write(fields(tally));
            return;
        }
        if (renews) {
            console.err().print(RENEW + CLEAR);
            console.err().flush();
        }
        console.out().println(text(tally) + "; evaluate it with: quorumwatch replay " + directory);
        if (tally.lostLooks() + tally.lostLines() > 0) {
            int unused = new Complaints(console)
                    .say(
                            lost(tally).substring(2) + ": the disk was too slow, or responses exceeded the limit of "
                                    + LimitText.bytes(Recorder.LARGEST_PAGE),
                            ExitCode.OK);
        }
    }

    private String text(Tally tally) {
        int members =
                clusters.stream().mapToInt(cluster -> cluster.members().size()).sum();
        return Counted.of(members, "member") + " recorded for "
                + DurationText.format(Duration.ofSeconds(passed().toSeconds()))
                + ": " + Counted.of(tally.looks(), "scrape") + ", " + tally.failedLooks() + " of them failed, "
                + Counted.of(tally.lines(), "log line") + ", " + megabytes(tally.bytes()) + " MB";
    }

    private static String lost(Tally tally) {
        return tally.lostLooks() + tally.lostLines() == 0
                ? ""
                : ", " + Counted.of(tally.lostLooks(), "scrape") + " and " + Counted.of(tally.lostLines(), "log line")
                        + " dropped";
    }

    private static String megabytes(long bytes) {
        return DecimalText.of(Math.round(bytes / 100_000.0) / 10.0);
    }

    private Map<String, Object> fields(Tally tally) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", "recording");
        fields.put("directory", directory.toString());
        fields.put("watched", clusters.stream().map(ClusterConfig::name).toList());
        fields.put("took_ms", passed().toMillis());
        fields.put("looks", tally.looks());
        fields.put("failed_looks", tally.failedLooks());
        fields.put("lines", tally.lines());
        fields.put("bytes", tally.bytes());
        fields.put("lost_looks", tally.lostLooks());
        fields.put("lost_lines", tally.lostLines());
        return fields;
    }
}
