package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import io.quorumwatch.config.MemberConfig;
import io.vertx.core.Future;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerCertificatesTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final URI CONFIGURED = URI.create("https://10.0.0.1:2380");

    private final List<URI> contacted = new ArrayList<>();
    private PeerCertificate presented =
            new PeerCertificate(CONFIGURED.toString(), START.plus(Duration.ofDays(90)), false, null);
    private final PeerCertificates certificates = new PeerCertificates(
            (url, onChain) -> {
                contacted.add(url);
                return Future.succeededFuture(presented);
            },
            () -> List.of(new MemberConfig(
                    "m1", "member", URI.create("http://10.0.0.1:2379/metrics"), MemberConfig.Access.PLAIN, null)),
            Duration.ofSeconds(10));

    @Test
    void contactsOnlyTheHostsOfConfiguredMembers() {
        certificates.listed(List.of(CONFIGURED, URI.create("https://elsewhere.test:2380")), START);

        assertThat(contacted).containsExactly(CONFIGURED);
        assertThat(certificates.results())
                .containsExactly(
                        presented,
                        PeerCertificate.skipped(
                                "https://elsewhere.test:2380", "no member is scraped directly at that host"));
    }

    @Test
    void aPortThatMayBePlainGetsOneHandshake() {
        presented = PeerCertificate.skipped("tls://10.0.0.1:3888", PeerHandshake.NO_TLS);

        listElectionPortDuringAFault(900);

        assertThat(contacted).containsExactly(URI.create("tls://10.0.0.1:3888"));
    }

    @Test
    void neitherAFaultNorAnotherNameExpeditesTheCheckOfAnElectionPort() {
        presented = new PeerCertificate("tls://10.0.0.1:3888", presented.expiry(), true, null);

        listElectionPortDuringAFault(600);

        assertThat(contacted).hasSize(3);
    }

    private void listElectionPortDuringAFault(int seconds) {
        for (int second = 0; second <= seconds; second++) {
            certificates.mayUseTls(CONFIGURED, 3888, START.plusSeconds(second));
            certificates.expedite(START.plusSeconds(second));
        }
    }

    @Test
    void checksAQuietClusterEveryFiveMinutes() {
        probe(0, 600);

        assertThat(contacted).hasSize(3);
    }

    @Test
    void neverChecksMoreOftenThanTheProbeInterval() {
        for (int second = 0; second < 60; second++) {
            certificates.listed(List.of(CONFIGURED), START.plusSeconds(second));
            certificates.expedite(START.plusSeconds(second));
        }

        assertThat(contacted).hasSize(6);
    }

    @Test
    void seesTheRenewalOfAnInvalidCertificateWithTheNextProbe() {
        PeerCertificate renewed = presented;
        presented = new PeerCertificate(CONFIGURED.toString(), START, false, null);
        probe(0, 0);
        presented = renewed;
        probe(10, 10);

        assertThat(certificates.results()).containsExactly(renewed);
    }

    @Test
    void keepsAResultThroughAnOutageButNotForever() {
        PeerCertificate read = presented;
        probe(0, 0);
        presented = PeerCertificate.skipped(CONFIGURED.toString(), "closed");

        probe(10, 600);
        assertThat(certificates.results()).containsExactly(read);
        probe(610, 1200);
        assertThat(certificates.results()).containsExactly(presented);
    }

    @Test
    void retriesAFailedHandshakeSoonButNotForever() {
        presented = PeerCertificate.skipped(CONFIGURED.toString(), "closed");

        probe(0, 10);
        assertThat(contacted).hasSize(2);
        probe(20, 290);
        assertThat(contacted).hasSize(6);
    }

    @Test
    void forgetsAUrlThatIsNoLongerListed() {
        probe(0, 0);
        certificates.listed(List.of(), START.plusSeconds(40));

        assertThat(certificates.results()).isEmpty();
    }

    private void probe(int from, int to) {
        for (int second = from; second <= to; second += 10) {
            certificates.listed(List.of(CONFIGURED), START.plusSeconds(second));
        }
    }
}
