package io.quorumwatch.notify.message;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.StringJoiner;

/** Encodes text for mail headers, which must be ASCII. */
final class MailHeaders {

    /** An encoded word has at most 75 characters, which is room for 45 bytes. */
    private static final int MAX_WORD_BYTES = 45;

    private MailHeaders() {}

    /** Encodes {@code "NAME" <MAILBOX>} or a bare mailbox as in RFC 2047. */
    static String address(String address) {
        if (isAscii(address)) {
            return address;
        }
        int endOfName = address.lastIndexOf('"');
        return encode(address.substring(1, endOfName)) + address.substring(endOfName + 1);
    }

    static boolean isAscii(String text) {
        return StandardCharsets.US_ASCII.newEncoder().canEncode(text);
    }

    /** Encodes text as the words of RFC 2047, each of which holds whole characters. */
    static String encode(String text) {
        CharBuffer rest = CharBuffer.wrap(text);
        StringJoiner words = new StringJoiner(" ");
        CoderResult result;
        do {
            ByteBuffer word = ByteBuffer.allocate(MAX_WORD_BYTES);
            result = StandardCharsets.UTF_8.newEncoder().encode(rest, word, true);
            words.add("=?UTF-8?B?"
                    + StandardCharsets.US_ASCII.decode(Base64.getEncoder().encode(word.flip())) + "?=");
        } while (result.isOverflow());
        return words.toString();
    }
}
