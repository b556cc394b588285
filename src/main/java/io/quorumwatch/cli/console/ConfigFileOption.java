package io.quorumwatch.cli.console;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The configuration file of a command, given as an option or as the only argument. */
public final class ConfigFileOption {

    @Option(
            names = {"-c", "--config", "--config.file"},
            paramLabel = "FILE",
            description = "The configuration file")
    private @Nullable Path option;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The same as --config FILE")
    private @Nullable Path argument;

    /** Returns the file, or fails with a usage error unless exactly one was given. */
    public Path path() {
        if (option != null && argument != null) {
            throw CommandFailure.usage("two configuration files were given; use either --config FILE or FILE");
        }
        Path path = option != null ? option : argument;
        if (path == null) {
            throw CommandFailure.usage(
                    "Missing required option: '--config=FILE'; create a file with quorumwatch init URL...");
        }
        return path;
    }
}
