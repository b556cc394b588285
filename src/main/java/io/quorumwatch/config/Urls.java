package io.quorumwatch.config;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Removes secrets from URLs before they are shown or stored. Providers put keys in the path as well as in the query, and a key cannot be
 * recognised by its shape, so only well-known path segments and parameters are kept.
 *
 * @hidden
 */
public final class Urls {

    /** Replaces each hidden part. A redacted URL is still a valid URL. */
    public static final String REDACTED = "REDACTED";

    private static final Pattern PUBLIC_SEGMENT = Pattern.compile(
            "|v\\d{1,2}|api|sys|agent|self|commands|zabstate|srvr|debug|actuator|prometheus|metrics|federate|status|healthz?|livez|readyz|rpc|entries|alerts|alertmanager|(web)?hooks?");
    private static final String PUBLIC_QUERY = "format=prometheus";
    private static final Pattern PARTS = Pattern.compile(
            "(?<scheme>[A-Za-z][A-Za-z0-9+.-]*://)?(?:[^/?#]*@)?(?<server>[^/?#]*)(?<path>[^?#]*)(?:\\?(?<query>[^#]*))?(?<fragment>#.*)?",
            Pattern.DOTALL);
    private static final Pattern SERVER = Pattern.compile("(\\[[^]]*]|[^:]*)(:\\d{1,5})?");
    private static final Pattern JSON_START = Pattern.compile("\\s*[{\\[]");
    private static final Pattern JSON_STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"?");
    private static final Pattern URL_IN_TEXT = Pattern.compile("(?i)https?://[^\\s\"<>]*[^\\s\"<>'.,;:)]");

    /** Shorter values, such as the 1 of {@code ?chain=1}, would match ordinary text. */
    private static final int MIN_SECRET_LENGTH = 6;

    private static final Pattern UNREAD = Pattern.compile("https://unread-\\p{XDigit}+\\.invalid\\b");

    private Urls() {}

    /** Returns what stands for the URL in a file that is not read. Different files stand for different servers. */
    static String unread(Path file) {
        return "https://unread-" + Integer.toHexString(file.toString().hashCode()) + ".invalid";
    }

    /** Returns whether this is the host of a URL that stands for a file that was not read. */
    public static boolean isUnreadHost(String host) {
        return UNREAD.matcher("https://" + host).matches();
    }

    /** Returns the URL without credentials, and with its query and unknown path segments replaced. */
    public static String redact(URI url) {
        return redactExcept(url, Set.of());
    }

    /** Like {@link #redact(URI)}, and keeps the path segments that the caller knows to be public. Internal. */
    public static String redactExcept(URI url, Set<String> known) {
        return EventBusAddress.is(url) ? url.toString() : redact(url.toString(), known);
    }

    /** Like {@link #redact(URI)}, for text that may be a malformed or relative URL. */
    public static String redact(String url) {
        return redact(url, Set.of());
    }

    private static String redact(String url, Set<String> known) {
        if (UNREAD.matcher(url).lookingAt()) {
            return "(from a file that was not read)";
        }
        Matcher parts = PARTS.matcher(url);
        // A password that contains a slash ends up where the port should be.
        if (!parts.matches()
                || (url.contains("@") && !SERVER.matcher(parts.group("server")).matches())) {
            return REDACTED;
        }
        String path = Stream.of(parts.group("path").split("/", -1))
                .map(segment -> known.contains(segment)
                                || PUBLIC_SEGMENT.matcher(segment).matches()
                        ? segment
                        : REDACTED)
                .collect(Collectors.joining("/"));
        String query = parts.group("query");
        return Objects.toString(parts.group("scheme"), "")
                + parts.group("server")
                + path
                + (query == null ? "" : "?" + (query.equals(PUBLIC_QUERY) ? query : REDACTED))
                + (parts.group("fragment") == null ? "" : "#" + REDACTED);
    }

    /** Redacts every HTTP URL in the text. */
    public static String redactAll(String text) {
        return URL_IN_TEXT.matcher(text).replaceAll(url -> Matcher.quoteReplacement(redact(url.group())));
    }

    /** Removes the secret parts of a URL from text that may repeat them, such as an exception message or a server's error response. */
    public static String scrub(String text, URI url) {
        String scrubbed = redactAll(text);
        String target =
                Objects.toString(url.getRawPath(), "") + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
        if (!target.isEmpty()) {
            scrubbed = scrubbed.replace(target, redact(target));
        }
        return withoutSecrets(scrubbed, secrets(url));
    }

    /** Scrubs the messages in a JSON response. Metrics and single words are data that may equal a path segment, so they are kept. */
    public static String scrubResponse(String body, @Nullable URI url) {
        List<String> secrets = url == null ? List.of() : secrets(url);
        if (secrets.isEmpty() || !JSON_START.matcher(body).lookingAt()) {
            return body;
        }
        return JSON_STRING
                .matcher(body)
                .replaceAll(string -> Matcher.quoteReplacement(
                        string.group().matches("(?s).*[ /=:].*")
                                ? withoutSecrets(string.group(), secrets)
                                : string.group()));
    }

    /** Also removes the start of a secret at the end of the text, which may have been truncated. */
    private static String withoutSecrets(String text, List<String> secrets) {
        String ellipsis = text.endsWith("…") ? "…" : "";
        String result = text.substring(0, text.length() - ellipsis.length());
        for (String secret : secrets) {
            result = result.replace(secret, REDACTED);
            int start = result.lastIndexOf(secret.substring(0, MIN_SECRET_LENGTH));
            if (start >= 0 && secret.startsWith(result.substring(start))) {
                result = result.substring(0, start) + REDACTED;
            }
        }
        return result + ellipsis;
    }

    /** Returns the parts of a URL that may be secret, both encoded and decoded, longest first. */
    public static List<String> secrets(URI url) {
        Stream<String> segments = Stream.ofNullable(url.getRawPath()).flatMap(path -> Stream.of(path.split("/")));
        Stream<String> credentials =
                Stream.ofNullable(url.getRawUserInfo()).flatMap(user -> Stream.of(user.split(":")));
        Stream<String> values = Stream.ofNullable(url.getRawQuery())
                .flatMap(query -> Stream.of(query.split("&")))
                .map(parameter -> parameter.substring(parameter.indexOf('=') + 1));
        return Stream.concat(segments, Stream.concat(credentials, values))
                .flatMap(raw -> Stream.of(raw, URLDecoder.decode(raw, StandardCharsets.UTF_8)))
                .filter(part -> part.length() >= MIN_SECRET_LENGTH
                        && !PUBLIC_SEGMENT.matcher(part).matches())
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    /** Returns a redacted URL that still differs between different secrets, for stored comparisons. Applying it twice changes nothing. */
    public static String fingerprint(String url) {
        if (!url.contains("://") || url.contains("#")) {
            return url;
        }
        String redacted = redact(url);
        return redacted.equals(url)
                ? url
                : redacted + "#"
                        + UUID.nameUUIDFromBytes(url.getBytes(StandardCharsets.UTF_8))
                                .toString()
                                .substring(0, 8);
    }
}
