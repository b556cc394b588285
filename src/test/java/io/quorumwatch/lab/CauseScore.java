package io.quorumwatch.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.lab.score.Expectations;
import io.quorumwatch.lab.score.Truth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares the causes of the stored lab trials with the faults that the lab injected. Thread-safe. */
public final class CauseScore {

    /** What the lab itself does to inject these faults: it restarts the member, or elects Netsy's Primary before the other nodes register. */
    private static final Map<String, Set<String>> SET_UP = Map.of(
            "crash-loop", Set.of("member-stopped"),
            "own-cluster", Set.of("member-stopped", "member-restarted"),
            "snapshot-transfer", Set.of("member-stopped"),
            "storage-slow", Set.of("primary-node-count-stale"));

    private int trials;
    private int faults;
    private int proven;
    private int guessed;
    private final List<String> wrongGuesses = new ArrayList<>();

    /** Fails if a guess restarts a member, or if a trial has a wrong proven cause before its repair or a restart by the lab. */
    public synchronized void add(Path recording, List<Incident> incidents) throws IOException {
        incidents.forEach(CauseScore::checkGuesses);
        String system = recording.getParent().getFileName().toString();
        if (!Files.exists(recording.resolve(Truth.FILE)) || !Systems.names().contains(system)) {
            return;
        }
        trials++;
        Truth truth = new ObjectMapper().readValue(recording.resolve(Truth.FILE).toFile(), Truth.class);
        Expectations expected = Systems.named(system, Path.of(system));
        long until =
                truth.restarts().stream().mapToLong(Truth.Restart::stoppedAt).reduce(truth.diagnosisUntil(), Math::min);
        List<Incident> during = incidents.stream()
                .filter(each -> each.at().toEpochMilli() < until)
                .toList();
        Predicate<RankedCause> right = cause -> truth.faults().stream()
                .anyMatch(fault -> (expected.acceptedCauses(fault.kind()).contains(cause.cause())
                                || SET_UP.getOrDefault(fault.kind(), Set.of()).contains(cause.cause()))
                        && cause.subjects().stream()
                                .allMatch(subject -> fault.members().stream().anyMatch(subject::contains)));

        assertThat(during.stream()
                        .flatMap(CauseScore::claims)
                        .filter(RankedCause::proven)
                        .filter(right.negate())
                        .map(cause -> cause.cause() + " " + cause.subjects())
                        .distinct())
                .as("wrong proven causes in %s", recording)
                .isEmpty();

        if (truth.faults().size() == 1 && isFault(truth.faults().get(0).kind())) {
            faults++;
            RankedCause last =
                    during.isEmpty() ? null : during.get(during.size() - 1).firstCause();
            if (last != null && last.proven()) {
                proven++;
            } else if (last != null && last.guessed()) {
                guessed++;
                if (!right.test(last)) {
                    wrongGuesses.add(system + "/" + recording.getFileName() + ": " + last.cause());
                }
            }
        }
    }

    private static void checkGuesses(Incident incident) {
        assertThat(incident.causes()).filteredOn(RankedCause::guessed).allSatisfy(guess -> {
            assertThat(guess.disruptive()).as("%s", guess).isFalse();
            assertThat(guess.restarts()).as("%s", guess).isEmpty();
        });
    }

    private static Stream<RankedCause> claims(Incident incident) {
        return incident.causes().stream().filter(cause -> !cause.alternative());
    }

    private static boolean isFault(String kind) {
        return !kind.matches("idle|healthy|leader-transfer|restart-loop|rolling-restart.*");
    }

    public synchronized void verify(int expectedTrials) {
        assertThat(trials).as("trials read").isEqualTo(expectedTrials);
        String figures = "%d single faults: %d with a proven cause; %d of %d guesses right; wrong: %s"
                .formatted(faults, proven, guessed - wrongGuesses.size(), guessed, wrongGuesses);
        System.out.println(figures);
        assertThat(2 * proven).as(figures).isGreaterThanOrEqualTo(faults);
        assertThat(wrongGuesses).as(figures).hasSizeLessThanOrEqualTo(guessed / 4);
    }
}
