package io.quorumwatch.web;

import io.quorumwatch.config.SecretText;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/** Compares a sender's token with the one that is asked for, in a time that says nothing about either. */
public final class BearerToken {

    private static final String SCHEME = "Bearer ";

    private static final long MAX_FILE_BYTES = 4096;

    private BearerToken() {}

    /** Compares the token with a file, which is read every time so that it can be rotated. Fails unless the file is readable and has one line. */
    public static Future<Boolean> matches(Vertx vertx, String token, Path file) {
        return vertx.fileSystem()
                .props(file.toString())
                .compose(props -> props.size() > MAX_FILE_BYTES
                        ? Future.failedFuture("too large")
                        : vertx.fileSystem().readFile(file.toString()))
                .compose(content -> {
                    try {
                        String expected = SecretText.of(content.getBytes());
                        return expected.lines().count() == 1
                                ? Future.succeededFuture(same(token, expected))
                                : Future.failedFuture("not one line");
                    } catch (IOException invalid) {
                        return Future.failedFuture(invalid);
                    }
                });
    }

    /** The token of an {@code Authorization} header; null when it has none. */
    static @Nullable String of(@Nullable String header) {
        if (header == null || !header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            return null;
        }
        return header.substring(SCHEME.length()).strip();
    }

    /** Whether they are the same. An empty one opens nothing. */
    static boolean same(String given, String expected) {
        // Digests are of one length, so that not even the length of the secret can be measured.
        return !expected.isEmpty() && MessageDigest.isEqual(digest(given), digest(expected));
    }

    private static byte[] digest(String token) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }
}
