package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ChainProgress;
import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.testing.CrossChainMessage;
import io.quorumwatch.testing.Seeds;
import io.quorumwatch.testing.chain.FakeChain;
import io.quorumwatch.testing.chain.FakeNode;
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
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random messages, reorgs, provider faults, downtime and kills. Set {@code INTEROP_SEEDS} for a longer run. */
@Tag("simulation")
class InteropPropertyTest {

    private final InteropWatch watch = new InteropWatch();
    private final Set<String> forged = new HashSet<>();
    private final Set<String> valid = new HashSet<>();
    private final Map<String, Long> firstBlocks = new HashMap<>();
    private final Map<String, FakeNode> nodes = new TreeMap<>(Map.of("a", watch.nodeA, "b", watch.nodeB));

    /** A valid message, which a reorg of its source alone turns into a forged one. */
    private record Dependency(String transaction, CrossChainMessage source) {}

    private final List<Dependency> dependencies = new ArrayList<>();
    private final Random random = new Random();
    private boolean honest;

    static LongStream seeds() {
        return LongStream.range(0, Seeds.count(4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyBlockIsAccountedForAndExactlyTheForgedMessagesAreFound(long seed) {
        random.setSeed(seed * 0x9E3779B97F4A7C15L);
        honest = seed % 4 == 0;
        nodes.values().forEach(node -> node.chain.finalizedDepth = 40L + random.nextInt(100));
        watch.watchFor(6);
        byte[] checkpoint = watch.checkpoint();
        // An empty result is confirmed once, so each node has one spell of them.
        nodes.values().forEach(node -> {
            Instant from = watch.wall().plusSeconds(random.nextInt(200));
            node.returnsEmpty = call -> (call.isLogs() || call.isReceipts())
                    && watch.wall().isAfter(from)
                    && watch.wall().isBefore(from.plusSeconds(12));
            node.receipts = random.nextInt(4) > 0;
        });
        for (int step = 0; step < 200; step++) {
            changeChains();
            if (random.nextInt(10) == 0) {
                injectFault(random.nextBoolean() ? watch.nodeA : watch.nodeB);
            }
            if (random.nextInt(3) == 0) {
                checkpoint = watch.checkpoint();
            }
            if (random.nextInt(30) == 0) {
                for (int gaps = random.nextInt(4); gaps > 0; gaps--) {
                    watch.passTime(InteropWatch.BLOCK.multipliedBy(random.nextInt(500)));
                    changeChains();
                }
                watch.agentRestarts(checkpoint);
            }
            step();
        }
        nodes.values().forEach(InteropPropertyTest::heal);
        for (int step = 0; step < 1000 && (step < 40 || !isDrained()); step++) {
            step();
        }
        watch.watchFor(60);

        assertThat(watch.transactions(MessageStatus.INVALID))
                .containsExactlyInAnyOrderElementsOf(forged.stream()
                        .filter(transaction -> watch.a.contains(transaction) || watch.b.contains(transaction))
                        .toList());
        assertThat(isDrained()).isTrue();
        assertThat(watch.judge.fired()).doesNotContain("finality-violated", "message-undeclared");
        if (honest) {
            assertThat(watch.judge.fired()).doesNotContain("message-invalid", "cross-safety-violated");
        }
    }

    /** Without receipts, the newest blocks always wait for their confirmation. */
    private boolean isDrained() {
        return nodes.keySet().stream()
                .map(watch::progress)
                .allMatch(progress -> progress.unchecked().isEmpty()
                        && progress.pendingMessages() == 0
                        && progress.queuedBlocks() < 25);
    }

    private void step() {
        watch.watchFor(InteropWatch.BLOCK);
        assertThat(watch.transactions(MessageStatus.INVALID)).noneMatch(valid::contains);
        nodes.forEach((member, node) -> {
            ChainProgress progress = watch.progress(member);
            assertThat(progress.firstBlock())
                    .isLessThanOrEqualTo(firstBlocks.computeIfAbsent(member, name -> progress.firstBlock()));
            int head = Math.toIntExact(Objects.requireNonNull(progress.heads().get("latest")));
            assertThat(progress.checkedBlocks())
                    .as("blocks that count as checked were really served")
                    .isBetween(0L, (long) node.served
                            .get((int) progress.firstBlock(), head + 1)
                            .cardinality());
        });
    }

    private void changeChains() {
        FakeChain source = random.nextBoolean() ? watch.a : watch.b;
        FakeChain target = random.nextBoolean() ? watch.a : watch.b;
        if (random.nextInt(15) == 0) {
            int depth = 1 + random.nextInt(25);
            if (honest) {
                List.of(watch.a, watch.b).forEach(chain -> chain.reorganise(depth));
            } else {
                source.reorganise(depth);
                dependencies.stream()
                        .filter(each -> each.source().chain() == source.id
                                && each.source().block() > source.height() - depth)
                        .map(Dependency::transaction)
                        .forEach(forged::add);
                valid.removeAll(forged);
            }
        }
        if (random.nextBoolean()) {
            CrossChainMessage sent = source.send("payload " + random.nextLong());
            if (honest || random.nextInt(6) > 0) {
                String transaction = target.execute(sent);
                valid.add(transaction);
                dependencies.add(new Dependency(transaction, sent));
            } else {
                forged.add(target.execute(
                        switch (random.nextInt(4)) {
                            case 0 -> sent.withPayload("forged");
                            case 1 -> sent.withIndex(99);
                            case 2 -> sent.withTimestamp(sent.timestamp() - 2);
                            default -> sent.withTimestamp(sent.timestamp() + 2);
                        }));
            }
        }
    }

    private void injectFault(FakeNode node) {
        switch (random.nextInt(14)) {
            case 0 -> node.down = true;
            case 1 -> node.latency = Duration.ofMillis(100 + random.nextInt(1400));
            case 2 -> node.batchLimit = 1 + random.nextInt(10);
            case 3 -> node.rangeLimit = 1L + random.nextInt(200);
            case 4 -> node.callsPerMinute = 100 + random.nextInt(300);
            case 5 -> node.reversed = true;
            case 6 -> node.fails = call -> random.nextInt(3) == 0;
            case 7 -> node.returnsNull = call -> random.nextInt(3) == 0;
            case 8 -> node.syncedTo = node.chain.height() - random.nextInt(30);
            case 9 -> node.fails = call -> call.from() >= 0 && call.from() < node.chain.height() - 200;
            default -> heal(node);
        }
    }

    private static void heal(FakeNode node) {
        node.down = false;
        node.latency = Duration.ofMillis(20);
        node.batchLimit = Integer.MAX_VALUE;
        node.rangeLimit = Long.MAX_VALUE;
        node.callsPerMinute = Integer.MAX_VALUE;
        node.syncedTo = Long.MAX_VALUE;
        node.fails = call -> false;
        node.returnsNull = call -> false;
    }
}
