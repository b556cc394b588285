package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What one member remembers about another counts for less than what the scrapes of all show. */
class FollowerReadinessTest {

    private static final String ALWAYS_HEARS =
            StarCluster.PROFILE.replace("field: /leader, how: present", "field: /id, how: present");

    @Test
    void aRememberedLeaderDoesNotCountWhileEveryMemberDeniesLeading() {
        StarCluster cluster = new StarCluster(ALWAYS_HEARS, 3, 3, 1);
        cluster.run(40);
        cluster.members.forEach(member -> member.fault = StarCluster.Fault.ISOLATED);
        cluster.run(20);

        assertThat(cluster.members).noneMatch(cluster::serves);
    }

    @Test
    void aLeaderThatIsNotWatchedCounts() {
        StarCluster cluster = new StarCluster(StarCluster.PROFILE, 3, 2, 1);
        cluster.run(40);
        cluster.leader = cluster.members.get(2);
        cluster.run(40);

        assertThat(cluster.members.subList(0, 2)).allMatch(cluster::serves);
    }

    @Test
    void aLeaderThatIsSlowToDropAFollowerDoesNotProveThatItRuns() {
        String profile = StarCluster.PROFILE.replace(
                "parameters: {", "parameters: {peer-timeout: {type: duration, default: 1m}, ");
        StarCluster cluster = new StarCluster(profile, 3, 3, 1);
        cluster.noticeSeconds = 50;
        cluster.run(40);
        StarCluster.Member victim = cluster.anyFollower();
        victim.fault = StarCluster.Fault.FROZEN;

        for (int step = 0; step < 8; step++) {
            cluster.run(10);
            assertThat(cluster.cause()).isEqualTo("member-frozen " + victim.name);
        }
    }

    @Test
    void aMemberListThatIsStillEmptyDisconnectsNobody() {
        String profile = StarCluster.PROFILE.replace(
                "list: /peers, id: /id, voter: true, healthy: /healthy",
                "list: /empty, id: /id, voter: true, healthy: {field: /healthy, missing: 0}");
        StarCluster cluster = new StarCluster(profile, 3, 3, 1);
        cluster.run(60);

        assertThat(profile).contains("/empty");
        assertThat(cluster.watch.fired()).isEmpty();
        assertThat(cluster.members).allMatch(cluster::serves);
    }
}
