package io.quorumwatch.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.health.Reading;
import io.quorumwatch.incident.diagnosis.Case;
import io.quorumwatch.state.channel.Approval;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The last write is at second 10. The leader m1 is approved at second 15, and m2 leads from second 19. */
class PlannedHandoverTest {

    private static final Instant START = Instant.parse("2026-05-01T12:00:00Z");
    private static final Approval APPROVAL = new Approval("acme", "m1", START.plusSeconds(15), START.plusSeconds(600));

    @Test
    void theDowntimeOfAHealthyLeaderStartsNoEarlierThanItsApproval() {
        assertThat(downSince(List.of(), false)).isBefore(APPROVAL.from());
        assertThat(downSince(List.of(APPROVAL), false)).isEqualTo(APPROVAL.from());
    }

    @Test
    void anApprovalDoesNotShortenTheDowntimeOfAHungLeader() {
        assertThat(downSince(List.of(APPROVAL), true)).isBefore(APPROVAL.from()).isEqualTo(downSince(List.of(), true));
    }

    private static Instant downSince(List<Approval> approvals, boolean hangs) {
        ClusterState state = ClusterState.initial(Case.of("patroni", 3).plan());
        for (int second = 0; second < 25; second++) {
            String leader = second <= 15 ? "m1" : second < 19 ? "" : "m2";
            for (String name : List.of("m1", "m2", "m3")) {
                Reading scrape = Reading.of(name).at(START.plusSeconds(second));
                boolean stopping = name.equals("m1") && second > 15;
                MemberReading reading = hangs && name.equals("m1") && second > 10
                        ? scrape.failed(ScrapeFailure.TIMEOUT)
                        : scrape.with(Signal.IN_GROUP, stopping ? 0 : 1)
                                .with(Signal.LEADS, name.equals(leader) ? 1 : 0)
                                .with(Signal.HEARS_LEADER, stopping || leader.isEmpty() ? 0 : 1)
                                .with(Signal.BONDS, 2)
                                .with(Signal.COMMIT_INDEX, Math.min(second, 10))
                                .reading();
                state = state.with(reading, second < 15 ? List.of() : approvals);
            }
        }
        return state.timeline().downtimes().get(0).from();
    }
}
