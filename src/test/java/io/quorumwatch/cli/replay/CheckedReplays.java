package io.quorumwatch.cli.replay;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Replays that make assertions as they run. Each runs once, in the first test that needs it. Thread-safe. */
public final class CheckedReplays {

    public interface Check {
        Replayed play(Path recording) throws IOException;
    }

    private final Map<Path, FutureTask<Replayed>> replays = new HashMap<>();

    public CheckedReplays(List<Path> recordings, Check check) {
        recordings.forEach(recording -> replays.put(recording, new FutureTask<>(() -> check.play(recording))));
    }

    /** Throws what the recording's check threw, whichever test ran it. */
    public void verify(Path recording) throws Throwable {
        try {
            var unused = await(Objects.requireNonNull(replays.get(recording)));
        } catch (ExecutionException failed) {
            throw failed.getCause();
        }
    }

    /** Empty for another recording, and after a failed check, which only {@link #verify} reports. */
    Optional<Replayed> result(Path recording) {
        FutureTask<Replayed> replay = replays.get(recording);
        try {
            return replay == null ? Optional.empty() : Optional.of(await(replay));
        } catch (ExecutionException failed) {
            return Optional.empty();
        }
    }

    private static Replayed await(FutureTask<Replayed> replay) throws ExecutionException {
        replay.run(); // Does nothing if it has been started before.
        try {
            return replay.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
