package io.quorumwatch.testing.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps the output of a started process in {@code DIRECTORY/TEST/NAME-PID.log}, if the property {@code quorumwatch.logs} names one. */
final class ProcessLog {

    private static final int MAX_NAME_LENGTH = 40;

    private ProcessLog() {}

    static PrintStream open(String name, long pid) {
        String directory = System.getProperty("quorumwatch.logs");
        if (directory == null) {
            return new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        }
        String safe = name.replaceAll("[^A-Za-z0-9]+", "-");
        String file = safe.substring(0, Math.min(safe.length(), MAX_NAME_LENGTH)) + "-" + pid + ".log";
        try {
            return new PrintStream(
                    Files.createDirectories(Path.of(directory, callingTest()))
                            .resolve(file)
                            .toFile(),
                    UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Extensions and other threads have no test class on their stack. */
    private static String callingTest() {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(frame -> frame.getClassName().replaceAll(".*\\.", ""))
                        .filter(type -> type.endsWith("IT") || type.endsWith("Test"))
                        .findFirst())
                .orElse("shared");
    }
}
