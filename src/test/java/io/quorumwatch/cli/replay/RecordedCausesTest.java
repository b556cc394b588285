package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.RequestFailure.Kind;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.Failure;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.testing.CustomProfiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RecordedCausesTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String SECRET = "0123456789abcdef";

    private static final ClientCheck.ServerCertificate CERTIFICATE = new ClientCheck.ServerCertificate(NOW, true);

    static Stream<RequestFailure> causes() {
        return Stream.of(
                RequestFailure.CONNECT_TIMEOUT,
                RequestFailure.ofStatus(403),
                RequestFailure.ofStatus(400).suggestingTls(),
                RequestFailure.HANDSHAKE_CLOSED.withKind(Kind.AGENT_CERTIFICATE),
                Failure.classify(new SSLException("Received fatal alert: certificate_expired")),
                Failure.whileReading(new IOException("Connection timed out")));
    }

    @ParameterizedTest
    @MethodSource("causes")
    void aReplayedReadingHasTheCauseAndTheServersExplanation(RequestFailure cause) throws Exception {
        VirtualWatch watch = new VirtualWatch(cluster(), NOW, unused -> FamilyFilter.NONE) {};
        watch.look(parse(record(cause)));

        assertThat(watch.clusterState().member("a").latest())
                .returns(cause, MemberReading::cause)
                .returns("sealed", MemberReading::complaint);
    }

    @Test
    void anExceptionThatTheRecorderDidNotRecognizeIsClassifiedAgain() throws Exception {
        RequestFailure actual = Failure.classify(new SocketException("Too many open files"));

        RecordedLook scrape =
                parse(record(RequestFailure.of(Kind.UNCLASSIFIED, null).withTrace(actual.trace())));

        assertThat(List.of(
                        scrape.cause(),
                        scrape.probe().connection().cause(),
                        scrape.checks().get(0).cause()))
                .containsOnly(actual);
        assertThat(scrape.checks().get(0).failed()).isFalse();
    }

    @Test
    void theRecordedKindAppliesIfTheExceptionNoLongerExists() throws Exception {
        String line = record(Failure.classify(new ConnectException())).replace("java.net.", "gone.");

        assertThat(parse(line).cause().kind()).isEqualTo(Kind.REFUSED);
        assertThat(parse(line.replace("\"kind\":\"refused", "\"kind\":\"newer")))
                .returns(null, RecordedLook::cause)
                .returns(ScrapeFailure.REFUSED, RecordedLook::failure);
    }

    @Test
    void aCheckKeepsTheServersCertificate() throws Exception {
        assertThat(parse(record(RequestFailure.TIMEOUT)).checks().get(0).serverCertificate())
                .isEqualTo(CERTIFICATE);
    }

    @Test
    void leavesOutTheSecretPartsOfTheUrl() throws Exception {
        assertThat(record(Failure.classify(new IOException("cannot get /" + SECRET))))
                .contains("cannot get")
                .doesNotContain(SECRET);
    }

    private static ClusterConfig cluster() throws Exception {
        return CustomProfiles.cluster(
                "extends: raft", "members: [{name: a, metrics: 'https://a.test/" + SECRET + "'}]");
    }

    /** The line of a scrape, probe and check that all failed for this cause. */
    private static String record(RequestFailure cause) throws Exception {
        var connection = new MemberStatus.Connection(NOW, cause.reason(), null, null, null, cause);
        var check = new ClientCheck(
                        ClientCheck.Kind.READ,
                        ClientCheck.Outcome.FAILED,
                        NOW,
                        1,
                        "error",
                        null,
                        cause,
                        null,
                        Map.of(),
                        null)
                .withServerCertificate(CERTIFICATE);
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (PagesWriter writer = new PagesWriter(file)) {
            writer.write(Look.failed("c", cluster().members().get(0), NOW, NOW, cause, false)
                    .withExplanation("sealed")
                    .withProbe(new ProbeResult(connection, Map.of()))
                    .withChecks(List.of(check)));
        }
        return new String(
                new GZIPInputStream(new ByteArrayInputStream(file.toByteArray())).readAllBytes(),
                StandardCharsets.UTF_8);
    }

    private static RecordedLook parse(String line) throws BadRecordingException {
        return new LookParser(Path.of("pages.jsonl")).parse(line, 1);
    }
}
