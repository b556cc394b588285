package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.cli.replay.StarCluster.Fault;
import io.quorumwatch.cli.replay.StarCluster.Member;
import io.quorumwatch.incident.summary.IncidentSummary;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The durations of an incident are those that the clients of a modelled cluster felt. */
@Tag("simulation")
class DowntimeTest {

    private StarCluster cluster = start(1);
    private int leaderlessSeconds;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void downtimeIsTheTimeWithoutALeader(long seed) {
        Random random = new Random(seed);
        cluster = start(seed);
        cluster.noticeSeconds = 2 + random.nextInt(8);
        Fault fault = random.nextBoolean() ? Fault.KILLED : Fault.FROZEN;
        Member follower = cluster.anyFollower();
        cluster.leader.fault = fault;
        follower.fault = random.nextBoolean() ? Fault.KILLED : Fault.NONE;
        run(30 + random.nextInt(60));
        repair();
        run(60);

        assertThat(latest().durations().downMs()).isCloseTo(leaderlessSeconds * 1000L, within(4000L));
        assertThat(latest().durations().outages()).isEqualTo(1);
    }

    @Test
    void aFailoverNamesBothLeaders() {
        cluster.leader.fault = Fault.FROZEN;
        run(40);

        assertThat(text())
                .startsWith("star is serving again after ")
                .contains("The leader changed from m1 to " + cluster.leader.name + " (seen at 00:00:");
    }

    @Test
    void aPowerCutIsStatedAsUnseenTime() {
        cluster.members.forEach(member -> member.fault = Fault.FROZEN);
        run(75);
        assertThat(text()).startsWith("star may not be serving: m1, m2 and m3 do not respond to the agent");
        repair();
        run(60);

        assertThat(latest().resolved()).isTrue();
        assertThat(latest().durations().unseenMs()).isCloseTo(75_000, within(4000L));
        assertThat(text()).contains("was in an unknown state for 1 min 1");
    }

    @Test
    void theThirdShortOutageIsAWarningThatCountsThem() {
        cluster.noticeSeconds = 7;
        for (int pause = 1; pause <= 3; pause++) {
            assertThat(cluster.watch.incidents())
                    .flatMap(Incident::conditions)
                    .noneMatch(each -> each.condition().equals("outages-repeated"));
            cluster.leader.fault = Fault.FROZEN;
            run(14);
            repair();
            run(26);
        }

        assertThat(latest().conditions())
                .filteredOn(each -> each.condition().equals("outages-repeated"))
                .extracting(IncidentCondition::firing, IncidentCondition::severity)
                .containsExactly(tuple(true, Severity.WARNING));
        assertThat(latest().durations().downMs()).isCloseTo(leaderlessSeconds * 1000L, within(5000L));
        assertThat(text()).contains("(3 outages, ");

        run(700);
        assertThat(latest().resolved()).isTrue();
    }

    @Test
    void theFailoversOfARolloutThatReplacesItsPodsAreNoRepeatedOutages() {
        cluster.noticeSeconds = 7;
        for (int pod = 1; pod <= 4; pod++) {
            Member leader = cluster.leader;
            leader.fault = Fault.FROZEN;
            run(14);
            cluster.watch.replace(leader.name);
            repair();
            run(26);
        }

        assertThat(cluster.watch.clusterState().timeline().downtimes()).hasSize(4);
        assertThat(cluster.watch.incidents())
                .flatMap(Incident::conditions)
                .noneMatch(each -> each.condition().equals("outages-repeated"));
    }

    @Test
    void aFollowerThatFailsIsNoDowntime() {
        cluster.anyFollower().fault = Fault.FROZEN;
        run(40);
        repair();
        run(60);

        assertThat(latest().durations().downMs()).isZero();
        assertThat(latest().durations().unseenMs()).isZero();
    }

    @Test
    void theWaitForAMemberToStayStableIsNoDegradedTime() {
        cluster.anyFollower().fault = Fault.ISOLATED;
        run(40);
        repair();
        run(90);

        assertThat(latest().resolved()).isTrue();
        assertThat(latest().durations().degradedMs()).isCloseTo(40_000, within(6000L));
    }

    private static StarCluster start(long seed) {
        StarCluster started = new StarCluster(StarCluster.PROFILE, 3, 3, seed);
        started.run(20);
        return started;
    }

    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            cluster.run(1);
            leaderlessSeconds += cluster.leader == null ? 1 : 0;
        }
    }

    private void repair() {
        cluster.members.forEach(member -> member.fault = Fault.NONE);
    }

    private Incident latest() {
        List<Incident> incidents = cluster.watch.incidents();
        return incidents.get(incidents.size() - 1);
    }

    private String text() {
        Incident incident = latest().renamed("star");
        return new IncidentSummary(incident, cluster.watch.clusterState().plan()).text();
    }
}
