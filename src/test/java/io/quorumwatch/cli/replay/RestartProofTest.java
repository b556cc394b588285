package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.testing.CustomProfiles;
import io.quorumwatch.testing.Records;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An approved restart never stops the writes of a model cluster, whatever its settings and whatever the agent cannot see. */
@Tag("simulation")
class RestartProofTest {

    private static final String PROFILE = """
            extends: raft
            topology: %s
            pages: {format: none}
            requests: {self: {path: /self}}
            parameters: {election-timeout: {type: duration, default: 2s}}
            signals:
              in-group: [{request: self, field: /leads, how: present}]
              leads: [{request: self, field: /leads}]
              hears-leader: [{request: self, field: /led}]
              followers: [{request: self, field: /followers, only-when-leading: true}]
              can-lead: [{request: self, field: /eligible}]
              can-confirm: [{request: self, field: /synchronous}]
              confirmations-needed: [{request: self, field: /needed}]
            restart-advice:
              settings: {can-lead: the tag eligible, can-confirm: the tag synchronous, confirmations-needed: strict mode}
            """;

    @Test
    void noApprovedRestartStopsWrites() {
        Set<Reason> seen = EnumSet.noneOf(Reason.class);
        for (int seed = 0; seed < 120; seed++) {
            Random random = new Random(seed);
            Model model = new Model(random.nextBoolean(), 2 + random.nextInt(4));
            model.needed = model.external ? random.nextInt(3) : 0;
            for (Node node : model.nodes) {
                node.eligible = random.nextInt(3) > 0;
                node.synchronous = random.nextInt(4) > 0;
            }
            model.unreadable =
                    List.of("eligible", "synchronous", "needed", "", "", "").get(random.nextInt(6));
            for (int episode = 0; episode < 4; episode++) {
                for (int second = random.nextInt(8); second >= 0; second--) {
                    model.run(1);
                    for (Node node : model.nodes) {
                        RestartAdvice advice = model.advice(node);
                        seen.add(advice.reason());
                        if (advice.safe() && model.writes()) {
                            assertThat(model.writesWithout(node))
                                    .as("seed %d, %s: %s", seed, node.name, advice)
                                    .isTrue();
                        }
                        if (advice.reason() == Reason.ALREADY_DOWN && model.writes()) {
                            assertThat(node.running)
                                    .as("seed %d, %s", seed, node.name)
                                    .isFalse();
                        }
                    }
                }
                Node victim = model.nodes.get(random.nextInt(model.nodes.size()));
                if (victim.equals(model.leader()) || random.nextBoolean()) {
                    // Without a majority, only a follower can tell of a leader whose port is closed.
                    victim.portOpen = model.external && victim.equals(model.leader());
                } else {
                    victim.running = !victim.running;
                }
            }
        }
        assertThat(seen)
                .contains(
                        Reason.TOLERATED,
                        Reason.ALREADY_DOWN,
                        Reason.MAY_BE_RUNNING,
                        Reason.NO_SUCCESSOR,
                        Reason.NEEDED_TO_COMMIT,
                        Reason.SETTING_UNKNOWN);
    }

    @Test
    void anIneligibleFollowerIsNoMarginButMayRestart() {
        Model model = new Model(true, 2);
        model.run(5);
        Node follower = model.nodes.get(1);
        follower.eligible = false;
        model.run(35);
        assertThat(model.firing()).containsExactly("quorum-margin");
        assertThat(model.advice(model.leader()).message())
                .isEqualTo(
                        "No serving follower is eligible to take over from m0. See the tag eligible. This ends when a successor is ready.");
        assertThat(model.advice(follower).reason()).isEqualTo(Reason.TOLERATED);
    }

    @Test
    void twoMembersInStrictModeAreBothNeededButRaiseNoWarning() {
        Model model = new Model(true, 2);
        model.needed = 1;
        model.run(35);
        assertThat(model.firing()).isEmpty();
        assertThat(model.nodes).extracting(model::advice).allSatisfy(advice -> {
            assertThat(advice.reason()).isEqualTo(Reason.NEEDED_TO_COMMIT);
            assertThat(advice.failureTolerance()).isZero();
        });
    }

    @Test
    void threeMembersInStrictModeMayRestartOnlyWhileTheSettingIsKnown() {
        Model model = new Model(true, 3);
        model.needed = 1;
        model.run(5);
        assertThat(model.nodes).extracting(model::advice).allMatch(RestartAdvice::safe);
        model.unreadable = "needed";
        model.run(1);
        assertThat(model.advice(model.leader()).message())
                .isEqualTo(
                        "Cannot read strict mode, which decides whether writes continue without m0. This ends when the agent can read it; see `quorumwatch check --live`.");
    }

    @Test
    void oneFailedCheckOfAPeerRefusesAndAPassedCheckShowsAMemberRunning() {
        Model model = new Model(false, 3);
        Node checked = model.nodes.get(1);
        checked.check = ClientCheck.Outcome.PASSED;
        model.run(5);
        checked.check = ClientCheck.Outcome.FAILED;
        model.run(1);
        assertThat(model.advice(model.nodes.get(2)).message()).contains("m1 (its client check fails or times out)");

        checked.check = ClientCheck.Outcome.PASSED;
        checked.portOpen = false;
        model.run(2);
        assertThat(model.advice(checked).message()).contains("may be running: it has passed a client check");
    }

    @Test
    void aSettingNeedsItsSignal() {
        String profile = PROFILE.formatted("leader").replace("can-lead: [", "electable: [");
        assertThatThrownBy(() -> Model.watch(profile, 3)).hasMessageContaining("can-lead");
    }

    private static final class Node {
        final String name;
        boolean running = true;
        boolean portOpen = true;
        boolean eligible = true;
        boolean synchronous = true;
        ClientCheck.Outcome check;

        Node(String name) {
            this.name = name;
        }
    }

    /** The first node leads whenever it has a quorum. */
    private static final class Model {
        private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

        final boolean external;
        final List<Node> nodes;
        int needed;
        String unreadable = "";
        private final VirtualWatch watch;
        private Instant now = START;

        Model(boolean external, int size) {
            this.external = external;
            nodes = IntStream.range(0, size).mapToObj(i -> new Node("m" + i)).toList();
            watch = watch(PROFILE.formatted(external ? "external" : "leader"), size);
        }

        static VirtualWatch watch(String profile, int size) {
            String members = IntStream.range(0, size)
                    .mapToObj(i -> "{name: m%d, metrics: 'http://m%d:1'}".formatted(i, i))
                    .collect(Collectors.joining(", ", "members: [", "]"));
            return new VirtualWatch(CustomProfiles.cluster(profile, members), START, any -> FamilyFilter.NONE);
        }

        Node leader() {
            return nodes.get(0);
        }

        private List<Node> running() {
            return nodes.stream().filter(node -> node.running).toList();
        }

        private boolean isQuorum(List<Node> running) {
            return external || running.size() > nodes.size() / 2;
        }

        private boolean commits(Node leader, List<Node> running) {
            return isQuorum(running)
                    && running.stream()
                                    .filter(node -> !node.equals(leader) && node.synchronous)
                                    .count()
                            >= needed;
        }

        boolean writes() {
            return commits(leader(), running());
        }

        boolean writesWithout(Node stopped) {
            List<Node> rest =
                    running().stream().filter(node -> !node.equals(stopped)).toList();
            List<Node> leaders = stopped.equals(leader())
                    ? rest.stream().filter(node -> node.eligible).toList()
                    : List.of(leader());
            return !leaders.isEmpty() && leaders.stream().allMatch(leader -> commits(leader, rest));
        }

        RestartAdvice advice(Node node) {
            return RestartAdvice.of(watch.snapshot(), node.name, now);
        }

        List<String> firing() {
            return watch.snapshot().verdicts().stream()
                    .filter(Verdict::firing)
                    .map(Verdict::condition)
                    .toList();
        }

        void run(int seconds) {
            for (int second = 0; second < seconds; second++) {
                now = now.plusSeconds(1);
                nodes.forEach(node -> watch.look(scrape(node)));
            }
        }

        private RecordedLook scrape(Node node) {
            List<ClientCheck> checks = node.check == null
                    ? List.of()
                    : List.of(Records.clientCheck(ClientCheck.Kind.READ, node.check, now, 0, null));
            if (!node.running || !node.portOpen) {
                return new RecordedLook(
                        1,
                        now,
                        now,
                        node.name,
                        ScrapeFailure.REFUSED,
                        0,
                        "",
                        false,
                        null,
                        Map.of(),
                        checks,
                        null,
                        null,
                        null);
            }
            ObjectNode json = JsonNodeFactory.instance
                    .objectNode()
                    .put("leads", node.equals(leader()) && isQuorum(running()))
                    .put("led", isQuorum(running()))
                    .put("followers", running().size() - 1)
                    .put("eligible", node.eligible)
                    .put("synchronous", node.synchronous)
                    .put("needed", needed);
            json.remove(unreadable);
            return new RecordedLook(
                    1,
                    now,
                    now,
                    node.name,
                    null,
                    200,
                    "",
                    false,
                    null,
                    Map.of("self", new JsonResponse(200, json, null)),
                    checks,
                    null,
                    null,
                    null);
        }
    }
}
