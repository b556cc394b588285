package io.quorumwatch.source.scrape;

import static io.quorumwatch.source.scrape.ScrapeFixture.HARDLY_EVER;
import static io.quorumwatch.source.scrape.ScrapeFixture.SHORT_TIMEOUT;
import static io.quorumwatch.source.scrape.ScrapeFixture.TIMEOUT;
import static io.quorumwatch.source.scrape.ScrapeFixture.asked;
import static io.quorumwatch.source.scrape.ScrapeFixture.scraping;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.rpc.AnswerParser;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Scrapes that post a request. */
@ExtendWith(VertxExtension.class)
class InquiryVertxTest {

    private final Queue<String> questions = new ConcurrentLinkedQueue<>();

    /** A member that hears each question, and answers as it is told. */
    private MemberConfig member(Vertx vertx, BiConsumer<HttpServerRequest, String> answer) throws Exception {
        HttpServer server = vertx.createHttpServer()
                .requestHandler(request -> request.bodyHandler(body -> {
                    questions.add(request.method() + " " + request.getHeader("content-type") + " " + body);
                    answer.accept(request, body.toString());
                }))
                .listen(0, "127.0.0.1")
                .await(Waiting.SECONDS, TimeUnit.SECONDS);
        URI address = URI.create("http://127.0.0.1:" + server.actualPort());
        return new MemberConfig("node", "chain", address, MemberConfig.Access.PLAIN, null);
    }

    private static void answer(HttpServerRequest request, String question) {
        request.response().end("{\"id\": " + question + ", \"result\": null}").onFailure(gone -> {});
    }

    private static List<String> answered(Look look) {
        return look.page().samples().stream()
                .filter(sample -> sample.name().equals(AnswerParser.ANSWER))
                .map(sample -> String.valueOf(sample.labels().get("id")))
                .toList();
    }

    @Test
    void postsTheRequestAndParsesTheResponse(Vertx vertx) throws Exception {
        MemberConfig node = member(vertx, InquiryVertxTest::answer);
        Look look = scraping(vertx, asked(HARDLY_EVER, TIMEOUT, node)).nextLook("node");

        assertThat(look.failure()).isNull();
        assertThat(answered(look)).containsExactly("1");
        assertThat(questions).containsExactly("POST application/json 1");
    }

    @Test
    void aMemberThatAnswersNothingIsNotSeen(Vertx vertx) throws Exception {
        MemberConfig node = member(vertx, (request, question) -> {});
        Look look = scraping(vertx, asked(HARDLY_EVER, SHORT_TIMEOUT, node)).nextLook("node");

        assertThat(look.failure()).isEqualTo(ScrapeFailure.TIMEOUT);
        assertThat(look.page().samples()).isEmpty();
    }

    @Test
    void aMemberThatClosesTheConnectionIsNotSeen(Vertx vertx) throws Exception {
        MemberConfig node = member(vertx, (request, question) -> {
            var unused = request.connection().close();
        });
        Look look = scraping(vertx, asked(HARDLY_EVER, TIMEOUT, node)).nextLook("node");

        assertThat(look.failure()).isEqualTo(ScrapeFailure.CLOSED);
    }
}
