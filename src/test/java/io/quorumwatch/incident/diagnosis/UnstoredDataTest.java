package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A restart that is advised at the wrong time loses data. */
class UnstoredDataTest {

    private final Case cluster = Case.of("netsy", 3);

    private String step() {
        var unused = cluster.ledger.evaluate(cluster.now());
        Incident open = Objects.requireNonNull(cluster.ledger.open());
        return open.causeOf(open.conditions().stream()
                        .filter(each -> "m1".equals(each.subject()))
                        .findFirst()
                        .orElseThrow())
                .next();
    }

    private void storageIsAway() {
        cluster.fires("object-storage-behind", null, Severity.WARNING, Map.of());
    }

    @Test
    void aDegradedMemberIsNotStartedAnewWhileItHoldsWhatIsNotStored() {
        cluster.firesFor("m1", "member-degraded");
        assertThat(step()).contains("restart m1");

        storageIsAway();

        assertThat(step())
                .doesNotContain("restart m1")
                .contains("Do not restart it until its records are in object storage");
    }

    @Test
    void everyStepThatRestartsComesAfterTheDataAreStored() {
        cluster.isSilent("m1").bonds(1, "m2", "m3").passes(15).firesFor("m1", "member-down");
        assertThat(step()).contains("restart m1").doesNotContain("object storage");

        storageIsAway();
        assertThat(step())
                .startsWith("Do not restart any running node until object storage has the Primary's records. ");
        cluster.passes(5);
        assertThat(step()).containsOnlyOnce("Do not restart any running node");

        cluster.calms("object-storage-behind", null);
        assertThat(step()).doesNotContain("Do not restart any node");
    }
}
