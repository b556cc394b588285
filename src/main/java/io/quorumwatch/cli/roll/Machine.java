package io.quorumwatch.cli.roll;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/** The machine on which a roll runs: its time, its signals and its processes. */
public interface Machine {

    /** A command that has been started. */
    interface Job {

        /** Empty while it runs. */
        OptionalInt exitCode();

        /** What it has printed, if that was captured and it has ended. */
        String output();

        /** Asks it and its children to end. */
        void terminate();
    }

    /** The time since some fixed moment. */
    Duration elapsed();

    /** Sleeps unless the user has asked to stop, and returns whether that has happened. */
    boolean isStoppedWithin(Duration time);

    /**
     * Starts a program without a shell.
     *
     * @param capture whether to keep its output instead of showing it
     * @throws io.quorumwatch.cli.console.CommandFailure if it cannot be started
     */
    Job start(List<String> words, boolean capture);

    /** Whether the host is this machine. */
    boolean isSelf(String host);
}
