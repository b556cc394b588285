package io.quorumwatch.state.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.state.verdict.VerdictUpdate.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VerdictTableTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final VerdictTable both = VerdictTable.EMPTY.with(update(Kind.COMPLETE, 0, firing("a", 0), firing("b", 0)));

    @Test
    void aHeartbeatWithoutVerdictsRepeatsTheTableAndCopiesNothing() {
        TableChange change = TableChange.applying(update(Kind.HEARTBEAT, 5), both);

        assertThat(change.after().entries()).isSameAs(both.entries());
        assertThat(change.transitions()).isEmpty();
        assertThat(change.published())
                .toIterable()
                .containsExactly(
                        firing("a", 0).repeatedAt(second(5)), firing("b", 0).repeatedAt(second(5)));
        assertThat(change.after().confirmedAt(both.entry("member-down", "a"))).isEqualTo(second(5));
    }

    @Test
    void aSubjectThatIsNoLongerReportedIsNotRepeatedAndExpiresAfterThreeHeartbeats() {
        TableChange change = TableChange.applying(update(Kind.COMPLETE, 5, firing("a", 5)), both);

        assertThat(change.published()).toIterable().extracting(Verdict::subject).containsExactly("a");
        assertThat(change.after().with(update(Kind.HEARTBEAT, 20)).verdicts()).hasSize(2);
        assertThat(change.after().with(update(Kind.HEARTBEAT, 25)).verdicts())
                .extracting(Verdict::subject)
                .containsExactly("a");
    }

    @Test
    void anotherWatchersHeartbeatExpiresNothing() {
        VerdictTable table = both.with(update(Kind.COMPLETE, 5))
                .with(new VerdictUpdate("kv", Concern.LEADER, Kind.HEARTBEAT, second(100), List.of()));

        assertThat(table.verdicts()).hasSize(2);
    }

    @Test
    void aForeignVerdictOutlastsACompleteHeartbeatAndIsNotRepeated() {
        TableChange change = TableChange.applying(
                update(Kind.COMPLETE, 60, firing("a", 60)),
                VerdictTable.EMPTY.with(update(Kind.FOREIGN, 0, firing(null, 0))));

        assertThat(change.after().verdicts()).hasSize(2);
        assertThat(change.published()).toIterable().extracting(Verdict::subject).containsExactly("a");
    }

    private static VerdictUpdate update(Kind kind, int second, Verdict... verdicts) {
        return new VerdictUpdate("kv", Concern.MEMBER, kind, second(second), List.of(verdicts));
    }

    private static Verdict firing(String subject, int second) {
        return new Verdict(
                "kv",
                Concern.MEMBER,
                "member-down",
                subject,
                VerdictState.FIRING,
                VerdictState.OK,
                Severity.WARNING,
                second(second),
                START,
                "member-down",
                Map.of());
    }

    private static Instant second(int second) {
        return START.plusSeconds(second);
    }
}
