package io.quorumwatch.testing.process;

import io.quorumwatch.testing.Waiting;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A process that a test started and owns. {@link #close} ends it whatever state it is in, and so does the end of the tests' JVM.
 *
 * <p>Failures are {@link AssertionError}s that carry the last lines of the process's output.
 */
public final class ChildProcess implements AutoCloseable {

    private static final int SHOWN_LINES = 30;
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    /** An ignored signal is inherited, and a JVM cannot handle it: {@code nohup} ignores SIGHUP, and a background job SIGINT. */
    private static final List<String> DEFAULT_SIGNALS = prefixIfSupported("env", "--default-signal");

    private static volatile boolean ownSessions;

    static {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> RUNNING.forEach(Process::destroyForcibly), "end of the child processes"));
    }

    private final String name;
    private final Process process;
    private final ProcessOutput output;

    private ChildProcess(String name, Process process) {
        this.name = name;
        this.process = process;
        this.output = ProcessOutput.of(name, process.getInputStream(), ProcessLog.open(name, process.pid()));
    }

    /** Starts each later process in its own session. Linux shares CPU time between sessions, so they then cannot starve each other. */
    public static void useOwnSessions() {
        ownSessions = true;
    }

    /** Starts the command in the directory; its output and its errors are read as one stream. */
    public static ChildProcess start(
            String name, Path directory, Map<String, String> environment, List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(DEFAULT_SIGNALS.stream(), command.stream())
                        .toList())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"));
        if (ownSessions) {
            builder.command(Stream.concat(Stream.of("setsid"), builder.command().stream())
                    .toList());
        }
        builder.environment().putAll(Programs.environment());
        // An agent without a journal-directory must not write to the developer's home.
        builder.environment().remove("STATE_DIRECTORY");
        builder.environment()
                .put(
                        "XDG_STATE_HOME",
                        directory.toAbsolutePath().resolve("xdg-state").toString());
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            RUNNING.add(process);
            return new ChildProcess(name, process);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + name, e);
        }
    }

    private static List<String> prefixIfSupported(String program, String option) {
        try {
            Process trial = new ProcessBuilder(program, option, "true").start();
            return trial.onExit().join().exitValue() == 0 ? List.of(program, option) : List.of();
        } catch (IOException missing) {
            return List.of();
        }
    }

    public long pid() {
        return process.pid();
    }

    public boolean alive() {
        return process.isAlive();
    }

    /** The lines printed so far, the oldest left out when there are too many. */
    public List<String> output() {
        return output.lines();
    }

    /** Waits for a line, and returns it. */
    public String awaitLine(String what, Duration within, Predicate<String> wanted) {
        try {
            return output.await(wanted, within)
                    .orElseThrow(() -> new AssertionError(
                            name + " did not say within " + within.toMillis() + " ms: " + what + described()));
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Waits until it ends by itself, and returns its exit code. Fails if it is an agent whose stop timed out. */
    public int awaitEnd(Duration within) {
        awaitGone(within);
        if (output().stream().anyMatch(line -> line.contains("agent_stop_timed_out"))) {
            throw new AssertionError(name + " did not stop in order" + described());
        }
        return process.exitValue();
    }

    /** Waits until it ends by itself and well, and returns what it said. */
    public List<String> awaitSuccess(Duration within) {
        int code = awaitEnd(within);
        if (code != 0) {
            throw new AssertionError(name + " ended with " + code + described());
        }
        return output();
    }

    /** Asks it to stop (SIGTERM), and returns its exit code; fails when it has not ended within the grace. */
    public int stop(Duration grace) {
        // Process.destroy() would also close its output, and with it what is said last.
        boolean asked = process.toHandle().destroy();
        if (!asked && process.isAlive()) {
            throw new AssertionError("the process could not be signalled");
        }
        return awaitEnd(grace);
    }

    /** Kills it (SIGKILL), and returns when it is gone. */
    public void kill() {
        process.destroyForcibly();
        int killed = awaitEnd(Waiting.LIMIT);
        if (killed == 0) {
            throw new AssertionError(name + " had ended by itself before it was killed" + described());
        }
    }

    /** Freezes it (SIGSTOP): its connections stay open, and nothing answers. */
    public void pause() {
        signal("STOP");
    }

    /** Lets it go on (SIGCONT). */
    public void resume() {
        signal("CONT");
    }

    /** Sends the signal by its name without {@code SIG}. */
    public void signal(String signal) {
        try {
            // The shell's own kill: a small system has no other.
            Process kill = new ProcessBuilder("sh", "-c", "kill -" + signal + " " + pid()).start();
            if (!kill.waitFor(Waiting.LIMIT.toMillis(), TimeUnit.MILLISECONDS) || kill.exitValue() != 0) {
                throw new AssertionError("cannot send " + signal + " to " + name + described());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Ends it in any case; a stopped process too. Can be called again. */
    @Override
    public void close() {
        process.destroyForcibly();
        awaitGone(Waiting.LIMIT);
    }

    private void awaitGone(Duration within) {
        try {
            if (!process.waitFor(within.toMillis(), TimeUnit.MILLISECONDS) || !output.awaitEnd(Waiting.LIMIT)) {
                throw new AssertionError(name + " has not ended within " + within.toMillis() + " ms" + described());
            }
            RUNNING.remove(process);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private String described() {
        List<String> lines = output.lines();
        List<String> last = lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size());
        return (process.isAlive() ? "; it runs" : "; it ended with " + process.exitValue()) + "; its last lines:\n  "
                + String.join("\n  ", last);
    }

    private AssertionError interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new AssertionError("interrupted while waiting for " + name, e);
    }
}
