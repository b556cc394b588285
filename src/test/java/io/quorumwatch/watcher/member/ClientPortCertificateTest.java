package io.quorumwatch.watcher.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.bus.ClientCheck.Outcome;
import io.quorumwatch.bus.ClientCheck.ServerCertificate;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.watcher.rule.JudgePanel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The certificate of a port that only client checks use. */
class ClientPortCertificateTest {

    private static final Profiles PROFILES = Profiles.load();
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final ClusterConfig cluster = TestClusters.of("c", "patroni", Map.of(), "m");
    private final JudgePanel panel = new JudgePanel(PROFILES.profile(cluster).plan(cluster));
    private Instant now = START;

    @ParameterizedTest
    @CsvSource({"300, true, WARNING", "23, true, PAGE", "23, false, WARNING", "-100, false, WARNING"})
    void pagesOnlyIfTheCheckVerifiesItAndResolvesOnRenewal(int hours, boolean verified, Severity severity) {
        assertThat(firing(passing(hours, verified))).singleElement().satisfies(verdict -> {
            assertThat(verdict.severity()).isEqualTo(severity);
            assertThat(verdict.evidence()).containsEntry("client_port", true).containsKey("expires_at");
        });

        assertThat(firing(passing(2000, verified))).isEmpty();
    }

    @Test
    void aRejectedCertificatePagesWithoutAKnownDate() {
        ClientCheck rejected =
                Records.clientCheck(Kind.CONNECT, Outcome.FAILED, START, 0.1, "expired", Fault.CERTIFICATE_EXPIRED);

        assertThat(firing(rejected)).extracting(Verdict::severity).containsExactly(Severity.PAGE);
    }

    @Test
    void theCertificateSurvivesTheEventBus() {
        MemberReading reading = reading(passing(5, true));

        assertThat(JsonForm.read(MemberReading.class, JsonForm.of(reading))).isEqualTo(reading);
    }

    private static ClientCheck passing(int hours, boolean verified) {
        return Records.clientCheck(Kind.CONNECT, Outcome.PASSED, START, 0.1, null)
                .withServerCertificate(new ServerCertificate(START.plus(Duration.ofHours(hours)), verified));
    }

    private MemberReading reading(ClientCheck check) {
        return MemberReading.failed("c", "m", "member", now, now, null, false)
                .with(Signals.NONE, MemberStatus.NONE.withChecks(List.of(check)));
    }

    private List<Verdict> firing(ClientCheck check) {
        for (int second = 0; second < 10; second++) {
            now = now.plusSeconds(1);
            var unused = panel.read(reading(check));
        }
        return panel.standing(now).stream()
                .filter(verdict -> verdict.firing() && verdict.condition().equals("certificate-expiring"))
                .toList();
    }
}
