package io.quorumwatch.incident.activity;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.quorumwatch.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps an {@link IncidentActivity} in the journal directory. Blocks. */
public final class ActivityFile {

    private static final Logger logger = LoggerFactory.getLogger(ActivityFile.class);

    private final Path directory;
    private final Path file;
    private boolean restored;
    private long storedRevision;

    public ActivityFile(Path journalDirectory) {
        directory = journalDirectory.resolve("incidents");
        file = directory.resolve("activity.json");
    }

    /** Writes any change, after it has added the stored content on first use. A file of a newer release is left unchanged. */
    public synchronized void sync(IncidentActivity activity) throws IOException {
        if (!restored && Files.exists(file)) {
            restore(activity);
        }
        restored = true;
        long revision = activity.revision();
        if (revision != storedRevision) {
            Files.createDirectories(directory);
            DurableFiles.replace(file, activity.snapshot().encode());
            DurableFiles.syncDirectory(directory);
            storedRevision = revision;
        }
    }

    private void restore(IncidentActivity activity) throws IOException {
        try {
            activity.merge(ActivitySnapshot.decode(Files.readAllBytes(file), file));
        } catch (JsonProcessingException damaged) {
            Path aside =
                    Files.move(file, file.resolveSibling("activity.json.damaged"), StandardCopyOption.REPLACE_EXISTING);
            logger.atWarn().addKeyValue("moved_to", aside.toString()).log("incident_activity_damaged");
        }
    }
}
