package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.bus.Likelihood.VERY_LIKELY;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.RequestFailure.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentDiagnosisTest {

    @ParameterizedTest
    @CsvSource({
        "AGENT_CERTIFICATE, agent-certificate-invalid",
        "AGENT_FILE, agent-file-unusable",
        "AGENT_DESCRIPTORS, agent-descriptors-exhausted",
        "AGENT_ADDRESS, agent-address-unavailable",
        "AGENT_CLOCK, agent-clock-differs",
        "DNS, agent-dns-failing"
    })
    void theAgentsOwnFaultExplainsItsFailedConnections(Kind kind, String cause) {
        RequestFailure failure = RequestFailure.of(kind, "error");
        MemberStatus status = MemberStatus.of(
                new MemberStatus.Connection(Case.START, failure.reason(), failure.detail(), null, null, failure));

        Case.of("vault", 3)
                .status(status, "m2")
                .passes(15)
                .firesFor("m2", "connections-failing")
                .firesFor("m2", "client-check-failing")
                .ranking()
                .begins(cause, VERY_LIKELY, "m2");
    }

    @Test
    void aChecksDnsErrorCountsOnlyIfItIsFromAfterTheMembersReturn() {
        Case returned = Case.of("consul", 3)
                .passes(5)
                .refuses("m2")
                .passes(20)
                .answers("m2")
                .status(failedLookupAt(50), "m2")
                .passes(2)
                .firesFor("m2", "client-check-failing");
        returned.ranking().doesNotName("agent-dns-failing");

        returned.passes(3)
                .status(failedLookupAt(59), "m2")
                .passes(1)
                .ranking()
                .begins("agent-dns-failing", VERY_LIKELY, "m2");
    }

    private static MemberStatus failedLookupAt(int second) {
        RequestFailure failure = RequestFailure.of(Kind.DNS, "no such host");
        return MemberStatus.NONE.withChecks(List.of(new ClientCheck(
                ClientCheck.Kind.READ,
                ClientCheck.Outcome.FAILED,
                Case.START.plusSeconds(second),
                0,
                failure.message(),
                null,
                failure,
                null,
                Map.of(),
                null)));
    }

    @Test
    void zooKeepersLimitPerAddressIsOneCauseWithTheFailingCheck() {
        Case.of("zookeeper", 3)
                .passes(15)
                .firesFor("m2", "client-check-failing")
                .passes(10)
                .firesFor("m2", "connections-rejected")
                .ranking()
                .begins("connections-rejected", VERY_LIKELY, "m2")
                .advises("connections-rejected", "maxClientCnxns")
                .doesNotName("client-check-failing");
    }

    @Test
    void aProxyIsNotBlamedForAMemberThatItsPeersHaveLost() {
        Case.of("etcd", 3)
                .respondsWithStatus(500, "m2")
                .bonds(1, "m1", "m3")
                .passes(15)
                .firesFor("m2", "member-down")
                .ranking()
                .begins("member-stopped", VERY_LIKELY, "m2");
    }
}
