package io.quorumwatch.cli.inspect;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.UserInfo;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.exposition.PageResult;
import io.quorumwatch.source.scrape.reader.PageFormat;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;

/** Resolves the argument of {@code inspect}, and reads it if it is a file or standard input ({@code -}). */
final class PageSource {

    private static final long MOST_BYTES = 64L * 1024 * 1024;

    private PageSource() {}

    /** Completes {@code host:port} and a URL without a path as the configuration does. An existing file takes precedence. */
    static String resolve(String place, String defaultPath) {
        String url = new File(place).exists() ? place : UrlHost.withScheme(place, false);
        return url.replaceFirst("(?i)^https?://[^/?#]+(?=\\?|$)", "$0" + Matcher.quoteReplacement(defaultPath));
    }

    /** The place as it may stand in a message. */
    static String shown(String place) {
        return isAddress(place) ? Urls.redact(UserInfo.without(place)) : place;
    }

    /** Removes the URL's secrets from text that the member returned. */
    static String scrub(String text, String place) {
        return isAddress(place) ? Urls.scrub(text, URI.create(place)) : text;
    }

    static boolean isAddress(String place) {
        String scheme = place.toLowerCase(Locale.ROOT);
        return scheme.startsWith("http://") || scheme.startsWith("https://");
    }

    static PageResult readFile(String place, PageFormat format, PageParser parser) {
        try (InputStream in = place.equals("-") ? System.in : Files.newInputStream(Path.of(place))) {
            byte[] chunk = new byte[64 * 1024];
            long bytes = 0;
            for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
                bytes += length;
                if (bytes > MOST_BYTES) {
                    throw CommandFailure.failed(
                            place + " has more than 64 MiB; a " + format.pageName() + " is expected");
                }
                // A page that has failed ignores what follows, and finish() says why.
                var unused = parser.accept(chunk, 0, length);
            }
            return parser.finish();
        } catch (IOException | InvalidPathException unreadable) {
            throw CommandFailure.failed("cannot read " + place + " ("
                    + (unreadable instanceof NoSuchFileException ? "file not found" : unreadable.getMessage())
                    + "); expected a readable file, - or an HTTP(S) URL");
        }
    }
}
