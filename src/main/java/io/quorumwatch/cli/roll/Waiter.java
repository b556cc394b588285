package io.quorumwatch.cli.roll;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.roll.Machine.Job;
import java.io.Serial;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Every wait of a roll. Each has a limit, ends when the user interrupts it, and says what it waits for.
 *
 * @param meanwhile runs at every poll
 */
record Waiter(Machine machine, Consumer<String> progress, Runnable meanwhile) {

    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration JOB_POLL = Duration.ofMillis(100);

    /** Ends the roll. Unlike a {@link CommandFailure}, it is never retried. */
    static final class Stop extends RuntimeException {

        @Serial
        private static final long serialVersionUID = 1L;

        Stop(String reason) {
            super(reason);
        }
    }

    /**
     * Polls until there is no obstacle. An agent that gives no answer is one, because it may be restarting.
     *
     * @param goal completes "waiting for"
     */
    void await(String goal, Duration limit, Supplier<Optional<String>> obstacle) {
        await(goal, limit, POLL, obstacle);
    }

    void await(String goal, Duration limit, Duration interval, Supplier<Optional<String>> obstacle) {
        Duration deadline = machine.elapsed().plus(limit);
        String reported = "";
        for (Duration pause = Duration.ZERO; ; pause = interval) {
            pause(pause);
            Optional<String> found = attempt(obstacle);
            if (found.isEmpty()) {
                return;
            }
            if (machine.elapsed().compareTo(deadline) >= 0) {
                throw new Stop("timed out waiting for " + goal + ": " + found.get());
            }
            // Countdowns and indexes change at every poll.
            String gist = found.get().replaceAll("\\b(?<![-.])\\d+", "");
            if (!gist.equals(reported)) {
                reported = gist;
                progress.accept("waiting for " + goal + ": " + found.get());
            }
        }
    }

    private static Optional<String> attempt(Supplier<Optional<String>> obstacle) {
        try {
            return obstacle.get();
        } catch (CommandFailure failure) {
            if (failure.exitCode() == ExitCode.USAGE) {
                throw new Stop(String.valueOf(failure.getMessage()));
            }
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }

    /** Starts a program, unless the user has asked to stop. */
    Job start(List<String> words, boolean capture) {
        requireNoStop(Duration.ZERO);
        try {
            return machine.start(words, capture);
        } catch (CommandFailure failure) {
            throw new Stop(String.valueOf(failure.getMessage()));
        }
    }

    /** Returns the job's exit code. A job that is abandoned is terminated, because it would go on without a reservation. */
    Optional<Integer> finish(Job job, Duration limit) {
        Duration deadline = machine.elapsed().plus(limit);
        try {
            while (job.exitCode().isEmpty() && machine.elapsed().compareTo(deadline) < 0) {
                pause(JOB_POLL);
            }
            return job.exitCode().stream().boxed().findFirst();
        } finally {
            if (job.exitCode().isEmpty()) {
                job.terminate();
            }
        }
    }

    private void pause(Duration time) {
        requireNoStop(time);
        meanwhile.run();
    }

    private void requireNoStop(Duration time) {
        if (machine.isStoppedWithin(time)) {
            throw new Stop("interrupted");
        }
    }
}
