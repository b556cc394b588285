package io.quorumwatch.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.lab.score.Truth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Counts the notifications of the stored lab trials that have a single fault. Thread-safe. */
public final class MessageScore {

    private final List<Integer> counts = new ArrayList<>();
    private int trials;

    /** Ignores a recording that is no such trial. A restart by the lab is a second fault, and ends the count. */
    public synchronized void add(Path recording, List<Incident> messages) throws IOException {
        if (!Files.exists(recording.resolve(Truth.FILE))) {
            return;
        }
        trials++;
        Truth truth = new ObjectMapper().readValue(recording.resolve(Truth.FILE).toFile(), Truth.class);
        long until = truth.restarts().stream()
                .mapToLong(Truth.Restart::stoppedAt)
                .min()
                .orElse(Long.MAX_VALUE);
        List<Incident> sent = messages.stream()
                .filter(each -> each.at().toEpochMilli() < until)
                .toList();
        if (truth.faults().size() != 1 || sent.isEmpty()) {
            return;
        }
        // A recording that ends before the resolution still owes it.
        counts.add(sent.size() + (sent.get(sent.size() - 1).resolved() ? 0 : 1));
    }

    public synchronized void verify(int expectedTrials) {
        assertThat(trials).as("trials read").isEqualTo(expectedTrials);
        Collections.sort(counts);
        int median = counts.get(counts.size() / 2);
        String figures = "%d single faults: median %d messages, maximum %d"
                .formatted(counts.size(), median, Collections.max(counts));
        System.out.println(figures);
        assertThat(median).as(figures).isLessThanOrEqualTo(3);
        assertThat(Collections.max(counts)).as(figures).isLessThanOrEqualTo(6);
    }
}
