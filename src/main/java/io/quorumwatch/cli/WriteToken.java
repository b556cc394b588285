package io.quorumwatch.cli;

import io.quorumwatch.cli.agent.SecretFile;
import io.quorumwatch.cli.console.CommandFailure;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The token that authorizes writes; a mixin. It is never an argument, because other users can read those. */
final class WriteToken {

    private static final String VARIABLE = "QUORUMWATCH_TOKEN";

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description =
                    "File with the token in the agent's http.write-token-file, or for a reservation http.reserve-token-file; default: the environment variable "
                            + VARIABLE)
    private @Nullable Path file;

    boolean given() {
        return file != null || System.getenv(VARIABLE) != null;
    }

    String read() {
        String token = file == null ? System.getenv(VARIABLE) : SecretFile.read("--token-file", file);
        if (token == null) {
            throw CommandFailure.usage(
                    "a token is required: set http.write-token-file on the agent, and pass the same token with --token-file FILE or "
                            + VARIABLE);
        }
        if (token.length() > SecretFile.MAX_BYTES || !token.strip().matches("[ -~]+")) {
            throw CommandFailure.usage(
                    "the token must be one line of 1 to " + SecretFile.MAX_BYTES + " ASCII characters");
        }
        return token.strip();
    }
}
