package io.quorumwatch.cli.demo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The terminal under the console: single keys without Enter. Asks {@code stty}, because Java has
 * no word for it; without {@code stty} keys need Enter, and nothing else changes. Blocks for some milliseconds: not for event loops.
 */
final class Terminal {

    private String saved = "";

    /** Lets single keys through unseen; whether that worked. */
    boolean takeSingleKeys() {
        saved = Objects.toString(stty("-g"), "");
        return !saved.isEmpty() && stty("-icanon -echo min 1") != null;
    }

    /** Makes the terminal what it was. */
    void restore() {
        if (saved.matches("[0-9a-fA-F:=.a-z-]+")) {
            String unused = stty("'" + saved + "'");
            saved = "";
        }
    }

    /** The output of {@code stty}; null if it failed. */
    private static @Nullable String stty(String arguments) {
        try {
            Process process = new ProcessBuilder("sh", "-c", "stty " + arguments + " </dev/tty")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!process.waitFor(2, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return null;
            }
            return process.exitValue() == 0
                    ? new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip()
                    : null;
        } catch (IOException noShell) {
            return null;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return null;
        }
    }
}
