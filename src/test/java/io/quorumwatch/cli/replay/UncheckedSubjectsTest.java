package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.question.Answer;
import io.quorumwatch.question.Answer.State;
import io.quorumwatch.testing.CrossChainMessage;
import io.quorumwatch.testing.chain.FakeChain;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No question of zipnet, Netsy, zksync or interop is answered yes while a part of its subject cannot be checked. Each test covers all questions. */
@Tag("simulation")
class UncheckedSubjectsTest {

    /** Exactly these questions are unknown, all others are yes, and nothing has fired. */
    private static void assertUnknown(VirtualWatch watch, String... keys) {
        Map<String, Answer> answers = watch.answers();
        assertThat(answers).containsKeys("service", "members");
        answers.forEach((key, answer) -> assertThat(answer.state())
                .as("%s: %s", key, answer.reasons())
                .isEqualTo(List.of(keys).contains(key) ? State.UNKNOWN : State.YES));
        assertThat(watch.fired()).isEmpty();
    }

    private static MockInstance zipnet(String parameters, boolean exportsIndex) {
        MockInstance instance = new MockInstance(parameters);
        instance.exportsIndex = exportsIndex;
        instance.run(90);
        return instance;
    }

    @Test
    void zipnetWithEverything() {
        assertUnknown(zipnet("", true));
    }

    @Test
    void zipnetWithoutAnIndex() {
        MockInstance instance = zipnet("", false);
        assertUnknown(instance, "members");
        assertThat(instance.blindSpots()).anyMatch(remedy -> remedy.contains("mosaik_groups_committed_index"));
    }

    @Test
    void zipnetWithoutOneOfItsServers() {
        MockInstance instance = new MockInstance("committee-size: 4");
        instance.exportsIndex = true;
        instance.serverBundles = 4;
        for (String server : List.of("server-1", "server-2", "server-3")) {
            instance.extraMetrics.put(server, "mosaik_groups_bonds{peer=\"id-4\"} 1");
        }
        instance.run(90);
        assertUnknown(instance, "members");
        assertThat(instance.blindSpots()).anyMatch(remedy -> remedy.contains("Add the missing members"));
    }

    /** Without one metric family, a question either keeps its answer or becomes unknown, and says why. */
    @ParameterizedTest
    @CsvSource({
        "netsy_primary_healthy_replicas, replication",
        "netsy_state_elector, leader",
        "netsy_primary_write_path, write-path",
        "netsy_primary_chunk_buffer_age_seconds, storage"
    })
    void netsyWithoutAMetric(String family, String question) {
        NetsyWatch watch = new NetsyWatch(3, family, Duration.ofSeconds(5));
        watch.watchFor(Duration.ofMinutes(3));
        assertThat(watch.answers()).hasEntrySatisfying(question, answer -> {
            assertThat(answer.state()).isEqualTo(State.UNKNOWN);
            assertThat(answer.reasons()).isNotEmpty();
        });
        assertThat(watch.answers().values()).extracting(Answer::state).isSubsetOf(State.YES, State.UNKNOWN);
        assertThat(watch.blindSpots()).isNotEmpty();
    }

    @Test
    void netsyWithARegisteredNodeThatIsNotWatched() {
        NetsyWatch watch = new NetsyWatch(3, null, Duration.ofSeconds(5));
        watch.watchFor(Duration.ofMinutes(1));
        assertThat(state(watch, "members")).isEqualTo(State.YES);

        watch.cluster().export("node-1", "netsy_elector_registered_nodes", 4, 0);
        watch.watchFor(Duration.ofSeconds(10));
        assertThat(state(watch, "members")).isEqualTo(State.UNKNOWN);
        assertThat(watch.blindSpots()).contains("Add the missing nodes to the members.");
    }

    private static State state(VirtualWatch watch, String key) {
        return Objects.requireNonNull(watch.answers().get(key)).state();
    }

    @ParameterizedTest
    @ValueSource(strings = {"main external", "external"})
    void zksyncWithAnExternalNode(String members) {
        ZksyncWatch watch = new ZksyncWatch(members.split(" ", -1));
        watch.run(300);
        assertUnknown(watch);
    }

    @Test
    void zksyncWithOnlyItsMainNode() {
        ZksyncWatch watch = new ZksyncWatch("main");
        watch.run(300);
        assertUnknown(watch, "settlement");
        assertThat(watch.blindSpots()).contains("Add an external node to the members.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "chains: [901, 902]"})
    void anIdleInteropSetWithEveryChain(String parameters) {
        InteropWatch watch = new InteropWatch(parameters, false);
        watch.watchFor(120);
        assertUnknown(watch.judge);
        assertThat(watch.judge.blindSpots()).isEmpty();
    }

    @Test
    void interopWithoutOneOfItsChains() {
        InteropWatch watch = new InteropWatch("chains: [901, 902, 903]", false);
        watch.judge.enableNotifications();
        FakeChain unwatched = new FakeChain(903, InteropWatch.GENESIS);
        unwatched.mineUntil(watch.wall());
        CrossChainMessage sent = unwatched.send("ten");
        watch.watchFor(4);
        var unused = watch.b.execute(sent);
        watch.watchFor(400);

        assertThat(watch.transactions(MessageStatus.UNWATCHED)).hasSize(1);
        assertUnknown(watch.judge, "chains", "scan", "messages");
        assertThat(watch.judge.blindSpots()).containsExactly("Add a node of chain 903 to the members.");
        assertThat(watch.judge.messages()).isEmpty();

        InteropWatch whole = new InteropWatch("chains: [901, 902]", false);
        whole.judge.enableNotifications();
        whole.watchFor(404);
        assertThat(watch.judge.advice("a")).isEqualTo(whole.judge.advice("a"));
    }

    @Test
    void anInvalidMessageIsANoAlsoWithoutOneOfTheChains() {
        InteropWatch watch = new InteropWatch("chains: [901, 902, 903]", false);
        watch.watchFor(60);
        watch.forge();
        watch.watchFor(20);
        assertThat(state(watch.judge, "messages")).isEqualTo(State.NO);
    }
}
