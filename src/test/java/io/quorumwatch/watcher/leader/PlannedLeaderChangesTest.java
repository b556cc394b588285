package io.quorumwatch.watcher.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.Committee;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.channel.Approval;
import io.quorumwatch.watcher.rule.ConcernJudge;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The promise: exactly the unplanned leader changes count as churn. No scrape here reveals a restart, as with a replaced pod. */
class PlannedLeaderChangesTest {

    private final WatchPlan plan = Committee.of(3);
    private final ConcernJudge judge = new ConcernJudge(plan, LeaderWatcher.rules(plan));
    private ClusterState state = ClusterState.initial(plan);
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private List<Approval> approvals = List.of();
    private int leader = 1;

    /** The members' own count of changes; NaN where the system has none. */
    private double counter = Double.NaN;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void countsExactlyTheUnplannedChanges(int seed) {
        Random random = new Random(seed);
        counter = seed % 2 == 0 ? 1 : Double.NaN;
        run(5);
        int unplanned = 0;
        for (int step = 0; step < 30; step++) {
            int former = leader;
            switch (random.nextInt(5)) {
                case 0 -> {
                    approve(former);
                    changeLeader();
                }
                case 1 -> {
                    changeLeader();
                    approve(former);
                }
                case 2 -> approve(former);
                case 3 -> {
                    approve(former);
                    changeLeader();
                    changeLeader();
                    unplanned++;
                }
                default -> {
                    changeLeader();
                    unplanned++;
                }
            }
            approvals = List.of();
            run(1 + random.nextInt(10));
            assertThat(churn().number(Figures.LEADER_CHANGES))
                    .as("step %d", step)
                    .isEqualTo(unplanned);
        }
    }

    @Test
    void anApprovalOfAFollowerExcusesNothing() {
        run(5);
        approve(3);
        changeLeader();
        assertThat(churn().number(Figures.LEADER_CHANGES)).isOne();
    }

    @Test
    void aLateApprovalExcusesNothing() {
        run(5);
        changeLeader();
        run(120);
        approve(1);
        assertThat(churn().number(Figures.LEADER_CHANGES)).isOne();
    }

    @Test
    void theFirstLeaderOfAProcessIsNoChange() {
        counter = 0;
        run(5);
        counter = 1;
        run(5);
        assertThat(churn().number(Figures.LEADER_CHANGES)).isZero();
    }

    @Test
    void oneApprovalDoesNotHideChurnWhichSaysWhenItClears() {
        run(5);
        approve(1);
        for (int change = 0; change < 7; change++) {
            changeLeader();
        }
        assertThat(churn().firing()).isTrue();
        assertThat(churn().number(Figures.LEADER_CHANGES)).isEqualTo(6);

        run(Duration.between(now, churn().time(Figures.STANDS_UNTIL)).toSeconds() - 1);
        assertThat(churn().number(Figures.LEADER_CHANGES)).isEqualTo(5);
        run(1);
        assertThat(churn().number(Figures.LEADER_CHANGES)).isEqualTo(4);
    }

    private void approve(int member) {
        approvals = List.of(new Approval("acme", "server-" + member, now, now.plusSeconds(300)));
        run(2);
    }

    private void changeLeader() {
        leader = leader % 3 + 1;
        counter++;
        run(3);
    }

    private void run(long seconds) {
        for (long second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            for (int member = 1; member <= 3; member++) {
                state = state.with(
                        Committee.look(3, member, now)
                                .with(Signal.LEADS, member == leader ? 1 : 0)
                                .with(Signal.LEADER_CHANGES, counter)
                                .reading(),
                        approvals);
                judge.read(state);
            }
        }
    }

    private Verdict churn() {
        return judge.heartbeat(now).stream()
                .filter(Condition.LEADER_CHURN::isOf)
                .findFirst()
                .orElseThrow();
    }
}
