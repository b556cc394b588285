package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.cli.replay.SignalCluster.Member;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.MessageComposer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Neither of two equal partitions is the one that is cut off, so the step names both. */
@Tag("simulation")
class EvenSplitTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | between m0 and m1.
            4 | between one half (m0, m1) and the other (m2, m3).
            6 | between one half (m0, m1, m2) and the other (m3, m4, m5).
            """)
    void theStepNamesBothHalves(int size, String sides) {
        SignalCluster cluster = new SignalCluster("profile: etcd", size);
        connectOnly(cluster, cluster.members);
        cluster.run(30);

        splitInHalves(cluster);
        cluster.run(60);

        assertThat(step(cluster)).contains(sides);
    }

    /** Four voters tolerate the loop, so its repair would not end the outage. */
    @Test
    void aCrashLoopDoesNotHideTheSplit() {
        SignalCluster cluster = new SignalCluster("profile: etcd", 4);
        connectOnly(cluster, cluster.members);
        cluster.run(30);
        Member looping = cluster.member(3);
        for (int crash = 0; crash < 3; crash++) {
            looping.stop();
            cluster.run(3);
            looping.start();
            cluster.run(6);
        }
        assertThat(step(cluster)).contains("m3").doesNotContain("network");

        splitInHalves(cluster);
        looping.stop();
        cluster.run(3);
        looping.failure = ScrapeFailure.TIMEOUT;
        cluster.run(15);
        // The agent cannot know whether m3 would connect the others, so its step stays first.
        assertThat(step(cluster)).startsWith("Read the end of the log of m3").contains("Check the network");

        cluster.run(90);
        assertThat(step(cluster)).contains("Check the network");
    }

    private static String step(SignalCluster cluster) {
        IncidentSummary summary = new IncidentSummary(
                cluster.incident(), cluster.watch.clusterState().plan());
        return new MessageComposer(summary).compose("").step();
    }

    private static void splitInHalves(SignalCluster cluster) {
        int size = cluster.members.size();
        connectOnly(cluster, cluster.members.subList(0, size / 2));
        connectOnly(cluster, cluster.members.subList(size / 2, size));
        cluster.members.forEach(member -> member.set("leads", 0).set("hears-leader", 0));
    }

    private static void connectOnly(SignalCluster cluster, List<Member> side) {
        for (Member member : side) {
            member.set("bonds", side.size() - 1);
            cluster.members.stream()
                    .filter(peer -> !peer.equals(member))
                    .forEach(peer -> member.links.put(peer.name, side.contains(peer)));
        }
    }
}
