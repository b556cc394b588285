package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.RequestFailure.Kind;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.access.ClientOptions;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scrapes of plain ports that get their credentials only after a test, or on demand. */
@ExtendWith(VertxExtension.class)
class PortTestVertxTest {

    private static final FakeAnswer PAGE = FakeAnswer.pageAndAnnouncedClose(ScrapeFixture.PAGE);
    private static final FakeAnswer CLOSE = FakeAnswer.raw(Buffer.buffer()).thenClose();
    private static final Access ASSUMED = access(true, false);
    private static final String TEST = "HEAD /";
    private static final String SCRAPE = "GET /metrics with password";

    private final Vertx vertx;

    PortTestVertxTest(Vertx vertx) {
        this.vertx = vertx;
    }

    @ParameterizedTest
    @ValueSource(strings = {"200 OK", "401 Unauthorized", "403 Forbidden"})
    void aPlainPortIsTestedOnce(String status) throws Exception {
        FakeMember member = FakeMember.start(
                vertx,
                (socket, request) ->
                        (request.startsWith("HEAD") ? FakeAnswer.status(status, "") : PAGE).write(socket, request));
        ScrapeFixture scraper = scrape(member, ASSUMED, ScrapeFixture.TIMEOUT);

        assertThat(scraper.nextLook("a").failure()).isNull();
        assertThat(scraper.nextLook("a").failure()).isNull();
        assertThat(requests(member)).startsWith(TEST, SCRAPE, SCRAPE);
    }

    @Test
    void a400WithoutTlsMeansPlainHttp() throws Exception {
        int port = Waiting.await(vertx.createHttpServer()
                        .requestHandler(request -> {
                            var unused = request.response()
                                    .setStatusCode(request.headers().contains("Authorization") ? 200 : 400)
                                    .end(ScrapeFixture.PAGE);
                        })
                        .listen(0, "127.0.0.1"))
                .actualPort();
        MemberConfig member =
                new MemberConfig("a", "committee", URI.create("http://127.0.0.1:" + port + "/metrics"), ASSUMED, null);

        assertThat(scrape(member, ScrapeFixture.TIMEOUT).nextLook("a").failure())
                .isNull();
    }

    @Test
    void aWrittenSchemeIsNotTested() throws Exception {
        FakeMember member = FakeMember.start(vertx, PAGE);

        assertThat(scrape(member, access(false, false), ScrapeFixture.TIMEOUT)
                        .nextLook("a")
                        .failure())
                .isNull();
        assertThat(requests(member)).containsOnly(SCRAPE);
    }

    @Test
    void aFrozenPortTimesOutAndIsTestedAgain() throws Exception {
        FakeMember member = FakeMember.start(vertx, FakeAnswer.silence());
        ScrapeFixture scraper = scrape(member, ASSUMED, ScrapeFixture.SHORT_TIMEOUT);

        Look frozen = scraper.nextLook(look -> !member.requests().isEmpty() && kind(look) == Kind.TIMEOUT);
        assertThat(frozen.failure()).isNotNull();
        assertThat(requests(member)).containsOnly(TEST);

        member.answers(PAGE);
        var unused = scraper.nextLook(look -> look.failure() == null);
        assertThat(requests(member)).startsWith(TEST, TEST).contains(SCRAPE);
    }

    @Test
    void aStoppedMemberIsRefused() throws Exception {
        FakeMember member = FakeMember.start(vertx, PAGE);
        MemberConfig config = new MemberConfig("a", "committee", member.metrics(), ASSUMED, null);
        member.die();

        assertThat(kind(scrape(config, ScrapeFixture.TIMEOUT).nextLook("a"))).isEqualTo(Kind.REFUSED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCloseOrA400HasThePortTestedAgain(boolean closes) throws Exception {
        AtomicBoolean failed = new AtomicBoolean();
        FakeAnswer failure = closes ? CLOSE : FakeAnswer.status("400 Bad Request", "");
        FakeMember member = FakeMember.start(
                vertx,
                (socket, request) ->
                        (request.startsWith("GET") && !failed.getAndSet(true) ? failure : PAGE).write(socket, request));

        var unused = scrape(member, ASSUMED, ScrapeFixture.TIMEOUT).nextLook(look -> look.failure() == null);

        assertThat(requests(member)).startsWith(TEST, SCRAPE, TEST, SCRAPE);
    }

    @Test
    void aPasswordOnDemandFollowsA401WithinOneScrape() throws Exception {
        FakeMember member = FakeMember.start(
                vertx,
                (socket, request) -> (hasPassword(request) ? PAGE : FakeAnswer.status("401 Unauthorized", ""))
                        .write(socket, request));
        ScrapeFixture scraper = scrape(member, access(false, true), ScrapeFixture.TIMEOUT);

        assertThat(scraper.nextLook("a").failure()).isNull();
        assertThat(scraper.nextLook("a").failure()).isNull();
        assertThat(requests(member)).startsWith("GET /metrics", SCRAPE, SCRAPE);
    }

    @Test
    void thePrecautionsDoNotChangeTheHashInAReceiversId() {
        record Released(Object basicPassword, Object authorization, Object headers, Object proxy) {}
        Secret password = new Secret.Inline("password");
        ClientOptions.Authorization token = new ClientOptions.Authorization("Bearer", password);
        ClientOptions.Proxy proxy = new ClientOptions.Proxy(false, "proxy", 3128, null);

        assertThat(new ClientOptions(password, token, List.of(), proxy, true, true))
                .hasSameHashCodeAs(new Released(password, token, List.of(), proxy));
    }

    private ScrapeFixture scrape(FakeMember member, Access access, Duration timeout) throws Exception {
        return scrape(new MemberConfig("a", "committee", member.metrics(), access, null), timeout);
    }

    private ScrapeFixture scrape(MemberConfig member, Duration timeout) throws Exception {
        return ScrapeFixture.scraping(vertx, ScrapeFixture.cluster("kv", ScrapeFixture.OFTEN, timeout, member));
    }

    private static Access access(boolean schemeAssumed, boolean passwordOnDemand) {
        ClientOptions client = new ClientOptions(
                new Secret.Inline("password"), null, List.of(), null, schemeAssumed, passwordOnDemand);
        return new Access(null, "monitor", null, null, null, false, null, client);
    }

    private static Kind kind(Look look) {
        return Objects.requireNonNull(look.cause()).kind();
    }

    private static boolean hasPassword(String request) {
        return request.toLowerCase(Locale.ROOT).contains("authorization:");
    }

    private static List<String> requests(FakeMember member) {
        return member.requests().stream()
                .map(head -> head.substring(0, head.indexOf(" HTTP/")) + (hasPassword(head) ? " with password" : ""))
                .toList();
    }
}
