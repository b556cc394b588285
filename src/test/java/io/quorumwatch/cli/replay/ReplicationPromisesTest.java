package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.state.link.Link;
import io.quorumwatch.testing.Seeds;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The table of network and disk causes, on seeded random histories of a cluster without a mesh. A follower's fault gets its own row, no other
 * member is blamed, no cause is very likely, and the fault is one incident that ends with the repair. In a mesh with two faults,
 * the older one neither hides the newer one nor makes it certain.
 */
@Tag("simulation")
class ReplicationPromisesTest {

    private static final String PROFILE = StarCluster.PROFILE.replace(
            "signals:\n", "signals:\n  leader-silence: [{request: self, field: /silence}]\n");
    private static final int FAULT_SECONDS = 120;

    enum Fault {
        CUT("network-partition"),
        FLAPPING("link-flapping"),
        THROTTLED("network-slow"),
        HUNG_DISK("disk-stalled");

        final String cause;

        Fault(String cause) {
            this.cause = cause;
        }
    }

    static LongStream seeds() {
        return Seeds.first(4).asLongStream();
    }

    static Stream<Arguments> histories() {
        return seeds().boxed().flatMap(seed -> Stream.of(Fault.values()).map(fault -> Arguments.of(fault, seed)));
    }

    @ParameterizedTest
    @MethodSource("histories")
    void aFollowersFaultIsOneIncidentWithItsOwnCause(Fault fault, long seed) {
        Random random = new Random(seed * 7919);
        int size = random.nextBoolean() ? 3 : 5;
        StarCluster cluster = new StarCluster(PROFILE, size, size, seed);
        cluster.noticeSeconds = random.nextInt(1, 5);
        cluster.run(random.nextInt(20, 40));
        if (random.nextBoolean()) {
            cluster.transferLeadership();
            cluster.run(random.nextInt(1, 20));
        }
        assertThat(cluster.watch.incidents()).isEmpty();

        StarCluster.Member victim = cluster.anyFollower();
        inject(fault, cluster, victim, random);
        assertThat(cluster.cause()).isEqualTo(fault.cause + " " + victim.name);

        victim.fault = StarCluster.Fault.NONE;
        victim.stuck = false;
        victim.bandwidth = Integer.MAX_VALUE;
        // bond-flapping counts the losses of ten minutes.
        cluster.run(fault == Fault.FLAPPING ? 700 : 200);
        List<Incident> incidents = cluster.watch.incidents();
        assertThat(incidents.stream().map(Incident::id).distinct()).hasSize(1);
        assertThat(incidents.get(incidents.size() - 1).resolved()).isTrue();
        assertThat(incidents.stream().map(Incident::firstCause)).allSatisfy(cause -> {
            assertThat(cause.likelihood()).isNotEqualTo(Likelihood.VERY_LIKELY);
            assertThat(cause.subjects()).allMatch(subject -> subject.contains(victim.name));
        });
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aChronicallySlowDiskDoesNotHideACutLink(long seed) {
        Random random = new Random(seed * 7919);
        MeshCluster cluster = new MeshCluster(random.nextBoolean() ? 3 : 5, random);
        Link link = cluster.followerLinks().get(0);
        String slow = link.ends().get(random.nextInt(2));
        cluster.slowDisks.add(slow);
        cluster.run(random.nextInt(60, 700));
        cluster.cut.add(link);
        cluster.run(random.nextInt(45, 90));

        assertThat(cluster.activeCauses())
                .extracting(cause -> cause.cause() + " " + cause.subjects())
                .containsExactlyInAnyOrder("disk-slow " + List.of(slow), "link-cut " + List.of(link.name()));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anOlderCutDoesNotMakeANewOneCertain(long seed) {
        Random random = new Random(seed * 7919);
        MeshCluster cluster = new MeshCluster(5, random);
        List<Link> links = cluster.followerLinks();
        cluster.run(random.nextInt(30, 60));
        cluster.cut.add(links.get(0));
        cluster.run(random.nextInt(45, 90));
        if (seed % 2 == 0) {
            cluster.cut.clear();
        }
        cluster.run(random.nextInt(100, 200));

        Link newer = links.get(1);
        cluster.cut.add(newer);
        cluster.run(19);
        assertThat(likelihoods(cluster, newer)).containsExactly(Likelihood.LIKELY);
        cluster.run(30);
        assertThat(likelihoods(cluster, newer)).containsExactly(Likelihood.VERY_LIKELY);
    }

    private static List<Likelihood> likelihoods(MeshCluster cluster, Link link) {
        return cluster.activeCauses().stream()
                .filter(cause ->
                        cause.cause().equals("link-cut") && cause.subjects().contains(link.name()))
                .map(RankedCause::likelihood)
                .toList();
    }

    private static void inject(Fault fault, StarCluster cluster, StarCluster.Member victim, Random random) {
        switch (fault) {
            case CUT -> victim.fault = StarCluster.Fault.ISOLATED;
            case THROTTLED -> victim.bandwidth = random.nextInt(1, StarCluster.WRITES_PER_SECOND / 2);
            case HUNG_DISK -> victim.stuck = true;
            case FLAPPING -> {
                for (int flap = random.nextInt(3, 7); flap > 0; flap--) {
                    victim.fault = StarCluster.Fault.NONE;
                    cluster.run(random.nextInt(8, 15));
                    victim.fault = StarCluster.Fault.ISOLATED;
                    cluster.run(random.nextInt(8, 18));
                }
                return;
            }
        }
        cluster.run(FAULT_SECONDS);
    }
}
