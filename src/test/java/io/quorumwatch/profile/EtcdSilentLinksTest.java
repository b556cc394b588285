package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.testing.Looks;
import io.quorumwatch.testing.TestClusters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** An etcd of version 3.5 or later, whose peers stay active while they are frozen or cut off; "a" leads. */
class EtcdSilentLinksTest {

    private static final List<String> MEMBERS = List.of("a", "b", "c");

    private final ClusterConfig cluster = TestClusters.of("kv", "etcd", Map.of(), "a", "b", "c");
    private final LookReader reader = Profiles.load().readerFor(cluster);

    private final Map<String, Integer> received = new HashMap<>();
    private final Set<String> cut = new HashSet<>();
    private final Set<String> frozen = new HashSet<>();
    private final Set<String> hanging = new HashSet<>();
    private final Set<String> hidden = new HashSet<>();
    private final Set<String> leaderless = new HashSet<>();
    private final Map<String, MemberReading> last = new HashMap<>();
    private String leader = "a";
    private long second;

    @Test
    void followersThatHaveNothingToSayToOneAnotherKeepTheirLink() {
        run(120);
        assertThat(links("b")).isEqualTo(Map.of("a", true, "c", true));
        assertThat(bonds("b")).isEqualTo(2);
    }

    @Test
    void aFrozenMemberIsLostToEverybodyAfterTwoElectionTimeouts() {
        run(10);
        frozen.add("c");
        run(3);
        assertThat(links("a")).containsEntry("c", true);

        run(2);
        assertThat(links("a")).isEqualTo(Map.of("b", true, "c", false));
        assertThat(links("b")).isEqualTo(Map.of("a", true, "c", false));
        assertThat(bonds("a")).isOne();

        frozen.clear();
        run(1);
        assertThat(links("a")).containsEntry("c", true);
        assertThat(links("b")).containsEntry("c", true);
    }

    @Test
    void aFrozenLeaderIsLostOnceAnotherOneMissesItsAnswers() {
        run(10);
        frozen.add("a");
        leader = "b";
        run(6);
        assertThat(links("b")).isEqualTo(Map.of("a", false, "c", true));
        assertThat(links("c")).isEqualTo(Map.of("a", false, "b", true));
    }

    /** It looks for a leader and calls everybody, so the follower that hears it still has its link. */
    @Test
    void aLinkThatIsCutSilentlyIsDownOnBothSidesAndTheOthersStay() {
        run(10);
        cut.add("ac");
        leaderless.add("c");
        run(6);
        assertThat(links("a")).isEqualTo(Map.of("b", true, "c", false));
        assertThat(links("c")).isEqualTo(Map.of("a", false, "b", true));
        assertThat(links("b")).isEqualTo(Map.of("a", true, "c", true));
    }

    @Test
    void aMemberThatIsCutOffSilentlyHasNoLinkToAnybody() {
        run(10);
        cut.addAll(List.of("ac", "bc"));
        leaderless.add("c");
        run(6);
        assertThat(links("c")).isEqualTo(Map.of("a", false, "b", false));
        assertThat(links("b")).isEqualTo(Map.of("a", true, "c", false));
    }

    /** Its page is closed to us, but its leader hears it. */
    @Test
    void aMemberOfWhichMerelyThePageIsGoneKeepsItsLinks() {
        run(10);
        hidden.add("c");
        run(60);
        assertThat(links("a")).containsEntry("c", true);
        assertThat(links("b")).containsEntry("c", true);
    }

    /** Its disk hangs, say: it hears its leader and does not answer, which is no fault of the network. */
    @Test
    void whoHearsItsLeaderHasALinkToItThoughItDoesNotAnswer() {
        run(10);
        hanging.add("c");
        run(30);
        assertThat(links("a")).containsEntry("c", true);
    }

    /** It still says that it leads, hears the next leader, and calls nobody. */
    @Test
    void aLeaderWhoseDiskHangsIsNotCutOff() {
        run(10);
        hanging.add("a");
        leader = "b";
        run(30);
        assertThat(links("a")).isEqualTo(Map.of("b", true, "c", true));
        assertThat(links("c")).isEqualTo(Map.of("a", true, "b", true));
    }

    /** Recordings may have left the counters out. */
    @Test
    void whereNothingSaysWhatHasComeTheGaugeIsBelieved() {
        for (int i = 0; i < 20; i++) {
            look("a", false);
            second++;
        }
        assertThat(links("a")).isEqualTo(Map.of("id-b", true, "id-c", true));
    }

    private Map<String, Boolean> links(String member) {
        return Objects.requireNonNull(last.get(member)).links();
    }

    private double bonds(String member) {
        return Objects.requireNonNull(last.get(member)).signals().get(Signal.BONDS);
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            for (String from : MEMBERS) {
                for (String to : MEMBERS) {
                    if (!from.equals(to) && sends(from, to)) {
                        received.merge(to + from, passes(from, to) ? 1 : 0, Integer::sum);
                    }
                }
            }
            MEMBERS.stream()
                    .filter(member -> !frozen.contains(member) && !hidden.contains(member))
                    .forEach(member -> look(member, true));
            second++;
        }
    }

    private boolean sends(String from, String to) {
        return !frozen.contains(from)
                && !hanging.contains(from)
                && (from.equals(leader) || to.equals(leader) || leaderless.contains(from));
    }

    private boolean passes(String from, String to) {
        return !frozen.contains(to) && !cut.contains(from + to) && !cut.contains(to + from);
    }

    private void look(String member, boolean counts) {
        List<String> lines = new ArrayList<>();
        lines.add("etcd_server_id{server_id=\"id-" + member + "\"} 1");
        lines.add("etcd_server_is_leader "
                + (member.equals(leader) || (hanging.contains(member) && member.equals("a")) ? 1 : 0));
        lines.add("etcd_server_has_leader " + (leaderless.contains(member) ? 0 : 1));
        for (String peer : MEMBERS) {
            if (!peer.equals(member)) {
                lines.add("etcd_network_active_peers{Local=\"id-" + member + "\",Remote=\"id-" + peer + "\"} 1");
                if (counts) {
                    lines.add("etcd_network_peer_received_bytes_total{From=\"id-" + peer + "\"} "
                            + received.getOrDefault(member + peer, 0));
                }
            }
        }
        last.put(member, reader.read(Looks.page(cluster, member, second * 1000, lines.toArray(new String[0]))));
    }
}
