package io.quorumwatch.cli.roll;

import io.quorumwatch.cli.agent.StopSignal;
import io.quorumwatch.cli.console.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;

/** The real {@link Machine}. Commands share the terminal, so that they can ask for a password. */
public record LocalMachine(StopSignal signal, Predicate<String> self) implements Machine {

    private static final int MAX_OUTPUT_BYTES = 4096;

    @Override
    public Duration elapsed() {
        return Duration.ofNanos(System.nanoTime());
    }

    @Override
    public boolean isStoppedWithin(Duration time) {
        try {
            return signal.comesWithin(time);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public Job start(List<String> words, boolean capture) {
        try {
            return new LocalJob(new ProcessBuilder(words)
                    .inheritIO()
                    .redirectOutput(capture ? Redirect.PIPE : Redirect.INHERIT)
                    .start());
        } catch (IOException failure) {
            throw CommandFailure.failed(String.valueOf(failure.getMessage()));
        }
    }

    @Override
    public boolean isSelf(String host) {
        return self.test(host);
    }

    private record LocalJob(Process process) implements Job {

        @Override
        public OptionalInt exitCode() {
            return process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
        }

        /** Does not wait for the end of the stream, which a child such as ssh's control master can keep open. */
        @Override
        public String output() {
            try (InputStream output = process.getInputStream()) {
                byte[] bytes = output.readNBytes(Math.min(output.available(), MAX_OUTPUT_BYTES));
                return new String(bytes, StandardCharsets.UTF_8);
            } catch (IOException failure) {
                throw CommandFailure.failed("cannot read the command's output: " + failure.getMessage());
            }
        }

        /** The parent goes first, or a script would go on to its next line. */
        @Override
        public void terminate() {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroy();
            children.forEach(ProcessHandle::destroy);
        }
    }
}
