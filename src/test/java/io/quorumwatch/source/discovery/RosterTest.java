package io.quorumwatch.source.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.profile.MemberLists;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.discovery.MemberReport.Listed;
import io.quorumwatch.testing.Seeds;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Node N is called mN, has the id idN and listens at 10.0.0.N. */
class RosterTest {

    private static final String FOLLOWING =
            "members: ['10.0.0.1:2379'], discover: {member-list: {allow: [10.0.0.0/24]}}";
    private static final String DNS = "discover: {dns: {name: kv.internal}}";
    private static final MemberTerms TERMS = MemberLists.terms(Profiles.load(), cluster(FOLLOWING));

    private final Set<Integer> voters = new TreeSet<>(Set.of(1, 2, 3));
    private final Set<Integer> dead = new HashSet<>();
    private final Set<Integer> inDns = new TreeSet<>();
    private ClusterConfig cluster = cluster(FOLLOWING);
    private Instant now = Instant.EPOCH;
    private Duration listAge = Duration.ZERO;
    private Roster roster = new Roster();
    private Found found = Found.NOTHING;
    private boolean showsList = true;

    @TempDir
    private Path journal;

    private static ClusterConfig parse(String keys) throws InvalidConfigException {
        return ConfigLoader.parse("clusters: [{name: kv, " + keys + "}]", Path.of("q.yaml"), TestClusters.VOCABULARY)
                .clusters()
                .get(0);
    }

    private static ClusterConfig cluster(String keys) {
        try {
            return parse("profile: etcd, " + keys);
        } catch (InvalidConfigException invalid) {
            throw new AssertionError(invalid);
        }
    }

    private static Listed entry(int node) {
        return new Listed("id" + node, "m" + node, false, List.of("http://10.0.0." + node + ":2379"));
    }

    private static int node(MemberConfig member) {
        return Integer.parseInt(
                Objects.requireNonNull(member.metrics()).getHost().substring("10.0.0.".length()));
    }

    private List<String> resolve() {
        List<MemberConfig> records = inDns.stream()
                .map(node -> new MemberConfig(
                        "m" + node,
                        "member",
                        URI.create("http://10.0.0." + node + ":2379/metrics"),
                        MemberConfig.Access.PLAIN,
                        null))
                .toList();
        found = roster.resolve(cluster, TERMS, List.of(new Found(records, List.of())));
        return found.members().stream().map(MemberConfig::name).toList();
    }

    private List<String> scrape() {
        for (int round = 0; round < 4; round++) {
            var unused = resolve();
            boolean quorum =
                    voters.stream().filter(node -> !dead.contains(node)).count() > voters.size() / 2;
            List<Listed> list =
                    showsList ? voters.stream().map(RosterTest::entry).toList() : List.of();
            int leader = voters.stream()
                    .filter(node -> quorum && !dead.contains(node))
                    .findFirst()
                    .orElse(0);
            for (MemberConfig member : found.members()) {
                boolean up = voters.contains(node(member)) && !dead.contains(node(member));
                report(
                        member,
                        up
                                ? new MemberReport(true, "id" + node(member), node(member) == leader, quorum, list)
                                : MemberReport.DOWN);
            }
        }
        return resolve();
    }

    private void report(MemberConfig member, MemberReport report) {
        now = now.plusSeconds(1);
        var unused = roster.observe(member, report, now, now.minus(listAge));
    }

    private void restartAgent() {
        var unused = new RosterStore(StateDirectories.of(journal)).save(RosterStore.key(cluster), roster.state());
        roster = new Roster();
        roster.restore(
                new RosterStore(StateDirectories.of(journal)).load(RosterStore.key(cluster)),
                Objects.requireNonNull(cluster.discover()));
    }

    private void discoverByDns(String more) {
        cluster = cluster(DNS + more);
        inDns.addAll(voters);
        assertThat(scrape()).containsExactly("m1", "m2", "m3");
    }

    private void dieAndLeaveDns(Integer... nodes) {
        dead.addAll(List.of(nodes));
        inDns.removeAll(List.of(nodes));
    }

    static IntStream seeds() {
        return Seeds.first(20);
    }

    /** A loss is never forgotten, and nothing else is remembered. The model is the size that each dead node waits for. */
    @ParameterizedTest
    @MethodSource("seeds")
    void watchesExactlyTheVotersAndTheLostOnesThroughReplacementsOutagesAndRestarts(int seed) {
        Random random = new Random(seed);
        if (seed % 2 == 0) {
            discoverByDns("");
        }
        var unused = scrape();
        Map<Integer, Integer> awaited = new HashMap<>();
        for (int next = 4; next < 50; next++) {
            Integer any = new ArrayList<>(voters).get(random.nextInt(voters.size()));
            boolean quorum =
                    voters.stream().filter(node -> !dead.contains(node)).count() > voters.size() / 2;
            switch (random.nextInt(7)) {
                case 0, 1 -> {
                    awaited.putIfAbsent(any, awaited.values().stream().reduce(voters.size(), Math::max));
                    dieAndLeaveDns(any);
                }
                case 2 -> {
                    dead.removeAll(voters);
                    inDns.addAll(seed % 2 == 0 ? voters : Set.of());
                    awaited.keySet().removeAll(voters);
                }
                case 3 -> restartAgent();
                case 4 -> {
                    if (quorum) {
                        voters.add(next);
                        inDns.addAll(seed % 2 == 0 ? List.of(next) : List.of());
                    }
                }
                default -> {
                    long left = voters.stream()
                            .filter(node -> !dead.contains(node) && !node.equals(any))
                            .count();
                    if (quorum && voters.size() > 2 && left > (voters.size() - 1) / 2) {
                        voters.remove(any);
                        inDns.remove(any);
                    }
                }
            }
            awaited.entrySet().removeIf(each -> !voters.contains(each.getKey()) && voters.size() >= each.getValue());
            assertThat(scrape())
                    .containsExactlyInAnyOrderElementsOf(Stream.concat(voters.stream(), awaited.keySet().stream())
                            .distinct()
                            .map(node -> "m" + node)
                            .toList());
        }
    }

    private void loseThirdVoter() {
        var unused = scrape();
        dieAndLeaveDns(3);
        unused = scrape();
        voters.remove(3);
        assertThat(scrape()).containsExactly("m1", "m2", "m3");
    }

    @Test
    void aLossLastsUntilCommitteeSizeAcceptsIt() {
        loseThirdVoter();
        cluster = cluster(FOLLOWING + ", parameters: {committee-size: 3}");
        restartAgent();
        assertThat(scrape()).containsExactly("m1", "m2", "m3");
        cluster = cluster(FOLLOWING + ", parameters: {committee-size: 2}");
        assertThat(resolve()).containsExactly("m1", "m2");
    }

    @Test
    void aRemovalThatLeavesOneVoterIsALoss() {
        var unused = scrape();
        voters.remove(3);
        assertThat(scrape()).containsExactly("m1", "m2");
        voters.remove(2);
        assertThat(scrape()).containsExactly("m1", "m2");
    }

    @Test
    void aVoterThatWasRemovedWhileNoAgentRanIsLost() {
        var unused = scrape();
        restartAgent();
        voters.remove(3);
        assertThat(scrape()).containsExactly("m1", "m2", "m3");
    }

    @Test
    void anIsolatedVoterIsLostButALeaderThatLeavesIsNot() {
        voters.add(4);
        var unused = scrape();
        List<MemberConfig> members = found.members();
        for (int round = 0; round < 10; round++) {
            members.forEach(
                    member -> report(member, new MemberReport(true, "id" + node(member), false, false, List.of())));
            unused = resolve();
        }
        report(members.get(0), new MemberReport(true, "id1", true, true, List.of()));
        for (int round = 0; round < 3; round++) {
            report(members.get(3), MemberReport.DOWN);
        }
        voters.remove(4);
        assertThat(scrape()).containsExactly("m1", "m2", "m3");

        for (int round = 0; round < 3; round++) {
            report(members.get(2), new MemberReport(true, "id3", false, false, List.of()));
        }
        report(
                members.get(0),
                new MemberReport(
                        true,
                        "id1",
                        true,
                        true,
                        voters.stream().map(RosterTest::entry).toList()));
        voters.remove(3);
        assertThat(scrape()).containsExactly("m1", "m2", "m3");
    }

    @Test
    void anAgentThatTakesTheClusterBackLearnsOfALoss() throws IOException {
        var unused = scrape();
        Roster first = roster;
        restartAgent();
        loseThirdVoter();
        Roster.State shared = new RosterStore(null)
                .receive(RosterStore.encode(Map.of("a", roster.state())), false, Set.of())
                .get("a");
        roster = first;
        roster.restore(shared, Objects.requireNonNull(cluster.discover()));
        assertThat(scrape()).containsExactly("m1", "m2", "m3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            discover: {dns: {name: a, type: A, port: PORT}}
            discover: {kubernetes: {namespace: a, selector: a=b, port: PORT}}
            members: ['10.0.0.1:PORT'], discover: {member-list: {allow: [10.0.0.0/24]}}
            """)
    void aChangedPortKeepsTheRosterAndAnotherSourceDoesNot(String keys) {
        loseThirdVoter();
        ClusterConfig before = cluster(keys.replace("PORT", "1"));
        ClusterConfig after = cluster(keys.replace("PORT", "2"));
        ClusterConfig other =
                cluster(keys.replace("PORT", "1").replace(": a,", ": b,").replace("0.1:", "0.2:"));
        var unused = new RosterStore(StateDirectories.of(journal)).save(RosterStore.stableKey(before), roster.state());

        RosterStore store = new RosterStore(StateDirectories.of(journal));
        assertThat(store.load(RosterStore.key(after), RosterStore.stableKey(after)))
                .isEqualTo(roster.state());
        assertThat(store.load(RosterStore.key(other), RosterStore.stableKey(other)))
                .isEqualTo(Roster.State.EMPTY);
    }

    @Test
    void oneAddressSurvivesTheReplacementOfEveryNodeAndARestart() {
        assertThat(scrape()).containsExactly("m1", "m2", "m3");
        for (int old = 1; old <= 3; old++) {
            voters.remove(old);
            voters.add(old + 3);
            assertThat(scrape()).hasSize(3).doesNotContain("m" + old);
        }
        restartAgent();
        assertThat(resolve()).containsExactly("m4", "m5", "m6");
    }

    @Test
    void triesTheConfiguredAddressAgainIfAStoredListLeadsNowhere() {
        cluster = cluster(FOLLOWING.replace("10.0.0.1:", "10.0.0.9:"));
        roster.restore(
                new Roster.State(
                        List.of(entry(1), entry(2), entry(3)), List.of(), Map.of(), List.of(), Set.of(), Map.of()),
                Objects.requireNonNull(cluster.discover()));
        voters.clear();
        voters.addAll(List.of(7, 8, 9));
        assertThat(scrape()).containsExactly("m7", "m8", "m9");
    }

    @Test
    void aWipedMemberWithAClusterOfItsOwnRemovesNobody() {
        var unused = scrape();
        found.members().forEach(member -> report(member, MemberReport.DOWN));
        report(
                found.members().get(0),
                new MemberReport(true, "new", true, true, List.of(new Listed("new", "m1", false, entry(1).urls()))));
        assertThat(resolve()).containsExactly("m1", "m2", "m3");
    }

    @Test
    void contactsOnlyAllowedHostsAlsoFromAStoredList() {
        var unused = scrape();
        cluster = cluster(FOLLOWING.replace("10.0.0.0/24", "10.0.0.2"));
        restartAgent();
        assertThat(resolve()).containsExactly("m1", "m2");
        assertThat(found.problems())
                .extracting(DiscoveryProblem::text)
                .containsExactly("member-list: not_allowed, m3 has no URL that allow covers: [http://10.0.0.3:2379]");
    }

    @Test
    void neverFollowsHttpsToPlainHttp() {
        cluster = cluster(FOLLOWING.replace("'10", "'https://10"));
        assertThat(scrape()).containsExactly("m1");
        assertThat(found.members().get(0).metrics()).hasScheme("https");
    }

    @Test
    void aConfiguredNameIsKeptUntilTheMemberIsRemoved() {
        cluster = cluster(FOLLOWING.replace("'10.0.0.1:2379'", "{name: first, metrics: '10.0.0.1:2379'}"));
        assertThat(scrape()).containsExactly("first", "m2", "m3");
        voters.remove(1);
        assertThat(scrape()).containsExactly("m2", "m3");
    }

    @Test
    void aMajorityThatLeavesDnsStaysAlsoAfterARestart() {
        discoverByDns("");
        assertThat(roster.isIncomplete()).isFalse();
        dieAndLeaveDns(2, 3);
        assertThat(scrape()).containsExactly("m1", "m2", "m3");
        assertThat(roster.isIncomplete()).isTrue();
        restartAgent();
        assertThat(resolve()).containsExactly("m1", "m2", "m3");
    }

    @Test
    void aVoterThatReturnsAtAnotherAddressIsWatchedOnce() {
        discoverByDns("");
        dieAndLeaveDns(3);
        inDns.add(9);
        assertThat(resolve()).containsExactly("m1", "m2", "m3", "m9");
        report(found.members().get(3), new MemberReport(true, "id3", false, true, List.of()));
        assertThat(resolve()).containsExactly("m1", "m2", "m9");
    }

    @Test
    void aVoterWhoseAddressGoesToAnotherMemberIsStillMissed() {
        discoverByDns("");
        dieAndLeaveDns(3);
        var unused = scrape();
        report(found.members().get(2), new MemberReport(true, "id1", false, true, List.of()));
        assertThat(resolve()).containsExactly("m1", "m2", "m3");
    }

    @Test
    void withoutAListCommitteeSizeDecides() {
        showsList = false;
        discoverByDns(", parameters: {committee-size: 3}");
        dieAndLeaveDns(3);
        assertThat(scrape()).containsExactly("m1", "m2", "m3");
        inDns.add(4);
        assertThat(scrape()).containsExactly("m1", "m2", "m4");
    }

    @Test
    void withNeitherDiscoveryDecides() {
        showsList = false;
        discoverByDns("");
        dieAndLeaveDns(3);
        assertThat(scrape()).containsExactly("m1", "m2");
    }

    @Test
    void clustersThatOnlyFollowTheirListsAreToldApart() {
        assertThat(List.of(cluster, cluster(FOLLOWING.replace("10.0.0.1:", "10.0.0.9:"))))
                .map(each -> ClusterMemory.of(Profiles.load().profile(each).plan(each), Instant.MIN, null, List.of())
                        .addresses())
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | discover: {dns: {name: a}}                                   | m1 m2 m3
            false | discover: {dns: {name: a}}                                   | m1
            true  | discover: {dns: {name: a}}, tls: {server-name: a}            | m1
            true  | discover: {dns: {name: a}, member-list: {allow: [10.0.0.2]}} | m1 m2
            false | discover: {dns: {name: a}, member-list: {allow: [10.0.0.2]}} | m1 m2
            """)
    void aPeersRosterAddsOnlyHostsThatThisAgentCanTrust(boolean authenticated, String keys, String watched)
            throws IOException {
        discoverByDns("");
        dieAndLeaveDns(2, 3);
        cluster = cluster(keys);
        String key = RosterStore.key(cluster);
        var unused = new RosterStore(StateDirectories.of(journal))
                .receive(RosterStore.encode(Map.of(key, roster.state())), authenticated, Set.of());
        roster = new Roster();
        roster.restore(
                new RosterStore(StateDirectories.of(journal)).load(key), Objects.requireNonNull(cluster.discover()));
        assertThat(String.join(" ", resolve())).isEqualTo(watched);
    }

    /** Otherwise two agents that differ would each see a change to send, forever. */
    @Test
    void aPeersRosterDoesNotReplaceThatOfAWatchedCluster() throws IOException {
        discoverByDns("");
        String key = RosterStore.key(cluster);
        RosterStore store = new RosterStore(null);
        assertThat(store.save(key, roster.state())).isTrue();
        assertThat(store.receive(RosterStore.encode(Map.of(key, Roster.State.EMPTY)), true, Set.of(key)))
                .containsKey(key);
        assertThat(store.save(key, roster.state())).isFalse();
    }

    @Test
    void readsFormatVersionOne() {
        cluster = cluster(DNS);
        Path fixture = Path.of("src/test/resources/stored/rosters-1");
        roster.restore(
                new RosterStore(StateDirectories.of(fixture)).load(RosterStore.key(cluster)),
                Objects.requireNonNull(cluster.discover()));
        assertThat(resolve()).containsExactly("m1", "m2", "m3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"format_version": 2}                    | true
            {"list": [                               | false
            {"format_version": 1}                    | false
            null                                     | false
            {"list": [null], "members": [], "ids": {}} | false
            """)
    void replacesADamagedFileButNotANewerOne(String content, boolean kept) throws IOException {
        Path file = Files.writeString(
                Files.createDirectory(journal.resolve("rosters")).resolve("a.json"), content);
        RosterStore store = new RosterStore(StateDirectories.of(journal));
        assertThat(store.load("a")).isEqualTo(Roster.State.EMPTY);
        var unused = scrape();
        assertThat(store.save("a", roster.state())).isTrue();
        assertThat(Files.readString(file).equals(content)).isEqualTo(kept);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/24, 10.0.0.255, true",
        "10.0.0.0/24, 10.0.1.0, false",
        "10.0.0.0/24, 010.0.0.1, false",
        "10.0.0.0/24, 10.0.0.1.example.com, false",
        "10.0.0.0/24, [fd00::1], false",
        "fd00::/8, [fd00::1], true",
        "fd00::/8, 10.0.0.1, false",
        "fd00::/8, [fe00::1], false",
        "*.kv.internal, A.b.KV.internal., true",
        "*.kv.internal, kv.internal, false",
        "*.kv.internal, a.otherkv.internal, false",
        "*.kv.internal, a.kv.internal.example.com, false",
        "localhost, localhost, true",
        "localhost, 127.0.0.1, false"
    })
    void allowCoversOnlyWhatItNames(String pattern, String host, boolean covered) {
        var discover = Objects.requireNonNull(
                cluster(FOLLOWING.replace("10.0.0.0/24", "'" + pattern + "'")).discover());
        assertThat(Objects.requireNonNull(discover.memberList()).covers(host)).isEqualTo(covered);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            etcd                  | {}                      | allow
            etcd                  | {allow: []}             | allow
            etcd                  | {allow: ["*"]}          | an IP address, a range
            etcd                  | {allow: [10.0.0.0/33]}  | an IP address, a range
            etcd                  | {allow: [10.0.0.*]}     | an IP address, a range
            etcd                  | {allow: ["a:2379"]}     | an IP address, a range
            etcd, probe-every: off | {allow: [a]}           | member list is not read
            patroni               | {allow: [a]}            | member list is not read
            """)
    void rejectsAMemberListThatCannotWork(String profile, String memberList, String message) {
        assertThatThrownBy(() -> parse(
                        "profile: " + profile + ", members: ['a:1'], discover: {member-list: " + memberList + "}"))
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"0, 3", "60, 2"})
    void failedScrapesMakeAVoterLostOnlyIfALaterListStillHasIt(int listAgeSeconds, int watched) {
        discoverByDns("");
        listAge = Duration.ofSeconds(listAgeSeconds);
        dead.add(3);
        assertThat(scrape()).hasSize(3);

        voters.removeIf(node -> node == 3);
        inDns.removeIf(node -> node == 3);

        assertThat(scrape()).hasSize(watched);
    }
}
