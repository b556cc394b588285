package io.quorumwatch.cli.agent;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.config.SecretText;
import io.quorumwatch.internal.disk.DiskTrouble;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the secret in a file that an option names. */
public final class SecretFile {

    public static final int MAX_BYTES = 4096;

    private SecretFile() {}

    /** Reads one byte more than {@link #MAX_BYTES}, so that a longer secret is not taken for its beginning. */
    public static String read(String option, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return SecretText.of(in.readNBytes(MAX_BYTES + 1));
        } catch (IOException failure) {
            throw CommandFailure.usage(option + ": " + DiskTrouble.of(failure));
        }
    }
}
