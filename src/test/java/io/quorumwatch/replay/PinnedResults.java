package io.quorumwatch.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The firing conditions, incidents, impacts and health of one recording, compared with a golden file so that no change to them goes unnoticed. Set
 * UPDATE_GOLDEN to rewrite the files, and review their diff.
 */
public final class PinnedResults {

    private static final Path RECORDINGS = Path.of("src/test/resources");

    private final Map<String, String> latest = new HashMap<>();
    private final List<String> lines = new ArrayList<>();
    private Instant start;

    public void add(HealthChange change) {
        add(
                change.at(),
                change.watched() + " health",
                change.status().word() + " " + change.reasons().values());
    }

    public void add(BusMessage message) {
        if (message instanceof Verdict verdict && (verdict.firing() || verdict.previous() == VerdictState.FIRING)) {
            String subject = verdict.subject() == null ? "" : " " + verdict.subject();
            add(
                    verdict.at(),
                    verdict.watched() + " " + verdict.condition() + subject,
                    verdict.firing()
                            ? verdict.severity().word()
                            : verdict.state().word());
        } else if (message instanceof Incident incident) {
            RankedCause cause = incident.firstCause();
            add(
                    incident.at(),
                    incident.watched() + " incident",
                    (incident.resolved() ? "resolved" : incident.severity().word()) + " " + cause.cause() + " "
                            + cause.subjects());
            if (incident.impact() != null) {
                add(
                        incident.at(),
                        incident.watched() + " impact",
                        incident.impact().service().word());
            }
        }
    }

    private void add(Instant at, String topic, String value) {
        start = start == null ? at : start;
        if (!value.equals(latest.put(topic, value))) {
            lines.add(String.format(
                    Locale.ROOT, "%6d %s: %s", Duration.between(start, at).toSeconds(), topic, value));
        }
    }

    public void verify(Path recording) throws IOException {
        if (!recording.startsWith(RECORDINGS)) {
            return;
        }
        Path golden = RECORDINGS
                .resolve("golden/replay")
                .resolve(RECORDINGS.relativize(recording).toString().replace('/', '_') + ".txt");
        List<String> sorted = lines.stream()
                .sorted(Comparator.comparing(line -> line.substring(0, line.indexOf(": "))))
                .toList();
        if (System.getenv("UPDATE_GOLDEN") != null) {
            Files.createDirectories(golden.getParent());
            Files.write(golden, sorted);
        }
        assertThat(sorted).as("%s", golden).isEqualTo(Files.readAllLines(golden));
    }
}
