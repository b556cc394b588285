package io.quorumwatch.source.logs;

import io.quorumwatch.internal.disk.StateDirectory;
import org.jspecify.annotations.Nullable;

/**
 * How logs are followed.
 *
 * @param cursors the directory in which cursors survive a restart; null keeps them in memory only
 * @param journalProgram the path or name of {@code journalctl}
 */
public record LogSettings(@Nullable StateDirectory cursors, String journalProgram) {

    /** With the {@code journalctl} of this machine. */
    public static LogSettings in(@Nullable StateDirectory cursors) {
        return new LogSettings(cursors, "journalctl");
    }
}
