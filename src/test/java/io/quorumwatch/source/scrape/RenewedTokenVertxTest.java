package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.CustomProfiles;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A mock that refuses an old token with status 500 and keeps the connection, as Nomad does. */
class RenewedTokenVertxTest {

    private static final String PROFILE = """
            pages: {format: none}
            requests:
              status: {path: /status, statuses: [503], denied: [ACL token expired]}
              list: {path: /list, statuses: [503], every: 2s}
            signals:
              leads: [{request: status, field: /leads}]
              term: [{request: list, field: /term}]
            """;

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private final List<MemberReading> readings = new CopyOnWriteArrayList<>();
    private final Set<Integer> connections = ConcurrentHashMap.newKeySet();
    private final Set<String> accepted = ConcurrentHashMap.newKeySet();
    private volatile String validToken = "old";
    private volatile String error = "rpc error: ACL token expired";
    private Path tokenFile;

    @BeforeEach
    void scrape(@TempDir Path directory) throws IOException {
        tokenFile = Files.writeString(directory.resolve("token"), "old");
        int port = time.await(time.vertx()
                        .createHttpServer()
                        .requestHandler(this::respond)
                        .listen(0, "127.0.0.1"))
                .actualPort();
        ClusterConfig cluster = CustomProfiles.cluster(
                PROFILE,
                "bearer-token-file: '%s', members: [{name: m, metrics: 'http://127.0.0.1:%d'}]"
                        .formatted(tokenFile, port));
        MemberScraper scraper = new MemberScraper(
                Profiles.load()::readerFor, readings::add, (scrape, bytes, took) -> {}, ScrapeFixture.SETTINGS, time);
        time.await(time.vertx().deployVerticle(scraper));
        time.await(scraper.apply(List.of(cluster)));
        time.eventually("it is scraped", () -> assertThat(readings).isNotEmpty());
    }

    private void respond(HttpServerRequest request) {
        connections.add(request.remoteAddress().port());
        boolean valid = ("Bearer " + validToken).equals(request.getHeader("Authorization"));
        if (valid) {
            accepted.add(request.path() + " " + validToken);
        }
        var unused =
                request.response().setStatusCode(valid ? 503 : 500).end(valid ? "{\"leads\": 1, \"term\": 2}" : error);
    }

    private void renew() throws IOException {
        Files.writeString(tokenFile, "new");
        validToken = "new";
        time.run(Duration.ofSeconds(10));
    }

    @Test
    void aDenialIsRetriedWithTheRenewedTokenAtOnce() throws IOException {
        renew();

        assertThat(accepted).contains("/status new", "/list new");
        assertThat(readings).allMatch(each -> each.failure() == null);
    }

    @Test
    void anyOtherErrorCostsOneScrape() throws IOException {
        error = "no such session";

        renew();

        assertThat(accepted).contains("/status new", "/list new");
        assertThat(readings)
                .filteredOn(each -> each.failure() != null)
                .extracting(MemberReading::failure)
                .containsExactly(ScrapeFailure.BAD_STATUS);
    }

    @Test
    void aTokenWithoutASuccessorIsADenialInTheServersWords() {
        validToken = "none";

        time.run(Duration.ofSeconds(3));

        MemberReading latest = readings.get(readings.size() - 1);
        assertThat(latest.failure()).isEqualTo(ScrapeFailure.UNAUTHORIZED);
        assertThat(latest.complaint()).isEqualTo(error);
    }

    @Test
    void anErrorStatusThatTheRequestAcceptsKeepsItsConnection() {
        time.run(Duration.ofSeconds(3));
        Set<Integer> before = Set.copyOf(connections);
        int scrapes = readings.size();

        time.run(Duration.ofSeconds(3));

        assertThat(readings).hasSizeGreaterThan(scrapes);
        assertThat(connections).isEqualTo(before);
    }
}
