package io.quorumwatch.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorumwatch.lab.etcd.Etcd;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanTest {

    private final SystemUnderTest etcd = new Etcd(Path.of("etcd"));
    private final List<Fault> faults = etcd.faults();

    @Test
    void aDefaultRunHasEveryKindAndPairsOnBothSizes() {
        List<Plan> plans = Plan.draw(faults, List.of(), 60, 3);
        assertThat(plans.stream()
                        .filter(plan -> plan.faults().size() == 1)
                        .map(plan -> plan.faults().get(0)))
                .containsAll(faults);
        assertThat(plans.stream().filter(plan -> plan.faults().size() == 2).map(Plan::size))
                .contains(3, 5);
        assertThat(plans).extracting(Plan::restart).contains(Plan.RestartTime.values());
    }

    @Test
    void theSeedDecidesThePlan() {
        assertThat(Plan.draw(faults, List.of(), 60, 3))
                .isEqualTo(Plan.draw(faults, List.of(), 60, 3))
                .isNotEqualTo(Plan.draw(faults, List.of(), 60, 4));
    }

    @Test
    void aFixedRunHasEachKindOnceOnThreeMembers() {
        List<Fault> scenarios = Systems.named("vault", Path.of("vault")).faults();
        List<Plan> plans = Plan.fixed(scenarios, List.of(), 1);
        assertThat(plans).flatExtracting(Plan::faults).isEqualTo(scenarios);
        assertThat(plans).extracting(Plan::size).containsOnly(3);
    }

    @Test
    void everyKindHasAcceptedCauses() {
        for (String name : Systems.names()) {
            SystemUnderTest system = Systems.named(name, Path.of(name));
            assertThat(system.faults())
                    .allSatisfy(fault ->
                            assertThat(system.acceptedCauses(fault.kind())).isNotEmpty());
        }
    }

    @Test
    void rejectsUnknownKindsAndImpossiblePairs() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Plan.draw(faults, List.of("kil"), 1, 1))
                .withMessageContainingAll("unknown kind 'kil'", "kill-leader");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Plan.draw(faults, List.of("kill-all+lossy"), 1, 1))
                .withMessageContaining("cannot combine");
    }
}
