package io.quorumwatch.incident.activity;

import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.disk.StateFile;
import java.io.IOException;

/** Keeps an {@link IncidentActivity} in the journal directory. Blocks. */
public final class ActivityFile {

    private static final String NAME = "incidents/activity.json";

    private final StateDirectory directory;
    private final IncidentActivity activity;
    private final StateFile<ActivitySnapshot> file;
    private boolean restored;
    private long storedRevision;

    public ActivityFile(StateDirectory directory, IncidentActivity activity) {
        this.directory = directory;
        this.activity = activity;
        file = directory.file(NAME, this::parse, activity::merge);
    }

    /** Saves any change, after it has added the stored content on first use. A failed write is retried. */
    public synchronized void sync() throws IOException {
        if (!restored) {
            try {
                directory.requireNoOtherAgent();
                file.read().ifPresent(activity::merge);
                restored = true;
            } catch (IOException unreadable) {
                // The save reads again, and reports the failure.
            }
        }
        long revision = activity.revision();
        if (!restored || revision != storedRevision) {
            file.save(() -> activity.snapshot().encode());
            storedRevision = revision;
        }
    }

    private ActivitySnapshot parse(byte[] content) throws IOException {
        return ActivitySnapshot.decode(content, file.path());
    }
}
