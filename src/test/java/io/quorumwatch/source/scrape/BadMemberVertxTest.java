package io.quorumwatch.source.scrape;

import static io.quorumwatch.source.scrape.ScrapeFixture.HARDLY_EVER;
import static io.quorumwatch.source.scrape.ScrapeFixture.OFTEN;
import static io.quorumwatch.source.scrape.ScrapeFixture.PAGE;
import static io.quorumwatch.source.scrape.ScrapeFixture.SHORT_TIMEOUT;
import static io.quorumwatch.source.scrape.ScrapeFixture.TIMEOUT;
import static io.quorumwatch.source.scrape.ScrapeFixture.cluster;
import static io.quorumwatch.source.scrape.ScrapeFixture.reporting;
import static io.quorumwatch.source.scrape.ScrapeFixture.scraping;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.junit5.VertxExtension;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Each test puts one bad member beside a good one: the bad one gets its word, the good one is seen. */
@ExtendWith(VertxExtension.class)
@Tag("slow")
class BadMemberVertxTest {

    private void failsBesideAGoodOne(Vertx vertx, FakeAnswer bad, Duration timeout, ScrapeFailure failure)
            throws Exception {
        failsBesideAGoodOne(vertx, FakeMember.start(vertx, bad).named("bad"), timeout, failure);
    }

    private void failsBesideAGoodOne(Vertx vertx, MemberConfig bad, Duration timeout, ScrapeFailure failure)
            throws Exception {
        FakeMember good = FakeMember.start(vertx, FakeAnswer.page(PAGE));
        ScrapeFixture scrape = scraping(vertx, cluster("acme", HARDLY_EVER, timeout, bad, good.named("good")));

        Look first = scrape.nextLook(look -> true);
        Look second = scrape.nextLook(look -> true);
        Look badLook = first.member().name().equals("bad") ? first : second;
        Look goodLook = badLook == first ? second : first;

        assertThat(badLook.member().name()).isEqualTo("bad");
        assertThat(badLook.failure()).isEqualTo(failure);
        assertThat(badLook.page().samples()).isEmpty();
        assertThat(goodLook.failure()).isNull();
        assertThat(goodLook.page().samples()).hasSize(1);
    }

    @Test
    void aHealthReportIsReadAlsoWhereItsStatusIsThatOfAFailure(Vertx vertx) throws Exception {
        FakeAnswer report = FakeAnswer.body("503 Service Unavailable", "", Buffer.buffer("{\"status\": \"panicked\"}"));
        FakeMember node = FakeMember.start(vertx, report);
        FakeAnswer proxys = FakeAnswer.body("503 Service Unavailable", "", Buffer.buffer("<html></html>"));
        FakeMember gone = FakeMember.start(vertx, proxys);
        ScrapeFixture scrape = scraping(vertx, reporting("era", node.named("node"), gone.named("gone")));

        Look first = scrape.nextLook(look -> true);
        Look second = scrape.nextLook(look -> true);
        Look good = first.member().name().equals("node") ? first : second;
        assertThat(good.failure()).isNull();
        assertThat(good.page().samples()).hasSize(1);
        Look bad = good == first ? second : first;
        assertThat(bad.failure()).isEqualTo(ScrapeFailure.BAD_STATUS);
        assertThat(bad.error()).isEqualTo("status 503");
    }

    @Test
    void anEndlessBodyIsTooLarge(Vertx vertx) throws Exception {
        failsBesideAGoodOne(
                vertx, FakeAnswer.endless(Buffer.buffer("other 1\n".repeat(1000))), TIMEOUT, ScrapeFailure.TOO_LARGE);
    }

    @Test
    void anEndlessBodyOfUnknownLengthIsTooLarge(Vertx vertx) throws Exception {
        failsBesideAGoodOne(
                vertx,
                FakeAnswer.endlessUntilClosed(Buffer.buffer("other 1\n".repeat(1000))),
                TIMEOUT,
                ScrapeFailure.TOO_LARGE);
    }

    @Test
    void aLineOfAHundredMegabytesIsTooLong(Vertx vertx) throws Exception {
        failsBesideAGoodOne(
                vertx,
                FakeAnswer.endlessUntilClosed(FakeAnswer.withoutLineEnd(100_000)),
                TIMEOUT,
                ScrapeFailure.LINE_TOO_LONG);
    }

    @Test
    void aGzipBombIsTooLarge(Vertx vertx) throws Exception {
        byte[] text = "other 1\n".repeat(2_000_000).getBytes(StandardCharsets.US_ASCII);
        failsBesideAGoodOne(
                vertx,
                FakeAnswer.body("200 OK", "Content-Encoding: gzip\r\n", FakeAnswer.gzip(text)),
                TIMEOUT,
                ScrapeFailure.TOO_LARGE);
    }

    @Test
    void gzipDataThatBreaksOffIsBadEncoding(Vertx vertx) throws Exception {
        Buffer packed = FakeAnswer.gzip(PAGE.getBytes(StandardCharsets.US_ASCII));
        failsBesideAGoodOne(
                vertx,
                FakeAnswer.body("200 OK", "Content-Encoding: gzip\r\n", packed.getBuffer(0, packed.length() - 3)),
                TIMEOUT,
                ScrapeFailure.BAD_ENCODING);
    }

    @Test
    void anUnknownEncodingIsBadEncoding(Vertx vertx) throws Exception {
        failsBesideAGoodOne(
                vertx,
                FakeAnswer.body("200 OK", "Content-Encoding: br\r\n", Buffer.buffer(PAGE)),
                TIMEOUT,
                ScrapeFailure.BAD_ENCODING);
    }

    @Test
    void halfAPageIsAClosedConnectionAndNotAPage(Vertx vertx) throws Exception {
        FakeAnswer half = FakeAnswer.raw(Buffer.buffer("HTTP/1.1 200 OK\r\nContent-Length: 900\r\n\r\n" + PAGE))
                .thenClose();
        failsBesideAGoodOne(vertx, half, TIMEOUT, ScrapeFailure.CLOSED);
    }

    @Test
    void aWebPageIsABadBody(Vertx vertx) throws Exception {
        failsBesideAGoodOne(
                vertx,
                FakeAnswer.body(
                        "200 OK",
                        "Content-Type: text/html\r\n",
                        Buffer.buffer("<!DOCTYPE html>\n<html><body>\n<p>Hello, world.</p>\n</body></html>\n")),
                TIMEOUT,
                ScrapeFailure.BAD_BODY);
    }

    @Test
    void aSlowDripEndsAtTheDeadline(Vertx vertx) throws Exception {
        failsBesideAGoodOne(vertx, FakeAnswer.drip(vertx, PAGE.repeat(100)), SHORT_TIMEOUT, ScrapeFailure.TIMEOUT);
    }

    @Test
    void aMemberThatNeverAnswersEndsAtTheDeadline(Vertx vertx) throws Exception {
        failsBesideAGoodOne(vertx, FakeAnswer.silence(), SHORT_TIMEOUT, ScrapeFailure.TIMEOUT);
    }

    /** As when its host has no power: the kernel drops what does not fit into the queue of connections to be taken. */
    @Test
    void aHostThatTakesNoConnectionIsATimeoutThatSaysSo(Vertx vertx) throws Exception {
        List<Socket> waiting = new ArrayList<>();
        try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            for (int i = 0; i < 2; i++) {
                waiting.add(new Socket(full.getInetAddress(), full.getLocalPort()));
            }
            MemberConfig gone = new MemberConfig(
                    "bad",
                    "committee",
                    URI.create("http://127.0.0.1:" + full.getLocalPort() + "/metrics"),
                    MemberConfig.Access.PLAIN,
                    null);
            ScrapeFixture scrape = scraping(vertx, cluster("acme", HARDLY_EVER, SHORT_TIMEOUT, gone));

            Look look = scrape.nextLook(any -> true);

            assertThat(look.failure()).isEqualTo(ScrapeFailure.TIMEOUT);
            assertThat(look.error()).isEqualTo(MemberReading.NO_CONNECTION);
        } finally {
            for (Socket socket : waiting) {
                socket.close();
            }
        }
    }

    @Test
    void whoTakesTheConnectionAndSaysNothingIsAMereTimeout(Vertx vertx) throws Exception {
        FakeMember silent = FakeMember.start(vertx, FakeAnswer.silence());
        ScrapeFixture scrape = scraping(vertx, cluster("acme", HARDLY_EVER, SHORT_TIMEOUT, silent.named("bad")));

        Look look = scrape.nextLook(any -> true);

        assertThat(look.failure()).isEqualTo(ScrapeFailure.TIMEOUT);
        assertThat(look.error()).isNull();
    }

    @Test
    void aConnectionResetIsClosed(Vertx vertx) throws Exception {
        FakeMember resetting =
                FakeMember.start(vertx, FakeAnswer.silence().thenClose(), new NetServerOptions().setSoLinger(0));
        failsBesideAGoodOne(vertx, resetting.named("bad"), TIMEOUT, ScrapeFailure.CLOSED);
    }

    @Test
    void aPortThatNobodyListensOnIsRefused(Vertx vertx) throws Exception {
        FakeMember dead = FakeMember.start(vertx, FakeAnswer.silence());
        MemberConfig gone = dead.named("bad");
        dead.die();
        failsBesideAGoodOne(vertx, gone, TIMEOUT, ScrapeFailure.REFUSED);
    }

    @Test
    void aNameThatDoesNotExistIsDns(Vertx vertx) throws Exception {
        MemberConfig nameless = new MemberConfig(
                "bad",
                "committee",
                URI.create("http://no-such-host.invalid:9100/metrics"),
                MemberConfig.Access.PLAIN,
                null);
        failsBesideAGoodOne(vertx, nameless, Duration.ofSeconds(18), ScrapeFailure.DNS);
    }

    @Test
    void aRedirectIsNotFollowed(Vertx vertx) throws Exception {
        FakeMember elsewhere = FakeMember.start(vertx, FakeAnswer.page(PAGE));
        failsBesideAGoodOne(
                vertx,
                FakeAnswer.status("302 Found", "Location: " + elsewhere.metrics() + "\r\n"),
                TIMEOUT,
                ScrapeFailure.REDIRECT);
        assertThat(elsewhere.requests()).isEmpty();
    }

    @Test
    void anAnswerThatSaysHowToAskBetterIsQuoted(Vertx vertx) throws Exception {
        FakeMember moved = FakeMember.start(vertx, FakeAnswer.status("301 Moved", "Location: /metrics/\r\n"));
        FakeMember secret = FakeMember.start(vertx, FakeAnswer.status("400 Bad Request", ""));
        ScrapeFixture scrape =
                scraping(vertx, cluster("acme", HARDLY_EVER, TIMEOUT, moved.named("moved"), secret.named("secret")));

        assertThat(List.of(scrape.nextLook(look -> true), scrape.nextLook(look -> true)))
                .extracting(Look::error)
                .containsExactlyInAnyOrder("status 301 to /metrics/", "status 400; the member may require https");
    }

    @Test
    void aServerErrorIsABadStatus(Vertx vertx) throws Exception {
        failsBesideAGoodOne(vertx, FakeAnswer.status("500 Oh No", ""), TIMEOUT, ScrapeFailure.BAD_STATUS);
    }

    @Test
    void aMemberThatWantsCredentialsIsUnauthorized(Vertx vertx) throws Exception {
        failsBesideAGoodOne(vertx, FakeAnswer.status("401 Unauthorized", ""), TIMEOUT, ScrapeFailure.UNAUTHORIZED);
    }

    @Test
    void whatIsNotHttpIsABadBody(Vertx vertx) throws Exception {
        failsBesideAGoodOne(
                vertx,
                FakeAnswer.raw(Buffer.buffer("SSH-2.0-OpenSSH_9.2\r\nhello there\r\n\r\n")),
                TIMEOUT,
                ScrapeFailure.BAD_BODY);
    }

    @Test
    void headersWithoutAnEndAreTooLarge(Vertx vertx) throws Exception {
        failsBesideAGoodOne(
                vertx,
                FakeAnswer.raw(
                        Buffer.buffer("HTTP/1.1 200 OK\r\n" + "X-Padding: aaaaaaaaaaaaaaaaaaaa\r\n".repeat(9000))),
                TIMEOUT,
                ScrapeFailure.TOO_LARGE);
    }

    @Test
    void aMemberThatHangsDoesNotDelayTheOthersNextTick(Vertx vertx) throws Exception {
        FakeMember hanging = FakeMember.start(vertx, FakeAnswer.silence());
        FakeMember good = FakeMember.start(vertx, FakeAnswer.page(PAGE));
        ScrapeFixture scrape = scraping(
                vertx, cluster("acme", OFTEN, Duration.ofMinutes(10), hanging.named("bad"), good.named("good")));
        for (int i = 0; i < 5; i++) {
            assertThat(scrape.nextLook(look -> true).member().name()).isEqualTo("good");
        }
        assertThat(hanging.requests()).hasSize(1);
    }
}
