package io.quorumwatch.backup;

import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.internal.time.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** The reports' file, without an agent. */
final class StoredReports {

    private StoredReports() {}

    /** Adds the stored reports to these and saves them, as an agent does at its start. */
    static void sync(Path directory, BackupReports reports, Instant now) throws IOException {
        VirtualTime clock = new VirtualTime();
        clock.moveWall(Duration.between(clock.wall(), now));
        new BackupTracker(reports, StateDirectories.of(directory), null, clock).sync();
    }
}
