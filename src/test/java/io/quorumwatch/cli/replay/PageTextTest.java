package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PageTextTest {

    @Test
    void aPageInUtf8IsItsText() {
        String page = "up{host=\"Zürich 東京 🦀\"} 1\r\n\u0000";
        assertThat(PageText.of(ByteBuffer.wrap(page.getBytes(StandardCharsets.UTF_8))))
                .isEqualTo(page);
        assertThat(PageText.bytes(page)).isEqualTo(page.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void anyBytesComeBackAsTheyWere() {
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            byte[] page = new byte[random.nextInt(40)];
            random.nextBytes(page);
            comesBack(page);
        }
    }

    @Test
    void bytesThatWouldMeanAnEscapedByteComeBackToo() {
        // U+DC80 as a careless writer encodes it.
        comesBack(new byte[] {'a', (byte) 0xed, (byte) 0xb2, (byte) 0x80, 'b'});
    }

    private static void comesBack(byte[] page) {
        assertThat(PageText.bytes(PageText.of(ByteBuffer.wrap(page)))).isEqualTo(page);
    }
}
