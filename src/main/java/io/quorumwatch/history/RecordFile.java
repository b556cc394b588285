package io.quorumwatch.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.internal.disk.FormatVersion;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.disk.StateFile;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Persists the {@link ClusterRecords} in the state directory. Thread-safe; every method blocks. */
public final class RecordFile {

    private static final int VERSION = 2;

    /** Each this many bytes postpone the next save by one sample, which limits the writes of an agent with thousands of clusters. */
    private static final int BYTES_PER_SAMPLE = 500_000;

    /** A history that has outgrown the file is cut to this share of the limit, so that the next saves fit too. */
    private static final double SHARE_AFTER_CUT = 0.9;

    private record Content(int formatVersion, Map<String, ClusterRecord> records) {}

    private final StateDirectory directory;
    private final ClusterRecords records;
    private final int maxBytes;
    private final StateFile<Map<String, ClusterRecord>> file;
    private final AtomicInteger postponed = new AtomicInteger();
    private volatile long savedRevision = -1;

    public RecordFile(StateDirectory directory, ClusterRecords records) {
        this(directory, records, StateFile.MAX_BYTES);
    }

    RecordFile(StateDirectory directory, ClusterRecords records, int maxBytes) {
        this.maxBytes = maxBytes;
        this.directory = directory;
        this.records = records;
        file = directory.file("history/status.json", this::parse, records::restore);
    }

    /**
     * Adds the stored records to those in memory.
     *
     * @throws IOException if the file is unreadable, in use or from a newer release; the first save that can read it then restores it
     */
    public void restore() throws IOException {
        directory.requireNoOtherAgent();
        file.read().ifPresent(records::restore);
    }

    private Map<String, ClusterRecord> parse(byte[] content) throws IOException {
        JsonNode json = RecordCodec.MAPPER.readTree(content);
        FormatVersion.require(json, VERSION, file.path());
        return json.path(FormatVersion.FIELD).asInt(1) == 1
                ? FirstFormat.read(json)
                : RecordCodec.MAPPER.treeToValue(json, Content.class).records();
    }

    /** Replaces the file. A failed write is retried. */
    public void save() {
        savedRevision = records.revision();
        file.saveEventually(this::encode);
    }

    private byte[] encode() throws IOException {
        byte[] content;
        do {
            content = RecordCodec.MAPPER.writeValueAsBytes(new Content(VERSION, records.snapshot()));
        } while (content.length > maxBytes && records.dropOldest(1 - SHARE_AFTER_CUT * maxBytes / content.length));
        postponed.set(content.length / BYTES_PER_SAMPLE);
        return content;
    }

    /** Like {@link #save}, unless the records have only grown a little since. Call it after each sample. */
    public void saveChanges() {
        if (postponed.getAndUpdate(samples -> Math.max(0, samples - 1)) == 0 && savedRevision != records.revision()) {
            save();
        }
    }
}
