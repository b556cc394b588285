package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.MockInstance.Progress;
import io.quorumwatch.question.Answer.State;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the operators' documents of four systems call normal sends no message. Just beyond it, the first message has the figure and the step. */
@Tag("simulation")
class StatedTolerancesTest {

    private static void assertFirstMessage(VirtualWatch watch, String... parts) {
        assertThat(watch.messages()).first().asString().contains(parts);
    }

    @Nested
    class Zipnet {

        private final MockInstance instance = new MockInstance();

        @BeforeEach
        void start() {
            instance.exportsIndex = true;
            instance.enableNotifications();
            instance.run(80);
        }

        private void assertSilent() {
            instance.run(60);
            assertThat(instance.messages()).isEmpty();
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 5})
        void roundsTakeTheirPeriodGiveOrTakeTheFoldDeadline(int seconds) {
            instance.roundSeconds = seconds;
            instance.run(120);
            assertSilent();
        }

        @Test
        void roundsTakeLonger() {
            instance.roundSeconds = 7;
            instance.run(180);
            assertFirstMessage(instance, "A round takes 7 s", "To find the late member");
        }

        @Test
        void noRoundForLessThanThreePeriodsAndTheDeadline() {
            instance.progress = Progress.NOT_OPENED;
            instance.run(18);
            instance.progress = Progress.FINALIZED;
            assertSilent();
        }

        @Test
        void noRoundForLonger() {
            instance.progress = Progress.NOT_OPENED;
            instance.run(26);
            assertFirstMessage(instance, "(page)", "The outage began at", "opening round");
        }

        @ParameterizedTest
        @CsvSource({"4, 3", "5, 3", "4, 5", "5, 1"})
        void aFollowerTrailsByAtMostFiveIndices(int indices, int roundSeconds) {
            instance.roundSeconds = roundSeconds;
            for (instance.trail = 1; instance.trail < indices; instance.trail++) {
                instance.run(roundSeconds);
            }
            instance.run(240);
            assertThat(instance.answers())
                    .hasEntrySatisfying(
                            "members", answer -> assertThat(answer.state()).isEqualTo(State.YES));
            instance.trail = 0;
            assertSilent();
            assertThat(instance.fired()).isEmpty();
        }

        @Test
        void aFollowerTrailsByMore() {
            for (instance.trail = 1; instance.trail < 6; instance.trail++) {
                instance.run(3);
            }
            instance.run(240);
            assertFirstMessage(instance, "(warning)", "server-3 is 6 entries behind", "Check the CPU load of server-3");
            assertThat(instance.messages()).hasSize(1);
            assertThat(instance.fired()).containsExactly("member-lagging");
            assertThat(instance.advice("server-2").safe()).isFalse();
        }

        @Test
        void aFollowerThatHasStoppedWithinFiveIndicesDoesNotServe() {
            instance.trail = 4;
            instance.run(6);
            instance.progress = Progress.NOT_OPENED;
            instance.run(16);
            assertThat(instance.firedAbout("member-not-serving")).containsExactly("server-3");
            assertThat(instance.advice("server-2").safe()).isFalse();
        }

        @Test
        void aBondDropsBriefly() {
            instance.followersApart = true;
            instance.run(28);
            instance.followersApart = false;
            assertSilent();
        }

        @Test
        void aBondDropsForLonger() {
            instance.followersApart = true;
            instance.run(45);
            assertFirstMessage(instance, "server-2", "server-3", "Check the network");
        }

        @Test
        void oneRoundHasNoParticipants() {
            instance.participants = 0;
            instance.run(3);
            instance.participants = 4;
            assertSilent();
        }

        @Test
        void severalRoundsHaveNoParticipants() {
            instance.participants = 0;
            instance.run(30);
            assertFirstMessage(instance, "clients", "Next:");
        }

        @Test
        void theCatalogMovesByTwo() {
            instance.run(600);
            instance.catalogSize -= 2;
            instance.run(300);
            assertSilent();
        }

        @Test
        void aRegistryFillsWithinAGossipCycle() {
            instance.serverBundles = 2;
            instance.clientBundles = 3;
            instance.run(15);
            instance.serverBundles = 3;
            instance.clientBundles = 4;
            assertSilent();
        }

        private void ticketExpiresIn(int hours) {
            long expiry = instance.time().plus(Duration.ofHours(hours)).getEpochSecond();
            instance.extraMetrics.put("server-2", "zipnet_ticket_expiry_timestamp_seconds " + expiry);
        }

        @Test
        void aTicketLastsLongerThanADay() {
            ticketExpiresIn(25);
            assertSilent();
        }

        @Test
        void aTicketExpiresWithinADay() {
            ticketExpiresIn(23);
            instance.run(60);
            assertFirstMessage(
                    instance,
                    "(page)",
                    "server-2",
                    "about to expire",
                    "Restart server-2",
                    "before 2026-01-01 23:01 UTC");
        }

        @ParameterizedTest
        @CsvSource({"199, 0", "260, 1"})
        void aServerUsesUpTo200Megabytes(int megabytes, int messages) {
            instance.extraMetrics.put(
                    "server-2", "process_cpu_seconds_total 1\nprocess_resident_memory_bytes " + megabytes * 1_000_000);
            instance.run(420);
            assertThat(instance.messages())
                    .hasSize(messages)
                    .allMatch(text -> text.contains("MB") && text.contains("`top`"));
        }

        private void restart(String server, int bundles) {
            instance.progress = Progress.NOT_OPENED;
            instance.stopped.add(server);
            instance.serverBundles = bundles;
            instance.run(4);
            instance.stopped.clear();
            instance.log(server, "INFO", "zipnet up: role=server");
        }

        @Test
        void thePageNamesAMissingBundleAndTheServerThatStartedLast() {
            restart("server-3", 2);
            instance.run(24);
            assertFirstMessage(instance, "(page)", "its bundle) is missing", "server-3, which started last");

            instance.run(40);
            assertThat(instance.messages()).hasSize(1);
            assertThat(List.of("server-1", "server-2", "server-3"))
                    .allMatch(server -> instance.advice(server).safe());
        }

        @Test
        void noServerStartedLastWhileOneIsUnwatched() {
            MockInstance partial = new MockInstance("committee-size: 4");
            List.of("server-1", "server-2", "server-3")
                    .forEach(server -> partial.extraMetrics.put(server, "mosaik_groups_bonds{peer=\"id-4\"} 1"));
            partial.serverBundles = 4;
            partial.enableNotifications();
            partial.log("server-3", "INFO", "zipnet up: role=server");
            partial.run(80);

            partial.progress = Progress.NOT_OPENED;
            partial.serverBundles = 3;
            partial.run(60);
            assertThat(partial.messages())
                    .anyMatch(text -> text.contains("its bundle) is missing"))
                    .noneMatch(text -> text.contains("started last"));
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void aServerThatIsDownOrRejoiningHasNoBundleYet(boolean isolated) {
            restart("server-3", 2);
            if (isolated) {
                instance.isolated = "server-3";
            } else {
                instance.stopped.add("server-3");
            }
            instance.run(40);
            instance.isolated = "";
            instance.stopped.clear();
            instance.run(13);
            instance.serverBundles = 3;
            instance.progress = Progress.FINALIZED;
            instance.run(60);
            assertThat(instance.messages()).isNotEmpty().noneMatch(text -> text.contains("bundle"));
        }
    }

    @Nested
    class Netsy {

        private final NetsyWatch watch = new NetsyWatch(3);
        private final FakeNetsy cluster = watch.cluster();

        @BeforeEach
        void start() {
            watch.enableNotifications();
            watch.watchFor(Duration.ofSeconds(40));
        }

        @ParameterizedTest
        @ValueSource(strings = {"node-1", "node-2", "node-3"})
        void oneScrapeFails(String node) {
            cluster.hide(node);
            watch.watchFor(Duration.ofSeconds(1));
            cluster.show(node);
            watch.watchFor(Duration.ofMinutes(1));
            assertThat(watch.messages()).isEmpty();
        }

        @ParameterizedTest
        @CsvSource(delimiter = '|', textBlock = """
            node-2 | netsy_primary_quorum_rollbacks_total                  | Rollbacks average | Replica
            node-2 | netsy_retries_total{operation="object_storage_write"} | Retries average   | object storage
            node-3 | netsy_retries_total{operation="heartbeat_send"}       | Retries average   | node-3
            node-3 | netsy_retries_total{operation="receipt_send"}         | Retries average   | node-3
            """)
        void onlyASustainedIncreaseCounts(String node, String counter, String figure, String step) {
            cluster.export(node, counter, 0, 0);
            watch.watchFor(Duration.ofSeconds(10));
            cluster.export(node, counter, 1, 0);
            watch.watchFor(Duration.ofMinutes(6));
            assertThat(watch.messages()).isEmpty();

            cluster.export(node, counter, 1, 0.5);
            watch.watchFor(Duration.ofMinutes(6));
            assertFirstMessage(watch, figure);
            assertThat(watch.messages().get(0)).containsSubsequence("Next:", step);
        }

        @Test
        void anIdleClusterSendsNoReceipts() {
            cluster.writeNothing();
            watch.watchFor(Duration.ofMinutes(5));
            assertThat(watch.messages()).isEmpty();
        }
    }

    @Nested
    class Zksync {

        private final ZksyncWatch watch = new ZksyncWatch("main", "external");

        @BeforeEach
        void start() {
            watch.enableNotifications();
            watch.run(120);
        }

        @ParameterizedTest
        @ValueSource(strings = {"not_ready", "affected"})
        void aComponentIsBrieflyNotReady(String status) {
            watch.statuses.put("http_api", status);
            watch.run(30);
            watch.statuses.clear();
            watch.run(300);
            assertThat(watch.messages()).isEmpty();
        }

        @Test
        void aComponentStaysNotReady() {
            watch.statuses.put("http_api", "not_ready");
            watch.run(200);
            assertFirstMessage(watch, "external", "http_api", "Next:");
        }

        @Test
        void aNodeTrailsByNoMoreThanTheLimit() {
            watch.trail = 10;
            watch.run(900);
            assertThat(watch.messages()).isEmpty();
        }

        @Test
        void aNodeTrailsByMore() {
            watch.trail = 120;
            watch.run(900);
            assertFirstMessage(watch, "external is 120 blocks behind", "Next:");
        }
    }

    @Nested
    class Interop {

        private final InteropWatch watch = new InteropWatch("chains: [901, 902]", false);

        @BeforeEach
        void start() {
            watch.judge.enableNotifications();
            watch.watchFor(60);
        }

        @Test
        void aValidMessageBecomesSafe() {
            var unused = watch.b.execute(watch.sentByA());
            watch.watchFor(180);
            assertThat(watch.judge.messages()).isEmpty();
        }

        @Test
        void oneInvalidMessagePagesAndItsPromotionEscalates() {
            watch.forge();
            watch.watchFor(30);
            assertFirstMessage(watch.judge, "(page)", "invalid cross-chain message", "Next:");
            assertThat(watch.judge.messages()).noneMatch(text -> text.contains("bridge"));

            watch.watchFor(90);
            assertThat(watch.judge.messages()).last().asString().contains("as safe", "bridge");
        }
    }
}
