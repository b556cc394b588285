package io.quorumwatch.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.source.discovery.FormerLeaders.Risk;
import io.quorumwatch.state.verdict.VerdictTable;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SplitBrainReportsTest {

    private Severity severity = Severity.PAGE;
    private boolean undelivered;
    private long nanos;
    private final SplitBrainReports reports = new SplitBrainReports(
            cluster -> VerdictTable.EMPTY, cluster -> incident(), (cluster, member) -> undelivered, () -> nanos);

    @Test
    void aPageCountsOnceItHasBeenOpenAtAReceiverForLongEnough() {
        undelivered = true;
        assertThat(riskAfterWaiting("m0")).isEqualTo(Risk.UNREPORTED);

        undelivered = false;
        assertThat(reports.riskOf("db", "m0")).isEqualTo(Risk.UNREPORTED);
        assertThat(riskAfterWaiting("m0")).isEqualTo(Risk.REPORTED);
    }

    @Test
    void neitherAWarningNorAMissingVerdictDecidesAnything() {
        severity = Severity.WARNING;

        assertThat(riskAfterWaiting("m0")).isEqualTo(Risk.UNREPORTED);
        assertThat(riskAfterWaiting("m1")).isEqualTo(Risk.UNREPORTED);
    }

    private Risk riskAfterWaiting(String member) {
        var unused = reports.riskOf("db", member);
        nanos += SplitBrainReports.OPEN_FOR.toNanos();
        return reports.riskOf("db", member);
    }

    private Incident incident() {
        return new Incident(
                "db",
                "db-1",
                IncidentState.OPENED,
                Instant.EPOCH,
                Instant.EPOCH,
                null,
                severity,
                List.of(new IncidentCondition("split-brain-risk", "m0", severity, Instant.EPOCH, true, null)),
                List.of(new RankedCause(
                        "unknown", Likelihood.POSSIBLE, List.of(), List.of(), List.of(), List.of(), "")));
    }
}
