package io.quorumwatch.cli.agent;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The password of the user in {@code --url}; a mixin. Unlike an argument, it is hidden from the other users of the host. */
final class AgentPassword {

    static final String VARIABLE = "QUORUMWATCH_PASSWORD";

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
        return file == null ? System.getenv(VARIABLE) : SecretFile.read("--password-file", file);
    }
}
