package io.quorumwatch.lab.testbed;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Runs short shell scripts. */
@SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
public final class Commands {

    private static final int TIMEOUT_SECONDS = 120;

    private Commands() {}

    /** Runs the formatted script, and throws with its output if a command fails. */
    public static void run(String format, Object... arguments) {
        String unused = output(format, arguments);
    }

    public static String output(String format, Object... arguments) {
        String script = String.format(format, arguments);
        try {
            Path output = Files.createTempFile("command", ".txt");
            try {
                Process process = new ProcessBuilder("sh", "-ec", script)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
                if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                    throw new IllegalStateException("timed out: " + script);
                }
                String text = new String(Files.readAllBytes(output), UTF_8);
                if (process.exitValue() != 0) {
                    throw new IllegalStateException(text.strip() + " in: " + script);
                }
                return text;
            } finally {
                Files.delete(output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
