package io.quorumwatch.state.picture;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.health.Committee;
import io.quorumwatch.state.link.Link;
import io.quorumwatch.state.picture.Presence.Kind;
import io.quorumwatch.state.picture.Presence.Witness;
import io.quorumwatch.state.picture.Quorum.Basis;
import io.quorumwatch.testing.Records;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("simulation")
class PictureTest {

    private final Mesh mesh = new Mesh(3);

    @Test
    void nothingIsKnownBeforeTheFirstScrape() {
        Picture picture = mesh.state.picture(Mesh.START);

        assertThat(picture.members()).allMatch(member -> member.kind() == Kind.UNKNOWN && member.since() == null);
        assertThat(picture.quorum().status()).isEqualTo(Quorum.Status.UNKNOWN);
        assertThat(picture.leadership().kind()).isEqualTo(Leadership.Kind.UNKNOWN);
    }

    @Test
    void aSteadyClusterKeepsItsPicture() {
        mesh.commits = true;
        Picture picture = mesh.after(40);

        assertThat(mesh.after(10)).isSameAs(picture);
        assertThat(picture.members()).allMatch(Presence::isJoined);
        assertThat(picture.quorum().basis()).isEqualTo(Basis.LEADER_COMMITS);
        assertThat(picture.leadership().leader()).isEqualTo("server-1");
        assertThat(picture.changes()).isEmpty();
    }

    @Test
    void evidenceExpiresWhenTheAgentStopsScrapingButNoMemberHasDeparted() {
        mesh.run(40);
        mesh.now = mesh.now.plusSeconds(60);
        Picture paused = mesh.state.picture(mesh.now);

        assertThat(paused.members())
                .allMatch(member -> member.kind() == Kind.UNKNOWN && member.has(Witness.NOT_SCRAPED));
        assertThat(paused.quorum().status()).isEqualTo(Quorum.Status.UNKNOWN);
        assertThat(paused.leadership().kind()).isEqualTo(Leadership.Kind.UNKNOWN);
        assertThat(mesh.after(2).changes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void peersDecideWhetherAMemberThatDoesNotRespondIsGone(boolean namesPeers) {
        Map<Kind, List<Function<Mesh, Set<Integer>>>> faults = Map.of(
                Kind.STOPPED, List.of(group -> group.stopped),
                Kind.LOST, List.of(group -> group.poweredOff),
                Kind.HIDDEN, List.of(group -> group.portClosed, group -> group.filtered));
        faults.forEach((kind, each) -> each.forEach(fault -> {
            Mesh group = new Mesh(3);
            group.namesPeers = namesPeers;
            group.run(5);
            fault.apply(group).add(3);
            Picture picture = group.after(15);

            assertThat(picture.presence("server-3").kind()).isEqualTo(kind);
            assertThat(picture.presence("server-3").since()).isEqualTo(Mesh.START.plusSeconds(6));
            assertThat(picture.quorum().margin().tolerance()).isEqualTo(kind == Kind.HIDDEN ? 1 : 0);
            assertThat(picture.changes()).containsExactly(new Change.Departed("server-3", Mesh.START.plusSeconds(6)));
        }));
    }

    @Test
    void aStalledMemberDoesNotProveThatAnotherRuns() {
        mesh.run(5);
        mesh.stalled.add(2);
        mesh.stopped.add(3);
        Presence killed = mesh.after(15).presence("server-3");

        assertThat(killed.runs()).isFalse();
        // Restart advice would build on a loss.
        assertThat(killed.isGone()).isFalse();
    }

    @Test
    void stalledMembersDoNotProveThatAnotherIsLost() {
        mesh.run(5);
        mesh.poweredOff.add(3);
        assertThat(mesh.after(15).presence("server-3").kind()).isEqualTo(Kind.LOST);

        mesh.stalled.add(2);
        assertThat(mesh.after(2).presence("server-3").kind()).isEqualTo(Kind.LOST);

        mesh.stalled.add(1);
        assertThat(mesh.after(2).presence("server-3").kind()).isEqualTo(Kind.UNKNOWN);
    }

    @Test
    void aLeaderThatCommitsProvesThatAMajorityRuns() {
        mesh.run(5);
        mesh.portClosed.addAll(Set.of(2, 3));
        mesh.cut.addAll(Set.of(Set.of(1, 2), Set.of(1, 3)));
        mesh.healthy = true;
        assertThat(mesh.after(6).quorum().isLost()).isTrue();

        mesh.commits = true;
        mesh.run(1);
        mesh.commits = false;
        Picture idle = mesh.after(30);

        assertThat(idle.quorum().basis()).isEqualTo(Basis.LEADER_COMMITTED);
        assertThat(idle.presence("server-2").kind()).isEqualTo(Kind.UNKNOWN);
        assertThat(idle.presence("server-2").evidence()).contains(Witness.REFUSES, Witness.MAJORITY_COMMITS);

        mesh.healthy = false;
        assertThat(mesh.after(1).quorum().isLost()).isTrue();
        mesh.leader = 0;
        assertThat(mesh.after(1).presence("server-2").kind()).isEqualTo(Kind.STOPPED);
    }

    @Test
    void aCommitFromBeforeTheLossProvesNothing() {
        mesh.commits = true;
        mesh.healthy = true;
        mesh.run(5);
        mesh.stopped.addAll(Set.of(2, 3));
        mesh.run(1);
        mesh.commits = false;
        Picture picture = mesh.after(10);

        assertThat(picture.quorum().basis()).isEqualTo(Basis.TOO_FEW_VOTERS);
        assertThat(picture.presence("server-2").kind()).isEqualTo(Kind.STOPPED);
    }

    @Test
    void aFailoverNamesBothLeadersAndTheRestart() {
        mesh.run(5);
        mesh.stopped.add(1);
        mesh.leader = 0;
        Leadership vacant = mesh.after(3).leadership();
        mesh.leader = 2;
        mesh.run(2);
        mesh.stopped.clear();
        mesh.restarting.add(1);

        assertThat(vacant.kind()).isEqualTo(Leadership.Kind.NONE);
        assertThat(vacant.last()).isEqualTo("server-1");
        assertThat(vacant.since()).isEqualTo(Mesh.START.plusSeconds(6));
        assertThat(mesh.after(3).changes())
                .containsExactly(
                        new Change.Departed("server-1", Mesh.START.plusSeconds(6)),
                        new Change.LeaderChanged("server-1", "server-2", Mesh.START.plusSeconds(9)),
                        new Change.Restarted("server-1", Mesh.START.plusSeconds(11)),
                        new Change.Returned("server-1", Mesh.START.plusSeconds(6), Mesh.START.plusSeconds(11)));
    }

    @Test
    void kubernetesIsASecondWitnessButPeersOutweighIt() {
        Pod.LostNode node = new Pod.LostNode("second", false);
        Pod pod = Records.pod("storage", "uid", "10.0.0.5", Pod.State.RUNNING, "", null)
                .on(node);
        mesh.run(5);
        mesh.state = mesh.state.withPlan(Committee.named(
                "acme",
                mesh.state.plan().members().stream()
                        .map(member -> member.withPod(pod))
                        .toList()));
        assertThat(mesh.after(1).members()).allMatch(Presence::isJoined);

        mesh.filtered.add(3);
        assertThat(mesh.after(15).presence("server-3").kind()).isEqualTo(Kind.HIDDEN);

        mesh.poweredOff.addAll(Set.of(1, 2, 3));
        assertThat(mesh.after(5).members())
                .allMatch(member ->
                        member.kind() == Kind.LOST && node.equals(member.pod().lostNode()));
    }

    @Test
    void followersProveALeaderThatTheAgentCannotReach() {
        mesh.run(5);
        mesh.filtered.add(1);

        assertThat(mesh.after(10).leadership().kind()).isEqualTo(Leadership.Kind.HIDDEN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostLinkHasBothEndsAndItsStart(boolean namesPeers) {
        mesh.namesPeers = namesPeers;
        mesh.run(5);
        mesh.cut.add(Set.of(2, 3));
        Link link = new Link("server-2", "server-3");
        LinkGraph links = mesh.after(5).links();
        mesh.cut.clear();

        assertThat(links.missing()).containsExactly(link);
        assertThat(links.downSince(link)).isEqualTo(Mesh.START.plusSeconds(6));
        assertThat(links.partitions().isSplit()).isFalse();
        assertThat(mesh.after(3).changes())
                .containsExactly(
                        new Change.LinkLost(link, Mesh.START.plusSeconds(6)),
                        new Change.LinkRestored(link, Mesh.START.plusSeconds(11)));
    }

    @Test
    void onlyTheEndThatReportsALinkAsDownLacksIt() {
        mesh.run(5);
        mesh.oneSided.add(List.of(2, 1));
        mesh.cut.add(Set.of(2, 3));
        LinkGraph links = mesh.after(5).links();

        assertThat(links.missing().stream()
                        .flatMap(link -> links.lackedAt(link).stream())
                        .map(Link::name))
                .containsExactly("server-2->server-1", "server-2->server-3", "server-3->server-2");
    }

    @Test
    void aFlappingLinkDoesNotDisplaceAFailover() {
        mesh.run(5);
        mesh.leader = 2;
        for (int flap = 0; flap < 100; flap++) {
            mesh.cut.add(Set.of(1, 3));
            mesh.run(2);
            mesh.cut.clear();
            mesh.run(2);
        }

        assertThat(mesh.after(1).changes())
                .hasSize(2 * ChangeLog.MAX_PER_TYPE + 1)
                .first()
                .isInstanceOf(Change.LeaderChanged.class);
    }

    /** Each history keeps its state from one set of faults to the next. */
    @Test
    void onceFaultsHaveSettledThePictureStatesNothingFalse() {
        for (int seed = 0; seed < Integer.getInteger("quorumwatch.seeds", 40); seed++) {
            Random random = new Random(seed);
            int size = 3 + 2 * random.nextInt(2);
            Mesh group = new Mesh(size);
            group.namesPeers = random.nextBoolean();
            group.run(5);
            for (int round = 0; round < 8; round++) {
                injectFaults(group, size, random);
                verify(group, size, group.after(12), "seed " + seed + ", round " + round);
            }
        }
    }

    private static void injectFaults(Mesh group, int size, Random random) {
        List<Set<Integer>> faults = List.of(group.stopped, group.poweredOff, group.portClosed, group.filtered);
        faults.forEach(Set::clear);
        group.cut.clear();
        for (int fault = random.nextInt(3); fault >= 0; fault--) {
            int member = 1 + random.nextInt(size);
            if (random.nextInt(4) == 0) {
                group.cut.add(Set.of(member, member % size + 1));
            } else {
                faults.get(random.nextInt(faults.size())).add(member);
            }
        }
        group.leader = IntStream.rangeClosed(1, size)
                .filter(member -> IntStream.rangeClosed(1, size)
                                .filter(peer -> group.linked(member, peer))
                                .count()
                        >= size / 2)
                .findFirst()
                .orElse(0);
        group.commits = group.leader > 0;
    }

    private static void verify(Mesh group, int size, Picture picture, String history) {
        for (int member = 1; member <= size; member++) {
            Presence presence = picture.presence(Mesh.name(member));
            assertThat(presence.runs() && !group.runs(member))
                    .as("%s: %s", history, presence)
                    .isFalse();
            for (int peer = 1; peer < member; peer++) {
                assertThat(picture.links().between(Mesh.name(member), Mesh.name(peer)))
                        .as("%s: link %d-%d", history, member, peer)
                        .isNotEqualTo(group.linked(member, peer) ? LinkState.DOWN : LinkState.UP);
            }
        }
        Leadership leadership = picture.leadership();
        assertThat(leadership.leader()).as(history).isIn(null, Mesh.name(group.leader));
        assertThat(
                        group.leader > 0
                                ? leadership.kind() == Leadership.Kind.NONE
                                        && picture.quorum().isHeld()
                                : leadership.exists())
                .as("%s: %s", history, leadership)
                .isFalse();
    }
}
