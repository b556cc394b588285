package io.quorumwatch.cli.inspect;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.UserInfo;
import io.quorumwatch.client.TlsTrouble;
import io.quorumwatch.config.UrlHost;
import io.quorumwatch.config.Urls;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.exposition.PageResult;
import io.quorumwatch.source.scrape.Inquiry;
import io.quorumwatch.source.scrape.PageFormat;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Feeds a page from a file, from standard input ({@code -}) or from a member to a parser. Bounded in bytes and in time. */
final class PageSource {

    private static final long MOST_BYTES = 64L * 1024 * 1024;
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    private static final String ACCEPT =
            "application/openmetrics-text;version=1.0.0,text/plain;version=0.0.4;q=0.5,*/*;q=0.1";

    private final String place;
    private final String shown;
    private final PageFormat format;
    private final PageParser parser;
    private final long begun = System.nanoTime();

    private final HttpClient client = newClient();

    private long bytes;

    /** An offer of HTTP/2 would make some members respond differently than they do to the agent. */
    static HttpClient newClient() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(DEADLINE)
                .followRedirects(HttpClient.Redirect.NEVER)
                .build();
    }

    private PageSource(String place, PageFormat format, PageParser parser) {
        this.place = place;
        this.format = format;
        this.shown = shown(place);
        this.parser = parser;
    }

    /**
     * What the parser says of the page at the place.
     *
     * @param inquiry what a member is asked instead; null when it shows a page
     * @throws CommandFailure when there is no page to be had
     */
    static PageResult read(String place, PageFormat format, PageParser parser, @Nullable Inquiry inquiry) {
        PageSource source = new PageSource(place, format, parser);
        if (!isAddress(place)) {
            source.readFile();
            return parser.finish();
        }
        return inquiry == null ? source.fetch(null) : source.ask(inquiry);
    }

    /** Asks as a look does: no further when half of the time is over. */
    private PageResult ask(Inquiry inquiry) {
        List<Page> answers = new ArrayList<>();
        for (String question = inquiry.next(null);
                question != null && (answers.isEmpty() || timeLeft().compareTo(DEADLINE.dividedBy(2)) > 0); ) {
            bytes = 0;
            PageResult answer = fetch(question);
            if (answer.failure() != null) {
                return answer;
            }
            answers.add(answer.page());
            question = inquiry.next(answer.page());
        }
        return new PageResult(null, Page.joined(answers));
    }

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

    private void readFile() {
        try (InputStream in = place.equals("-") ? System.in : Files.newInputStream(Path.of(place))) {
            byte[] chunk = new byte[64 * 1024];
            for (int length = in.read(chunk); length >= 0; length = in.read(chunk)) {
                feed(chunk, length);
            }
        } catch (IOException | InvalidPathException unreadable) {
            throw CommandFailure.failed("cannot read " + shown + " ("
                    + (unreadable instanceof NoSuchFileException ? "file not found" : reason(unreadable))
                    + "); expected a readable file, - or an HTTP(S) URL");
        }
    }

    private Duration timeLeft() {
        return DEADLINE.minusNanos(System.nanoTime() - begun);
    }

    private PageResult fetch(@Nullable String question) {
        HttpRequest request = request(place, url -> url, question == null ? ACCEPT : null, question);
        try {
            HttpResponse<Void> response =
                    client.sendAsync(request, body()).get(timeLeft().toMillis(), TimeUnit.MILLISECONDS);
            if (format.refusal(response.statusCode()) != null) {
                throw CommandFailure.failed(shown + " returned HTTP " + response.statusCode()
                        + "; specify the full URL of its " + format.pageName());
            }
            return parser.finish();
        } catch (ExecutionException failed) {
            Throwable cause = failed.getCause() == null ? failed : failed.getCause();
            throw cause instanceof CommandFailure told
                    ? told
                    : CommandFailure.failed("cannot read " + shown + " (" + Urls.scrub(reason(cause), request.uri())
                            + "); " + remedy(cause));
        } catch (TimeoutException late) {
            throw CommandFailure.failed(shown + " did not respond within " + DEADLINE.toSeconds() + " s");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw CommandFailure.failed("interrupted");
        }
    }

    /**
     * A request with the credentials of the member's URL.
     *
     * @param target gives the request's URL from the member's
     * @param body null for {@code GET}
     */
    static HttpRequest request(
            String place, UnaryOperator<URI> target, @Nullable String accept, @Nullable String body) {
        String shown = shown(place);
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(target.apply(URI.create(UserInfo.without(place))));
            if (accept != null) {
                request.header("Accept", accept);
            }
            if (body != null) {
                request.header("Content-Type", "application/json").POST(BodyPublishers.ofString(body));
            }
            String authorization = UserInfo.authorization(URI.create(place));
            return authorization == null
                    ? request.build()
                    : request.header("Authorization", authorization).build();
        } catch (IllegalArgumentException notAnAddress) {
            if (shown.matches("\\w+://[^/]*_.*")) {
                throw CommandFailure.usage(
                        "inspect cannot connect to a host name with an underscore; use check --live, or pipe the metrics to inspect -");
            }
            throw CommandFailure.usage(shown + " is not a valid URL; example: http://127.0.0.1:2379/metrics");
        }
    }

    private BodyHandler<Void> body() {
        return head -> {
            if (format.refusal(head.statusCode()) != null) {
                return BodySubscribers.replacing(null);
            }
            parser.reset(head.headers().firstValue("Content-Type").orElse(null));
            Consumer<Optional<byte[]>> feeding = chunk -> chunk.ifPresent(some -> feed(some, some.length));
            return BodySubscribers.ofByteArrayConsumer(feeding);
        };
    }

    private void feed(byte[] chunk, int length) {
        bytes += length;
        if (bytes > MOST_BYTES) {
            throw CommandFailure.failed(shown + " has more than 64 MiB; a " + format.pageName() + " is expected");
        }
        // A page that has failed ignores what follows, and finish() says why.
        var unused = parser.accept(chunk, 0, length);
    }

    private static String reason(Throwable failure) {
        if (causes(failure).anyMatch(UnresolvedAddressException.class::isInstance)) {
            return "unknown host";
        }
        if (failure instanceof ConnectException) {
            return "connection refused or no route";
        }
        if (failure instanceof SSLException) {
            return "TLS: " + TlsTrouble.of(failure);
        }
        return failure.getMessage() == null
                ? failure.getClass().getSimpleName()
                : failure.getClass().getSimpleName() + ": " + failure.getMessage();
    }

    /** A cluster's own authority is known to its configuration only, which a single page goes without. */
    private static String remedy(Throwable failure) {
        if (isUntrusted(failure)) {
            return "set tls.ca-file and use check --live, or pipe the metrics to inspect -";
        }
        return failure instanceof SSLException
                ? "check that the member uses TLS"
                : "check the URL and that the member is running";
    }

    private static boolean isUntrusted(Throwable failure) {
        return causes(failure).anyMatch(CertPathBuilderException.class::isInstance);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }
}
