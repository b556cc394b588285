package io.quorumwatch.backup;

import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.disk.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.function.Supplier;

/** Keeps {@link BackupReports} in the journal directory. Blocks. */
final class ReportStore {

    private final BackupReports reports;
    private final Supplier<Instant> clock;
    private final StateFile<Boolean> file;
    private boolean restored;

    ReportStore(StateDirectory directory, BackupReports reports, Supplier<Instant> clock) {
        this.reports = reports;
        this.clock = clock;
        // The reports are merged as they are parsed.
        file = directory.file("backups/reports.json", this::merge, changed -> {});
    }

    /** Saves the reports, after it has added the stored ones on first use. A failed write is retried. */
    synchronized void sync() throws IOException {
        if (!restored) {
            restored = true;
            restore();
        }
        file.save(() -> reports.isEmpty() ? null : reports.toJson());
    }

    private void restore() {
        try {
            if (file.read().isPresent() || !Files.exists(file.path())) {
                return;
            }
        } catch (IOException unreadable) {
            // The save reads again, and reports the failure.
        }
        reports.markLost();
    }

    private boolean merge(byte[] content) throws IOException {
        return reports.merge(content, file.path(), clock.get());
    }
}
