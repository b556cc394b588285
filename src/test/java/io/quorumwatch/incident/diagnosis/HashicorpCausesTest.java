package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.bus.Likelihood.LIKELY;
import static io.quorumwatch.bus.Likelihood.VERY_LIKELY;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.cli.replay.Replayed;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.profile.Profiles;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Causes and next steps for Vault, Nomad and Consul with production settings. The recordings are of real servers. */
@Tag("simulation")
class HashicorpCausesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            vault/default-telemetry    | metrics-disabled     | prometheus_retention_time;unauthenticated_metrics_access
            vault/rate-limited         | scrapes-rate-limited | rate_limit_exempt_paths
            vault/removed-node         | node-removed         | cannot be unsealed;keep a copy;quorumwatch recover
            vault/uninitialized        | node-uninitialized   | data volume;quorumwatch recover;Do not run `vault operator init`
            vault/leader-disk-full     | network-partition    | check the disk of vault-3
            nomad/empty-data-directory | member-restarted     | why it restarted
            nomad/connection-limit     | connections-failing  | http_max_conns_per_client
            """)
    void namesTheCauseAndItsRemedy(String recording, String cause, String phrases) {
        List<RankedCause> causes = Replayed.of("recordings/" + recording).incidents().stream()
                .flatMap(incident -> incident.causes().stream())
                .toList();

        assertThat(causes.get(0).cause()).isEqualTo(cause);
        assertThat(causes.get(0).next()).containsSubsequence(phrases.split(";"));
        assertThat(causes)
                .extracting(RankedCause::cause)
                .doesNotContain("wrong-url", "credentials-rejected", "node-sealed", "unknown");
    }

    @ParameterizedTest
    @CsvSource({
        "prometheus is not enabled, metrics-disabled",
        "Client sent an HTTP request to an HTTPS server., wrong-scheme"
    })
    void vaultsExplanationDecidesWhatStatus400Means(String complaint, String cause) {
        Case cluster = Case.without("vault", 1);
        MemberReading rejected = new MemberReading(
                "acme",
                "m1",
                "committee",
                Case.START,
                Case.START,
                ScrapeFailure.BAD_STATUS,
                false,
                false,
                new Signals.Builder().build(),
                Map.of(),
                null,
                null,
                null,
                "status 400; the member may require https",
                complaint,
                MemberStatus.NONE,
                null);
        assertThat(cluster.file().read(rejected)).isTrue();
        assertThat(new SetupDiagnosis().consider(cluster.file(), cluster.now()))
                .extracting(Hypothesis::cause)
                .containsExactly(cause);
    }

    @Test
    void aRemovedNodeKeepsItsDataWhileTheOthersAreNotHealthy() {
        Case.of("vault", 3)
                .refuses("m2")
                .passes(1)
                .firesFor("m3", "node-removed")
                .ranking()
                .advises("node-removed", "keep its data")
                .saysNothingOf("quorumwatch recover");
    }

    @Test
    void aRestartExcusesRejectedCredentialsWhilePeersAcceptThem() {
        Case cluster = restartedAndRejecting();
        cluster.ranking().begins("member-restarted", LIKELY, "m3").doesNotName("credentials-rejected");
        cluster.passes(60).ranking().begins("member-restarted", LIKELY, "m3").doesNotName("credentials-rejected");
    }

    @Test
    void aRestartDoesNotExcuseCredentialsThatARunningMemberRejects() {
        restartedAndRejecting()
                .fails(ScrapeFailure.UNAUTHORIZED, "m2")
                .passes(1)
                .ranking()
                .begins("credentials-rejected", VERY_LIKELY, "m3");
    }

    private static Case restartedAndRejecting() {
        return Case.of("nomad", 3)
                .refuses("m3")
                .passes(2)
                .fails(ScrapeFailure.UNAUTHORIZED, "m3")
                .passes(2)
                .firesFor("m3", "member-down");
    }

    @Test
    void theStepForAMemberThatIsNoLongerConfiguredNamesNoOther() {
        Case.of("nomad", 3)
                .firesFor("m5", "member-down")
                .ranking()
                .advises("unknown", "m5 is no longer in the agent's configuration")
                .saysNothingOf("m1");
    }

    @Test
    void theStepForTheAgentsOwnCertificateNamesItsSetting() {
        Case.of("nomad", 3)
                .fires("certificate-expiring", "m1", Severity.WARNING, Map.of("client_certificate", true))
                .ranking()
                .advises("certificate-expiring", "agent's own client certificate (`tls.cert-file`");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            consul | member-stopped          | server_rejoin_age_max
            consul | member-stopped.removed  | server_rejoin_age_max
            consul | quorum-lost.first       | server_rejoin_age_max
            consul | connections-failing     | http_max_conns_per_client
            consul | member-never-joined     | can lose data
            nomad  | member-never-joined     | can lose data
            nomad  | unmonitored-member-down | before Nomad 1.8
            nomad  | autopilot-unhealthy     | before Nomad 1.8
            """)
    void everyAlternativeOfARemedyNamesItsLimit(String profile, String key, String phrase) {
        Set<String> otherFaults = Set.of("detail.accepting", "detail.unanswered", "detail.failure=dns");
        List<Remedy> remedies = Runbook.of(Profiles.load().profile(profile).catalogue())
                .remedies()
                .get(key);
        assertThat(remedies)
                .filteredOn(remedy -> Collections.disjoint(remedy.requires(), otherFaults))
                .filteredOn(remedy -> !remedy.template().equals(remedy.check()))
                .isNotEmpty()
                .allSatisfy(remedy -> assertThat(remedy.template()).contains(phrase));
    }

    @Test
    void aFollowerThatLagsPagesLaterThanOneThatIsStuck() {
        assertThat(Stream.of("vault", "nomad", "consul")
                        .map(profile -> Case.without(profile, 5).plan()))
                .allSatisfy(plan -> assertThat(requireNonNull(plan.timing(Condition.MEMBER_LAGGING))
                                .pageAfter())
                        .isGreaterThan(requireNonNull(plan.timing(Condition.CATCH_UP_STUCK))
                                .pageAfter()));
    }
}
