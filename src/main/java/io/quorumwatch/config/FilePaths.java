package io.quorumwatch.config;

import io.quorumwatch.internal.Unicode;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The files that a configuration names. Relative ones start from the directory of the configuration file, so that a configuration
 * means the same wherever the agent is started from.
 */
final class FilePaths {

    private static final long LARGEST = 1024 * 1024;

    private final Path file;
    private final Path directory;

    private final Consumer<Path> beforeRead;
    private final boolean readsSecrets;

    /** Resolves paths relative to the file, and passes each one that must exist to {@code beforeRead}. */
    FilePaths(Path file, Consumer<Path> beforeRead) {
        this(file, beforeRead, true);
    }

    FilePaths(Path file, Consumer<Path> beforeRead, boolean readsSecrets) {
        this.file = file;
        this.readsSecrets = readsSecrets;
        Path parent = file.getParent();
        this.directory = parent == null ? Path.of("") : parent;
        this.beforeRead = beforeRead;
    }

    /** The configuration file itself. */
    Path file() {
        return file;
    }

    Path directory() {
        return directory;
    }

    /** A path whose file may come to be later. */
    @Nullable
    Path any(Setting setting) {
        String text = setting.pathText("the path of a file");
        if (text == null) {
            return null;
        }
        if (text.contains("://")) {
            setting.refuse("unexpected URL", "the path of a file", null);
            return null;
        }
        try {
            return directory.resolve(text).normalize();
        } catch (InvalidPathException notAPath) {
            setting.refuse(Unicode.expectedPath(text, "the path of a file"));
            return null;
        }
    }

    /** A file that can be read now and has something in it; null when the key is absent or has been complained about. */
    @Nullable
    Path readable(@Nullable Setting setting) {
        return existing(setting, false);
    }

    /** Whether files with secrets, keys or certificates are read. Otherwise they need not exist. */
    boolean readsSecrets() {
        return readsSecrets;
    }

    /** Like {@link #readable}, for a file that is checked only if {@link #readsSecrets}. */
    @Nullable
    Path credentials(@Nullable Setting setting) {
        return readsSecrets || setting == null ? readable(setting) : any(setting);
    }

    /** Like {@link #credentials}, but the file may be empty. */
    @Nullable
    Path possiblyEmpty(@Nullable Setting setting) {
        return readsSecrets || setting == null ? existing(setting, true) : any(setting);
    }

    private @Nullable Path existing(@Nullable Setting setting, boolean mayBeEmpty) {
        Path path = setting == null ? null : any(setting);
        if (setting == null || path == null) {
            return null;
        }
        beforeRead.accept(path);
        if (isForbidden(path)) {
            setting.refuse(
                    "permission denied: " + setting.display(path.toString()),
                    "a file that " + user() + " may read",
                    null);
            return null;
        }
        String wrong = wrong(path, mayBeEmpty);
        if (wrong != null) {
            setting.refuse(
                    wrong + ' ' + setting.display(path.toString()),
                    mayBeEmpty ? "a readable file" : "a readable, non-empty file",
                    nearest(setting));
            return null;
        }
        return path;
    }

    /** As {@link #readable}, with a secret of one line in it. */
    @Nullable
    Path secret(@Nullable Setting setting) {
        Path path = credentials(setting);
        if (setting == null || path == null || !readsSecrets) {
            return path;
        }
        String wrong = wrongSecret(path);
        if (wrong != null) {
            setting.refuse(wrong + ' ' + OneLine.of(path.toString()), "a file with the secret on a single line", null);
            return null;
        }
        return path;
    }

    private static @Nullable String wrongSecret(Path path) {
        try {
            String secret = SecretText.of(content(path));
            if (secret.isEmpty()) {
                return "only whitespace in";
            }
            return SecretText.isOneLine(secret) ? null : "line break or control character in";
        } catch (CharacterCodingException invalid) {
            return "invalid UTF-8 in";
        } catch (IOException unreadable) {
            return "cannot read";
        }
    }

    /** What is in the file, which must be small and no pipe or device. Blocks. */
    static byte[] content(Path path) throws IOException {
        if (!Files.isRegularFile(path) || Files.size(path) > LARGEST) {
            throw new IOException("not a regular file of at most 1 MiB");
        }
        return Files.readAllBytes(path);
    }

    /** A file in a directory that may not be searched is denied too, and would otherwise seem to be missing. */
    private static boolean isForbidden(Path path) {
        try {
            path.getFileSystem().provider().checkAccess(path, AccessMode.READ);
            return false;
        } catch (IOException failure) {
            return failure instanceof AccessDeniedException;
        }
    }

    /** The JVM has no name for a user without an entry in the system's database. */
    private static String user() {
        String name = System.getProperty("user.name", "?");
        return name.equals("?") ? "the agent's user" : "the user " + OneLine.of(name);
    }

    private static @Nullable String wrong(Path path, boolean mayBeEmpty) {
        if (!Files.exists(path)) {
            return "file not found:";
        }
        if (Files.isDirectory(path)) {
            return "is a directory:";
        }
        try {
            return !mayBeEmpty && Files.isRegularFile(path) && Files.size(path) == 0 ? "empty file:" : null;
        } catch (IOException unreadable) {
            return "cannot read";
        }
    }

    /** Somebody who starts the agent above {@code conf} easily writes {@code conf/} twice. */
    private @Nullable String nearest(Setting setting) {
        Path written = Path.of(setting.characters());
        Path name = written.getFileName();
        boolean beside = name != null && !name.equals(written) && Files.isRegularFile(directory.resolve(name));
        return beside ? name.toString() : null;
    }
}
