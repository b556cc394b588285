package io.quorumwatch.cli.agent;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.config.SecretText;
import io.quorumwatch.internal.disk.DiskTrouble;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The password of the user in {@code --url}; a mixin. Unlike an argument, it is hidden from the other users of the host. */
final class AgentPassword {

    static final String VARIABLE = "QUORUMWATCH_PASSWORD";

    private static final int MAX_BYTES = 4096;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "File with the password of the user in --url; default: the environment variable " + VARIABLE)
    private @Nullable Path file;

    boolean hasFile() {
        return file != null;
    }

    /** Returns null if there is none. */
    @Nullable
    String read() {
        if (file == null) {
            return System.getenv(VARIABLE);
        }
        try (InputStream in = Files.newInputStream(file)) {
            return SecretText.of(in.readNBytes(MAX_BYTES));
        } catch (IOException failure) {
            throw CommandFailure.usage("--password-file: " + DiskTrouble.of(failure));
        }
    }
}
