package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.client.Failure;
import io.quorumwatch.incident.IncidentAdvisor;
import io.quorumwatch.incident.TestAdvice;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.restart.DcsHealth;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Setup mistakes, members that do not serve, and conditions that have just ended. */
class FirstStepsTest {

    @ParameterizedTest
    @CsvSource({
        "Received fatal alert: certificate_required, client-certificate-required, cert-file",
        "Unsupported or unrecognized SSL message, wrong-scheme, http or https"
    })
    void aFailedHandshakeIsASetupMistake(String exception, String cause, String step) {
        RankedCause first = afterFailedScrape(
                ScrapeFailure.TLS, Failure.classify(new SSLException(exception)).message());

        assertThat(first.cause()).isEqualTo(cause);
        assertThat(first.next()).contains(step);
    }

    @ParameterizedTest
    @CsvSource({"BAD_STATUS, status 400", "CLOSED, closed without a response"})
    void httpOnATlsPortIsTheWrongScheme(ScrapeFailure failure, String error) {
        assertThat(afterFailedScrape(failure, error + "; the member may require https")
                        .cause())
                .isEqualTo("wrong-scheme");
    }

    @ParameterizedTest
    @CsvSource({"cut-off, network between m2 and m1", "lagging, log of m2", "stalled, log of m2", "unhealthy, log of m2"
    })
    void aMemberThatDoesNotServeGetsAStepForItsReason(String reason, String step) {
        Case.of("etcd", 3)
                .fires("member-not-serving", "m2", Severity.WARNING, Map.of("reason", reason))
                .ranking()
                .advises("unknown", step);
    }

    @ParameterizedTest
    @CsvSource({"apply-stalled", "connections-failing", "fsync-slow"})
    void aKnownCauseAlsoExplainsThatItsMemberDoesNotServe(String condition) {
        assertThat(causes(Case.of("etcd", 3).firesFor("m2", condition).firesFor("m2", "member-not-serving")))
                .singleElement()
                .satisfies(cause -> assertThat(cause.explains()).contains(condition, "member-not-serving"));
    }

    @ParameterizedTest
    @CsvSource({"apply-stalled, Check the disk", "certificate-expiring, Renew the certificate"})
    void aRepairedFaultLosesItsStepWhileItsConditionStillFires(String condition, String step) {
        Case cluster = Case.of("etcd", 3).firesFor("m2", condition);
        IncidentAdvisor tracker = new IncidentAdvisor(cluster.file(), ErrorBarrier.NONE);
        assertThat(causes(tracker, cluster).get(0).next()).contains(step);

        cluster.passes(10).fires(condition, "m2", Severity.WARNING, Map.of("recovering", true));

        assertThat(causes(tracker, cluster)).singleElement().satisfies(cause -> {
            assertThat(cause.recovered()).isTrue();
            assertThat(cause.next()).doesNotContain(step);
        });
    }

    private static RankedCause afterFailedScrape(ScrapeFailure failure, String error) {
        Case cluster = Case.without("etcd", 1);
        assertThat(cluster.file()
                        .read(MemberReading.failed(
                                "acme", "m1", "committee", Case.START, Case.START, failure, error, false)))
                .isTrue();
        return causes(cluster.firesFor("m1", "member-down")).get(0);
    }

    private static List<RankedCause> causes(Case cluster) {
        return causes(new IncidentAdvisor(cluster.file(), ErrorBarrier.NONE), cluster);
    }

    private static List<RankedCause> causes(IncidentAdvisor tracker, Case cluster) {
        return TestAdvice.of(tracker, cluster.file().verdicts().firing(cluster.now()), DcsHealth.UNKNOWN, cluster.now())
                .causes();
    }
}
