package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.Recording;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A healthy committee stays healthy however little, or much, of it was recorded. */
@Tag("simulation")
class PartialRecordingTest {

    private static final String HEALTHY = "mosaik/healthy-3";

    @TempDir
    private Path copy;

    private static List<Incident> incidents(Path directory, Replay.Sight sight) throws IOException {
        List<Incident> incidents = new ArrayList<>();
        new Replay(Recording.of(HEALTHY).clusters(), Profiles.load(), sight).play(directory, (BusMessage message) -> {
            if (message instanceof Incident incident) {
                incidents.add(incident);
            }
        });
        return incidents;
    }

    @ParameterizedTest
    @ValueSource(strings = {"^mosaik_groups", "^mosaik_groups_raft", "^mosaik", "^zipnet", "."})
    void familiesThatAreHiddenMakeNobodySick(String hidden) throws Exception {
        Replay.Sight sight = new Replay.Sight(false, Pattern.compile(hidden), false);
        // Either the group's metrics or finalized rounds prove service. Without both the cluster pages, but no member
        // is blamed.
        boolean unseen = hidden.equals(".");
        assertThat(incidents(Recording.of(HEALTHY).directory(), sight).stream()
                        .flatMap(incident -> incident.conditions().stream())
                        .map(IncidentCondition::condition))
                .isEqualTo(unseen ? List.of("cluster-not-ready") : List.of());
    }

    /** Logs are copied as they were written, and may reach back for days. */
    @Test
    void whatWasLoggedTheDayBeforeIsNoNews() throws Exception {
        try (Stream<Path> files = Files.list(Recording.of(HEALTHY).directory())) {
            for (Path file : files.toList()) {
                Path to = copy.resolve(String.valueOf(file.getFileName()));
                if (file.toString().endsWith(".log")) {
                    List<String> lines = Files.readAllLines(file);
                    List<String> old = lines.stream()
                            .map(PartialRecordingTest::aDayEarlier)
                            .toList();
                    Files.write(to, Stream.concat(old.stream(), lines.stream()).toList());
                } else {
                    Files.copy(file, to);
                }
            }
        }
        assertThat(incidents(copy, Replay.Sight.ALL)).isEmpty();
    }

    @Test
    void aRecorderThatStoodStillHasBlindedNobody() throws Exception {
        Path pages = Recording.of(HEALTHY).directory().resolve(RecordingFiles.PAGES);
        try (BufferedReader from = new BufferedReader(new InputStreamReader(
                        new GZIPInputStream(Files.newInputStream(pages)), StandardCharsets.UTF_8));
                Writer to = new OutputStreamWriter(
                        new GZIPOutputStream(Files.newOutputStream(copy.resolve(RecordingFiles.PAGES))),
                        StandardCharsets.UTF_8)) {
            int number = 0;
            for (String line = from.readLine(); line != null; line = from.readLine()) {
                number++;
                // Three members, a look a second.
                if (number < 3 * 20 || number > 3 * 95) {
                    to.write(line + "\n");
                }
            }
            assertThat(number).as("looks").isGreaterThan(3 * 100);
        }
        assertThat(incidents(copy, Replay.Sight.PAGES)).isEmpty();
    }

    private static String aDayEarlier(String line) {
        int day = line.indexOf('T') - 2;
        boolean isDated = day == 8 && line.startsWith("20");
        return isDated
                ? line.substring(0, day)
                        + "%02d".formatted(Integer.parseInt(line.substring(day, day + 2)) - 1)
                        + line.substring(day + 2)
                : line;
    }
}
