package io.quorumwatch.notify;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs webhook bodies with HMAC-SHA256. */
public final class Signature {

    /** Its value is {@code sha256=} followed by hexadecimal digits. */
    public static final String HEADER = "X-Quorumwatch-Signature";

    private static final int FINGERPRINT_DIGITS = 12;

    private Signature() {}

    /** Signs the body with a secret of at least one character. */
    public static String of(String body, String secret) {
        return "sha256=" + hmac(body, secret);
    }

    /** Returns a short hash that shows when a secret URL or key changes, and may be stored. */
    static String fingerprint(String secret) {
        return hmac(secret, HEADER).substring(0, FINGERPRINT_DIGITS);
    }

    private static String hmac(String text, String key) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime has HmacSHA256", e);
        }
    }
}
