package io.quorumwatch.cli.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.testing.CustomProfiles;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Modelled responses of OpenBao, or Vault before 1.19, to an agent without a token. Node 0 leads, and the first nodes vote. */
@Tag("simulation")
class VaultVariantsTest {

    private static final class Cluster {
        final int size;
        final int voters;
        final VirtualWatch watch;
        final Set<Integer> stopped = new HashSet<>();
        final Set<Integer> isolated = new HashSet<>();

        /** Autopilot notices a failure later than the agent. */
        final Set<Integer> unhealthy = new HashSet<>();

        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        boolean hasLeader = true;
        boolean autopilot = true;
        boolean redacted;

        /** How many nodes the leader lists, if the agent has a token. */
        int listed;

        String licence = "";
        String clusterId = "";
        final Set<Integer> wiped = new HashSet<>();
        final Map<Integer, String> extraMetrics = new HashMap<>();

        Cluster(int size, int voters, boolean declared) {
            this.size = size;
            this.voters = voters;
            String members = IntStream.range(0, size)
                    .mapToObj(n -> "{name: m%d, role: %s, metrics: 'http://m%d:1'}"
                            .formatted(n, declared && n >= voters ? "learner" : "member", n))
                    .collect(Collectors.joining(", ", "members: [", "]"));
            String parameters = declared ? ", parameters: {committee-size: " + voters + "}" : "";
            watch = new VirtualWatch(
                    CustomProfiles.cluster("extends: vault", members + parameters), now, any -> FamilyFilter.NONE);
        }

        void run(int seconds) {
            for (int second = 0; second < seconds; second += 2) {
                now = now.plusSeconds(2);
                IntStream.range(0, size).forEach(this::scrape);
            }
        }

        private void scrape(int node) {
            if (stopped.contains(node)) {
                watch.look(
                        RecordedLooks.of(1, now, now, "m" + node, ScrapeFailure.REFUSED, 0, "", false, null, Map.of()));
                return;
            }
            if (wiped.contains(node)) {
                Map<String, JsonResponse> health =
                        Map.of("health", json("'initialized': false, 'sealed': true, 'standby': true"));
                watch.look(RecordedLooks.of(1, now, now, "m" + node, null, 200, "", false, null, health));
                return;
            }
            boolean leads = hasLeader && node == 0;
            String address = redacted || !hasLeader || isolated.contains(node) ? "" : "http://m0:1";
            Map<String, JsonResponse> responses = new HashMap<>(Map.of(
                    "health",
                            json("'initialized': true, 'sealed': false, 'standby': " + !leads + licence
                                    + ", 'cluster_id': '" + clusterId + "'"),
                    "leader",
                            json(
                                    "'ha_enabled': true, 'is_self': %s, 'leader_address': '%s', 'raft_committed_index': 9, 'raft_applied_index': 9"
                                            .formatted(leads, address))));
            StringBuilder metrics = new StringBuilder("vault_raft_storage_stats_term{peer_id=\"m" + node + "\"} 3\n");
            metrics.append(extraMetrics.getOrDefault(node, ""));
            if (leads && listed > 0) {
                metrics.append("vault_raft_peers " + listed + "\n");
                String servers = IntStream.range(0, listed)
                        .mapToObj(n -> "{'node_id': 'm%d', 'voter': true, 'address': 'm%d:2'}".formatted(n, n))
                        .collect(Collectors.joining(", "));
                responses.put("raft", json("'data': {'config': {'servers': [" + servers + "]}}"));
            }
            if (leads && autopilot) {
                metrics.append("vault_autopilot_failure_tolerance " + Math.max(0, spare(unhealthy)) + "\n");
                for (int peer = 0; peer < size; peer++) {
                    metrics.append("vault_autopilot_node_healthy{node_id=\"m" + peer + "\"} "
                            + (unhealthy.contains(peer) ? 0 : 1) + "\n");
                }
            }
            watch.look(
                    RecordedLooks.of(1, now, now, "m" + node, null, 200, metrics.toString(), false, null, responses));
        }

        long spare(Set<Integer> lost) {
            return (voters - 1) / 2
                    - lost.stream().filter(node -> node < voters).count();
        }

        RestartAdvice advice(int node) {
            return RestartAdvice.of(watch.snapshot(), "m" + node, now);
        }

        boolean isReady(int node) {
            return watch.clusterState().readiness("m" + node, now).ready();
        }

        List<String> firing() {
            return watch.snapshot().verdicts().stream()
                    .filter(Verdict::firing)
                    .map(Verdict::condition)
                    .toList();
        }

        private static JsonResponse json(String fields) {
            return JsonResponse.of(200, UTF_8.encode("{" + fields.replace('\'', '"') + "}"));
        }
    }

    private static String licence(int daysLeft, boolean terminated) {
        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        return ", 'server_time_utc': %d, 'license': {'state': 'autoloaded', 'expiry_time': '%s', 'terminated': %s}"
                .formatted(now.getEpochSecond(), now.plus(Duration.ofDays(daysLeft)), terminated);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aNodeThatIsNotInitializedContradictsNoLeader(int rebuilt) {
        Cluster cluster = new Cluster(3, 3, true);
        cluster.clusterId = "old";
        cluster.run(20);
        cluster.wiped.addAll(Set.of(0, 1, 2));
        cluster.run(10);

        cluster.clusterId = "new";
        cluster.wiped.removeIf(node -> node < rebuilt);
        cluster.run(30);

        assertThat(cluster.watch.fired()).contains("node-uninitialized").doesNotContain("own-cluster");
    }

    @Test
    void aStandbyThatCannotAuditItsReadsIsNotReadyUntilItGetsNone() {
        Cluster cluster = new Cluster(3, 3, true);
        cluster.run(20);
        for (int requests = 0; requests < 10; requests++) {
            cluster.extraMetrics.put(
                    1,
                    "vault_audit_log_request_count " + requests + "\nvault_audit_log_request_failure " + requests
                            + "\n");
            cluster.run(2);
        }
        assertThat(IntStream.range(0, 3).filter(cluster::isReady)).containsExactly(0, 2);
        assertThat(cluster.firing()).containsOnly("member-not-serving");

        cluster.run(14);
        assertThat(cluster.isReady(1)).isTrue();
    }

    @Test
    void aBlockedAuditLogTakesEveryNodeOutUntilNoRequestWaits() {
        Cluster cluster = new Cluster(3, 3, true);
        cluster.run(20);
        for (int requests = 0; requests < 15; requests++) {
            cluster.extraMetrics.put(
                    0,
                    "vault_audit_log_request_count " + requests + "\nvault_audit_log_request_sum " + 5000 * requests
                            + "\n");
            cluster.run(2);
        }
        assertThat(cluster.firing()).contains("audit-slow");
        assertThat(IntStream.range(0, 3).filter(cluster::isReady)).isEmpty();

        cluster.run(40);
        assertThat(IntStream.range(0, 3).filter(cluster::isReady)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void anAgentThatMissedARecoveryWarnsOfTheStartOfTheFormerVoters(int listed) {
        Cluster cluster = new Cluster(3, 3, false);
        cluster.stopped.addAll(listed == 1 ? Set.of(1, 2) : Set.of(2));
        cluster.autopilot = false;
        cluster.listed = listed;
        cluster.run(20);

        assertThat(cluster.advice(2)).matches(RestartAdvice::safe);
        assertThat(cluster.advice(2).warnings())
                .filteredOn(warning -> warning.contains("can elect a second leader"))
                .as("a cluster that grows from one node looks the same")
                .allMatch(warning -> warning.contains("If they are new"))
                .hasSize(listed == 1 ? 1 : 0);
    }

    @Test
    void withoutTheMemberListALoneLeaderRefusesTheStartOfTheOthers() {
        Cluster cluster = new Cluster(3, 3, false);
        cluster.run(20);
        cluster.stopped.addAll(Set.of(1, 2));
        cluster.autopilot = false;
        cluster.run(20);

        assertThat(cluster.advice(2).reason()).isEqualTo(RestartAdvice.Reason.MAY_BE_RUNNING);
    }

    @Test
    void anEnterpriseLicenceWarnsBeforeItExpiresAndRefusesRestartsOnceItHasTerminated() {
        Cluster cluster = new Cluster(3, 3, true);
        cluster.licence = licence(31, false);
        cluster.run(20);
        assertThat(cluster.firing()).isEmpty();

        cluster.licence = licence(29, false);
        cluster.run(20);
        assertThat(cluster.firing()).containsOnly("license-expiring");
        assertThat(cluster.advice(1).safe()).isTrue();

        cluster.licence = licence(-61, true);
        cluster.run(2);
        assertThat(cluster.advice(1).reason()).isEqualTo(RestartAdvice.Reason.DATA_AT_RISK);
        assertThat(cluster.advice(1).message()).contains("could not start or unseal again");

        cluster.licence = licence(365, false);
        cluster.run(20);
        assertThat(cluster.firing()).isEmpty();
        assertThat(cluster.advice(1).safe()).isTrue();
    }

    @Test
    void noApprovalCostsTheQuorum() {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            int voters = 1 + random.nextInt(5);
            Cluster cluster = new Cluster(voters + 1 + random.nextInt(3), voters, false);
            cluster.run(6);
            assertThat(cluster.advice(0).safe())
                    .as("seed %d: %s", seed, cluster.advice(0))
                    .isEqualTo(voters >= 3);
            for (int step = 0; step < 15 && cluster.spare(cluster.stopped) >= 0; step++) {
                int node = 1 + random.nextInt(cluster.size - 1);
                switch (random.nextInt(3)) {
                    case 0 -> cluster.stopped.add(node);
                    case 1 -> cluster.stopped.remove(node);
                    default -> {
                        cluster.unhealthy.clear();
                        cluster.unhealthy.addAll(cluster.stopped);
                    }
                }
                cluster.run(2);
                for (int voter = 0; voter < voters; voter++) {
                    if (!cluster.stopped.contains(voter)
                            && cluster.advice(voter).safe()) {
                        assertThat(cluster.spare(cluster.stopped))
                                .as("seed %d, step %d", seed, step)
                                .isPositive();
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutAutopilotTheVotersMustBeDeclared(boolean declared) {
        Cluster cluster = new Cluster(5, 3, declared);
        cluster.autopilot = false;
        cluster.run(60);

        assertThat(cluster.firing()).isEmpty();
        assertThat(cluster.advice(1).safe()).as("%s", cluster.advice(1)).isEqualTo(declared);
    }

    @ParameterizedTest
    @CsvSource({"false, 1, true", "true, 1, true", "false, 4, false", "true, 4, false"})
    void onlyAStoppedVoterUsesUpTheMargin(boolean declared, int node, boolean expected) {
        Cluster cluster = new Cluster(5, 3, declared);
        cluster.run(10);
        cluster.stopped.add(node);
        cluster.unhealthy.add(node);
        cluster.run(60);

        assertThat(cluster.firing().contains("quorum-margin")).isEqualTo(expected);
    }

    /** A leader whose disk hangs keeps its role without a majority, so the role alone must not overrule the count. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIdleLeaderWithoutHalfOfTheNodesServesOnlyIfTheNonVotersAreDeclared(boolean declared) {
        Cluster cluster = new Cluster(5, 3, declared);
        cluster.run(10);
        cluster.stopped.addAll(Set.of(2, 3, 4));
        cluster.run(10);
        cluster.unhealthy.addAll(cluster.stopped);
        cluster.run(60);

        assertThat(cluster.watch.fired().contains("quorum-lost")).isEqualTo(!declared);
        assertThat(cluster.watch.clusterState().service(cluster.now).serves()).isEqualTo(declared);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostLeaderIsReported(boolean redacted) {
        Cluster cluster = new Cluster(3, 3, false);
        cluster.redacted = redacted;
        cluster.run(10);
        cluster.hasLeader = false;
        cluster.run(30);

        assertThat(cluster.firing()).contains("leader-absent");
        assertThat(cluster.watch.clusterState().service(cluster.now).serves()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIsolatedStandbyIsReported(boolean redacted) {
        Cluster cluster = new Cluster(3, 3, false);
        cluster.redacted = redacted;
        cluster.run(10);
        cluster.isolated.add(2);
        cluster.unhealthy.add(2);
        cluster.run(60);

        assertThat(cluster.firing()).contains("partition");
        assertThat(cluster.advice(1).safe()).isFalse();
    }

    @Test
    void anAddressThatDisappearsCountsWithoutAutopilot() {
        Cluster cluster = new Cluster(3, 3, false);
        cluster.run(10);
        cluster.isolated.add(2);
        cluster.run(60);

        assertThat(cluster.firing()).contains("partition");
    }

    @Test
    void redactionThatStartsLaterRaisesNothing() {
        Cluster cluster = new Cluster(3, 3, false);
        cluster.run(10);
        cluster.redacted = true;
        cluster.run(60);

        assertThat(cluster.watch.fired()).isEmpty();
    }
}
