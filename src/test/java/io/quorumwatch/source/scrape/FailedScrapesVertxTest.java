package io.quorumwatch.source.scrape;

import static io.quorumwatch.source.scrape.ScrapeFixture.OFTEN;
import static io.quorumwatch.source.scrape.ScrapeFixture.TIMEOUT;
import static io.quorumwatch.source.scrape.ScrapeFixture.cluster;
import static io.quorumwatch.source.scrape.ScrapeFixture.scraping;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.RequestFailure.Kind;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.PageFormat;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Pins the released reason, error and explanation for each kind of bad response. */
@ExtendWith(VertxExtension.class)
class FailedScrapesVertxTest {

    static Stream<Arguments> responses() {
        return Stream.of(
                Arguments.of("unauthorized (status 401)", response("401 Unauthorized", "bad token")),
                Arguments.of("unauthorized (status 403)", response("403 Forbidden", "bad token")),
                Arguments.of("redirect (status 307 to /REDACTED)", FakeAnswer.status("307 Moved", "Location: /a\r\n")),
                Arguments.of("bad_status (status 400; the member may require https)", response("400 Bad", "")),
                Arguments.of("bad_status (status 429): slow down", response("429 Too Many", "slow down")),
                Arguments.of("bad_status (status 503): sealed", response("503 Down", "{\"errors\":[\"sealed\"]}")),
                Arguments.of("bad_status (status 502)", response("502 Gateway", "<html></html>")),
                Arguments.of("bad_status (status 500)", response("500 Error", "x".repeat(5000))),
                Arguments.of("bad_status (status 500)", truncated("500 Error")),
                Arguments.of("closed", truncated("200 OK")),
                Arguments.of(
                        "closed (closed without a response; the member may require https)",
                        FakeAnswer.silence().thenClose()),
                Arguments.of(
                        "bad_body (" + PageFormat.JSON_INSTEAD_OF_METRICS + ")", response("200 OK", "{\"a\":1}\n")),
                Arguments.of("bad_body (the response is not HTTP)", raw("SSH-2.0 a b\r\n\r\n")),
                Arguments.of("bad_encoding", FakeAnswer.status("200 OK", "Content-Encoding: br\r\n")),
                Arguments.of("too_large (response headers)", raw("HTTP/1.1 200 OK\r\n" + "A: b\r\n".repeat(20_000))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("responses")
    void reportsTheSameFailureOnEveryScrape(String expected, FakeAnswer response, Vertx vertx) throws Exception {
        FakeMember member = FakeMember.start(vertx, response);
        ScrapeFixture scraper = scraping(vertx, cluster("acme", OFTEN, TIMEOUT, member.named("m")));

        assertThat(describe(scraper.nextLook("m"))).isEqualTo(expected);
        assertThat(describe(scraper.nextLook("m"))).isEqualTo(expected);
    }

    /** Linux drops connection attempts while a listener's backlog is full, as the network does for a host that is gone. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aVanishedTlsHostDoesNotAlternateWithAnOpenPort(Vertx vertx) throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket listener = new ServerSocket(0, 1, loopback);
                Socket unusedFirst = new Socket(loopback, listener.getLocalPort());
                Socket unusedSecond = new Socket(loopback, listener.getLocalPort())) {
            URI url =
                    new URI("https", null, loopback.getHostAddress(), listener.getLocalPort(), "/metrics", null, null);
            MemberConfig member = new MemberConfig("m", "server", url, MemberConfig.Access.PLAIN, null);
            ScrapeFixture scraper = scraping(vertx, cluster("acme", OFTEN, Duration.ofMillis(100), member));
            List<Kind> kinds = new ArrayList<>();
            for (int scrape = 0; scrape < 200 && kinds.size() < 6; scrape++) {
                Kind kind = scraper.nextLook("m").cause().kind();
                if (kind == Kind.CONNECT_TIMEOUT || !kinds.isEmpty()) {
                    kinds.add(kind);
                }
            }

            assertThat(kinds).containsOnly(Kind.CONNECT_TIMEOUT);
        }
    }

    private static String describe(Look scrape) {
        return scrape.failure().text(scrape.error())
                + (scrape.explanation() == null ? "" : ": " + scrape.explanation());
    }

    private static FakeAnswer response(String status, String body) {
        return FakeAnswer.body(status, "", Buffer.buffer(body));
    }

    private static FakeAnswer truncated(String status) {
        return raw("HTTP/1.1 " + status + "\r\nContent-Length: 900\r\n\r\nup 1\n")
                .thenClose();
    }

    private static FakeAnswer raw(String bytes) {
        return FakeAnswer.raw(Buffer.buffer(bytes));
    }
}
