package io.quorumwatch.config;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the state directory of a configuration file that names none. It must be the same wherever the agent is started, or the agent would
 * forget its open alerts and reservations. Blocks.
 *
 * @hidden
 */
public final class DefaultJournal {

    /** Earlier releases always used this, so it takes precedence where it exists. */
    static final Path IN_WORKING_DIRECTORY = Path.of("var", "journal");

    private DefaultJournal() {}

    /** Returns the directory that an agent with this file would use, if started by this user from here. */
    public static Path of(Path file) {
        return find(file, new Environment(System.getenv()), Path.of("")).orElse(IN_WORKING_DIRECTORY);
    }

    /** Returns nothing if the user has no place for state. */
    static Optional<Path> find(Path file, Environment environment, Path workingDirectory) {
        Path existing = workingDirectory.resolve(IN_WORKING_DIRECTORY);
        if (Files.isDirectory(existing)) {
            // Absolute, like the others, so that a reload sees no change once the unit's directory has been created.
            return Optional.of(existing.toAbsolutePath());
        }
        // systemd separates several directories with colons.
        String ofService = Objects.requireNonNullElse(environment.variable("STATE_DIRECTORY"), "");
        String name = "quorumwatch/" + nameOf(file);
        return absolute(ofService.split(":", -1)[0])
                .map(directory -> directory.resolve(IN_WORKING_DIRECTORY))
                .or(() -> absolute(environment.variable("XDG_STATE_HOME")).map(directory -> directory.resolve(name)))
                .or(() -> absolute(environment.expandHome("~")).flatMap(home -> inHome(home, name)));
    }

    /** The home of a system user often does not exist, or belongs to root. */
    private static Optional<Path> inHome(Path home, String name) {
        Path directory = home.resolve(".local/state").resolve(name);
        return Files.isDirectory(directory) || (Files.isDirectory(home) && Files.isWritable(home))
                ? Optional.of(directory)
                : Optional.empty();
    }

    /** Links are not followed, because a deployment can point the same path to a new file. */
    private static String nameOf(Path file) {
        byte[] path = file.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(path).toString().replace("-", "").substring(0, 12);
    }

    private static Optional<Path> absolute(@Nullable String path) {
        try {
            return Optional.ofNullable(path).map(Path::of).filter(Path::isAbsolute);
        } catch (InvalidPathException notAPath) {
            return Optional.empty();
        }
    }
}
