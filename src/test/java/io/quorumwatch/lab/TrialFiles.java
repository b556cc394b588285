package io.quorumwatch.lab;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.cli.replay.RecordingFiles;
import io.quorumwatch.lab.score.Observed;
import io.quorumwatch.lab.score.Replayed;
import io.quorumwatch.lab.score.Score;
import io.quorumwatch.lab.score.Scorer;
import io.quorumwatch.lab.score.Truth;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Undo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Stores and scores the directories of trials. */
final class TrialFiles {

    private static final ObjectMapper JSON = new ObjectMapper();

    private TrialFiles() {}

    /** The ground truth is written last, and marks the trial as complete. */
    static void write(Path trial, Truth truth, Observed observed) throws IOException {
        JSON.writeValue(trial.resolve(Observed.FILE).toFile(), observed);
        JSON.writeValue(trial.resolve(Truth.FILE).toFile(), truth);
    }

    /** The complete trials of a run, or the directory itself if it is one. */
    static List<Path> find(Path directory) throws IOException {
        return find(directory, Truth.FILE);
    }

    /** The same for trials that another file marks as complete. */
    static List<Path> find(Path directory, String marker) throws IOException {
        try (Stream<Path> files = Files.walk(directory, 2)) {
            return files.filter(file -> file.endsWith(marker))
                    .map(Path::getParent)
                    .sorted()
                    .toList();
        }
    }

    /** Scores the current rules on the recording as if {@code write-check} had been off. */
    static Score scoreWithoutWriteCheck(Path trial, SystemUnderTest system) {
        try {
            Path copy = Files.createTempDirectory("trial");
            try (Undo unused = () -> Commands.run("rm -r '%s'", copy)) {
                for (String file : List.of(Truth.FILE, Observed.FILE, "recording.json", RecordingFiles.PAGES)) {
                    Files.copy(trial.resolve(file), copy.resolve(file));
                }
                Files.writeString(
                        copy.resolve(RecordingFiles.CONFIG),
                        Files.readString(trial.resolve(RecordingFiles.CONFIG))
                                .replaceAll("(?m)^ +write-check: .*\n", ""));
                return score(copy, system, true);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Scores what the live agent reported, or what the current rules make of the recording. */
    static Score score(Path trial, SystemUnderTest system, boolean replay) {
        try {
            Truth truth = JSON.readValue(trial.resolve(Truth.FILE).toFile(), Truth.class);
            Observed live = JSON.readValue(trial.resolve(Observed.FILE).toFile(), Observed.class);
            // A machine that made the agent lag also disturbed the recording.
            Observed observed = replay ? Replayed.observe(trial, truth, live.lagging()) : live;
            return Scorer.score(truth, observed, system);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
