package io.quorumwatch.lab.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.bus.Action.Kind;
import io.quorumwatch.lab.testbed.Undo;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DefectTest {

    private final Defect fullDisk = new Defect(List.of("m1"), Set.of(Aspect.DISK), "", Undo.NOTHING);

    @Test
    void anInspectionMustExamineTheRightPartOfTheRightMember() {
        assertThat(fullDisk.isFoundBy(Action.of(Kind.INSPECT, List.of("m0", "m1"), Aspect.DISK)))
                .isTrue();
        assertThat(fullDisk.isFoundBy(Action.of(Kind.INSPECT, List.of("m0"), Aspect.DISK)))
                .isFalse();
        assertThat(fullDisk.isFoundBy(Action.of(Kind.INSPECT, List.of(), Aspect.DISK)))
                .isFalse();
        assertThat(fullDisk.isFoundBy(Action.of(Kind.INSPECT, List.of("m1"), Aspect.CPU)))
                .isFalse();
    }

    @Test
    void aDependencyNeedsNoMember() {
        assertThat(Defect.inDependency(Aspect.DCS, Undo.NOTHING)
                        .isFoundBy(Action.of(Kind.REPAIR, List.of(), Aspect.DCS)))
                .isTrue();
    }
}
