package io.quorumwatch.cli.replay;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Pages as JSON can hold them: as text, from which they come back byte for byte. A byte that is no UTF-8 stands as one of the characters
 * U+DC80 to U+DCFF, which stand alone in no text; Python calls that {@code surrogateescape}.
 */
final class PageText {

    private static final int ESCAPE = 0xdc00;
    private static final int FIRST_ESCAPED = 0xdc80;
    private static final int LAST_ESCAPED = 0xdcff;

    private PageText() {}

    /** The page as text. */
    static String of(ByteBuffer page) {
        ByteBuffer bytes = page.duplicate();
        CharBuffer text = CharBuffer.allocate(bytes.remaining());
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        for (CoderResult result = decoder.decode(bytes, text, true);
                result.isError();
                result = decoder.decode(bytes, text, true)) {
            for (int i = 0; i < result.length(); i++) {
                text.put((char) (ESCAPE | (bytes.get() & 0xff)));
            }
        }
        return text.flip().toString();
    }

    /** The page that the text is of. */
    static byte[] bytes(String text) {
        // Nearly all pages are plain, and for them there is a quick way.
        return isPlain(text) ? text.getBytes(StandardCharsets.UTF_8) : unescaped(CharBuffer.wrap(text));
    }

    /** A loop, because a replay spends a tenth of its time in a stream that does the same. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static byte[] unescaped(CharBuffer text) {
        CharsetEncoder encoder = StandardCharsets.UTF_8.newEncoder();
        ByteBuffer bytes = ByteBuffer.allocate((int) (text.remaining() * (double) encoder.maxBytesPerChar()));
        for (CoderResult result = encoder.encode(text, bytes, true);
                result.isError();
                result = encoder.encode(text, bytes, true)) {
            char odd = text.get();
            bytes.put((byte) (odd >= FIRST_ESCAPED && odd <= LAST_ESCAPED ? odd : '?'));
        }
        return Arrays.copyOf(bytes.array(), bytes.position());
    }
}
