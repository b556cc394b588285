package io.quorumwatch.maintenance;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.internal.disk.FormatVersion;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32;

/**
 * The format of a {@link WindowSet} on disk and between agents: JSON lines, with a header and one checksummed entry per line. Damage
 * therefore affects only the lines that it touches, and cannot widen a window.
 */
final class WindowCodec {

    private static final int VERSION = 1;

    /** The readable entries, and whether any were unreadable or missing. */
    record Decoded(WindowSet set, boolean damaged) {}

    private WindowCodec() {}

    static Buffer encode(WindowSet set) {
        Buffer out = Buffer.buffer(
                PrivateJson.encode(JsonObject.of(FormatVersion.FIELD, VERSION, "entries", set.size())) + "\n");
        set.tombstones().forEach((id, until) -> append(out, JsonObject.of("ended", id, "until", until.toString())));
        set.windows().values().forEach(window -> append(out, window.toJson()));
        return out;
    }

    private static void append(Buffer out, JsonObject entry) {
        out.appendString(PrivateJson.encode(entry.put("crc32", checksum(PrivateJson.encode(entry)))) + "\n");
    }

    /**
     * Removes the entry's checksum, and tests it. Up to 0.12.0 the host's mapper wrote the line, perhaps with other escapes or another
     * order, so the checksum can also be that of the line as it stands, or as that mapper writes it.
     */
    private static boolean isIntact(JsonObject entry, String line) {
        Object stored = entry.remove("crc32");
        return checksum(PrivateJson.encode(entry)).equals(stored)
                || checksum(line.replace(",\"crc32\":\"" + stored + '"', "")).equals(stored)
                || checksum(entry.encode()).equals(stored);
    }

    private static String checksum(String text) {
        CRC32 crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }

    /**
     * Reads every intact entry.
     *
     * @throws IOException if a newer release wrote the data
     */
    static Decoded decode(Buffer data) throws IOException {
        Map<String, Window> windows = new HashMap<>();
        Map<String, Instant> tombstones = new HashMap<>();
        int expected = -1;
        boolean damaged = false;
        for (String line :
                data.toString().lines().filter(text -> !text.isBlank()).toList()) {
            try {
                JsonObject entry = PrivateJson.object(line);
                if (entry.containsKey(FormatVersion.FIELD)) {
                    requireSupported(entry.getInteger(FormatVersion.FIELD));
                    expected = entry.getInteger("entries");
                } else if (!isIntact(entry, line)) {
                    damaged = true;
                } else if (entry.containsKey("ended")) {
                    tombstones.put(entry.getString("ended"), entry.getInstant("until"));
                } else {
                    Window window = Window.fromJson(entry);
                    windows.put(window.id(), window);
                }
            } catch (RuntimeException malformed) {
                damaged = true;
            }
        }
        WindowSet set = new WindowSet(windows, tombstones);
        return new Decoded(set, damaged || set.size() != expected);
    }

    private static void requireSupported(int version) throws IOException {
        if (version > VERSION) {
            throw new IOException("format version " + version + " requires a newer release of Quorumwatch");
        }
    }
}
