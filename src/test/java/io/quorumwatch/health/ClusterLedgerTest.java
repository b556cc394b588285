package io.quorumwatch.health;

import static io.quorumwatch.health.HealthScene.START;
import static io.quorumwatch.health.HealthScene.second;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClusterLedgerTest {

    private final ClusterLedger ledger = new ClusterLedger(Committee.of(3), START);

    @Test
    void knowsTheConfiguredMembersBeforeAnybodyHasLooked() {
        ClusterSnapshot view = ledger.snapshot(START);
        assertThat(view.members()).containsOnlyKeys("aggregator", "server-1", "server-2", "server-3");
        assertThat(member(view, "server-1").state()).isEqualTo(MemberState.UNKNOWN);
        assertThat(member(view, "server-1").up()).isFalse();
        assertThat(view.looked()).isFalse();
    }

    @Test
    void hasLookedOnceEveryLookHasEndedOneWayOrTheOther() {
        ledger.hear(Reading.of("server-1").reading());
        ledger.hear(Reading.of("server-2").failed(ScrapeFailure.REFUSED));
        ledger.hear(Reading.of("server-3").failed(ScrapeFailure.TIMEOUT));
        assertThat(ledger.snapshot(START).looked()).isFalse();
        ledger.hear(Reading.of("aggregator").reading());
        assertThat(ledger.snapshot(START).looked()).isTrue();
    }

    @Test
    void hasLookedAlsoWhenAMemberIsAddedLater() {
        ClusterLedger seen = Committee.wellSeen(3, START);
        assertThat(seen.snapshot(START).looked()).isTrue();
        seen.configure(Committee.of(5));
        assertThat(seen.snapshot(START).looked()).isTrue();
    }

    @Test
    void keepsTheLastPageOfAMemberThatIsNotSeenAnyMore() {
        MemberReading seen = Reading.of("server-1").with(Signal.LEADS, 1).reading();
        ledger.hear(seen);
        ledger.hear(Reading.of("server-1").at(second(1)).failed(ScrapeFailure.TIMEOUT));
        MemberSnapshot member = member(ledger.snapshot(second(4)), "server-1");
        assertThat(member.up()).isFalse();
        assertThat(member.lastSeen()).isSameAs(seen);
        assertThat(member.state()).isEqualTo(MemberState.UNKNOWN);
    }

    @Test
    void namesTheLeaders() {
        assertThat(Committee.wellSeen(3, START).snapshot(START).leaders()).containsExactly("server-1");
    }

    @Test
    void showsTheFiguresOfTheJudges() {
        ledger.hear(ok("quorum-margin", null, Map.of(Figures.FAILURE_TOLERANCE, 1)));
        ClusterSnapshot view = ledger.snapshot(START);
        assertThat(view.figure(Condition.QUORUM_MARGIN, Figures.FAILURE_TOLERANCE))
                .isEqualTo(1);
        assertThat(view.figure(Condition.QUORUM_MARGIN, Figures.LEADER)).isNull();
    }

    @Test
    void listsWhatIsNotInOrderAndSetsBlindSpotsApart() {
        ledger.hear(ok("leader-multiple", null, Map.of()));
        ledger.hear(Saying.firing(Severity.PAGE).verdict(START, START));
        ledger.hear(Saying.unknown("not-seen").about("leader-churn").verdict(START, START));
        ledger.hear(Saying.unknown("no-signal").about("attestation-expiring").verdict(START, START));
        ClusterSnapshot view = ledger.snapshot(START);
        assertThat(view.findings()).extracting(Verdict::condition).containsExactly("leader-churn", "leader-multiple");
        assertThat(view.blindSpots()).containsExactly("attestation-expiring");
    }

    @Test
    void ignoresALookThatWasUnderWayWhenItsMemberLeft() {
        ledger.configure(Committee.of(1));
        ledger.hear(Reading.of("server-3").reading());
        assertThat(ledger.snapshot(START).members()).doesNotContainKey("server-3");
    }

    @Test
    void takesOverAChangedConfigurationAndKeepsWhatItKnows() {
        ClusterLedger seen = Committee.wellSeen(3, START);
        seen.configure(Committee.named(
                "acme", List.of(Committee.member("server-1", "committee"), Committee.member("new", "committee"))));
        ClusterSnapshot view = seen.snapshot(START);
        assertThat(view.members()).containsOnlyKeys("new", "server-1");
        assertThat(member(view, "server-1").up()).isTrue();
    }

    @Test
    void seesAMemberAgainThatWasTakenOutAndPutBack() {
        ClusterLedger seen = Committee.wellSeen(3, START);
        seen.configure(Committee.of(2));
        seen.hear(Committee.look(3, 3, second(1)).reading());
        assertThat(seen.snapshot(second(1)).members()).doesNotContainKey("server-3");
        seen.configure(Committee.of(3));
        seen.hear(Committee.look(3, 3, second(2)).reading());
        assertThat(member(seen.snapshot(second(2)), "server-3").up()).isTrue();
    }

    @Test
    void keepsMembersThatAreWrittenDownHoweverLongNobodyHasLooked() {
        ClusterLedger seen = Committee.wellSeen(3, START);
        assertThat(seen.snapshot(second(3600)).members()).containsKeys("server-1", "server-2", "server-3");
    }

    private static Verdict ok(String condition, @Nullable String subject, Map<String, Object> evidence) {
        Saying saying = Saying.ok().by(Concern.RAFT).about(condition).with(evidence);
        return (subject == null ? saying : saying.on(subject)).verdict(START, START);
    }

    private static MemberSnapshot member(ClusterSnapshot view, String name) {
        return Objects.requireNonNull(view.members().get(name));
    }
}
