package io.quorumwatch.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** Version 0.12.0 wrote its windows with the host's mapper, and computed each checksum over that text. */
class EscapedWindowsTest {

    private static final String ENTRY = "{\"ended\":\"Z\\u00FCrich\",\"until\":\"2027-01-04T00:00:00Z\"";

    @Test
    void anEntryWithEscapesIsIntact() throws Exception {
        WindowCodec.Decoded decoded = WindowCodec.decode(file(ENTRY));

        assertThat(decoded.damaged()).isFalse();
        assertThat(decoded.set().tombstones()).containsOnlyKeys("Zürich");
    }

    @Test
    void aChangedEntryIsStillDamaged() throws Exception {
        assertThat(WindowCodec.decode(file(ENTRY.replace("2027", "2028"))).damaged())
                .isTrue();
    }

    private static Buffer file(String entry) {
        CRC32 crc = new CRC32();
        crc.update((ENTRY + "}").getBytes(StandardCharsets.UTF_8));
        return Buffer.buffer(
                "{\"format_version\":1,\"entries\":1}\n%s,\"crc32\":\"%x\"}\n".formatted(entry, crc.getValue()));
    }
}
