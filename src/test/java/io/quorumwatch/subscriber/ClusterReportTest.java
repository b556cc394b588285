package io.quorumwatch.subscriber;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.incident.diagnosis.Case;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ClusterReportTest {

    /** The journal stores no summary, so a redeployed agent has none until it evaluates the incident. */
    @Test
    void anIncidentWithoutASummaryGetsThatOfTheService() {
        Case cluster = Case.of(3).firesFor("m2", "member-lagging");
        Incident incident = Objects.requireNonNull(cluster.ledger.evaluate(cluster.now()));
        Impact.Service service = Objects.requireNonNull(incident.impact()).service();
        JsonObject reply = new ClusterReport("acme", service, HealthStatus.AFFECTED, null, incident).toJson();
        reply.getJsonObject("incident").remove("summary");

        assertThat(ClusterReport.fromJson(reply).incident())
                .extracting(Incident::summary)
                .isEqualTo("acme is serving.");
    }
}
