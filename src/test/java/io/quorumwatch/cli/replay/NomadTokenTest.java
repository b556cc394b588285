package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import org.junit.jupiter.api.Test;

/** Real Nomad servers that refuse the agent's expired token with status 500, while they serve. */
class NomadTokenTest {

    @Test
    void anExpiredTokenIsQuotedAndIsNoOutage() {
        Replayed replayed = Replayed.of("recordings/nomad/token-expired");
        Incident incident = replayed.incidentAt(32);

        assertThat(incident.impact().service()).isEqualTo(Impact.Service.UNKNOWN);
        assertThat(incident.causes().get(0).next()).contains("bearer-token-file", "ACL token expired");
        assertThat(replayed.healthAt(Replayed.END)).isEqualTo(HealthStatus.READY);
    }
}
