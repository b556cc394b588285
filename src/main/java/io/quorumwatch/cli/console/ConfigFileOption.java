package io.quorumwatch.cli.console;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The configuration file of a command, given as an option or as the only argument. */
public final class ConfigFileOption {

    public static final Path DEFAULT = Path.of("quorumwatch.yaml");

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "The configuration file; default: ./quorumwatch.yaml")
    private @Nullable Path option;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The same as --config FILE")
    private @Nullable Path argument;

    /** Returns the file's name for a message. */
    public String name() {
        return Objects.requireNonNullElse(option, Objects.requireNonNullElse(argument, DEFAULT))
                .toString();
    }

    /** Returns the given file, or else the default one. Fails with a usage error if there are two, or none. */
    public Path path() {
        if (option != null && argument != null) {
            throw CommandFailure.usage("two configuration files were given; use either --config FILE or FILE");
        }
        Path path = option != null ? option : argument;
        if (path == null && Files.exists(DEFAULT)) {
            Objects.requireNonNull(command)
                    .commandLine()
                    .getErr()
                    .printf("quorumwatch: using ./%s%n", DEFAULT)
                    .flush();
            return DEFAULT;
        }
        if (path == null) {
            throw CommandFailure.usage(
                    "Missing required option: '--config=FILE', as there is no ./quorumwatch.yaml; create a file with quorumwatch init URL...");
        }
        return path;
    }
}
