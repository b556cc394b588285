package io.quorumwatch.measure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.testing.CrossChainMessage;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.chain.FakeChain;
import io.quorumwatch.testing.chain.FakeNode;
import io.quorumwatch.testing.chain.FakeProvider;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.MetricsPage;
import io.quorumwatch.testing.process.WorkDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** Kills an agent, lets 48 hours pass on eight busy fake chains, and times the backfill and the detection of forged messages at the head. */
final class BackfillMeasure implements Measure {

    private static final int CHAINS = 8;
    private static final Duration POLL = Duration.ofSeconds(2);
    private static final Duration BETWEEN_MESSAGES = Duration.ofSeconds(20);
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final String HEAP = "-Xmx256m";
    private static final String MESSAGES = "/api/v1/clusters/superchain/messages?status=invalid&limit=1000";

    private final List<FakeChain> chains = new ArrayList<>();
    private final List<String> forged = new ArrayList<>();
    private int valid;

    @Override
    public String name() {
        return "backfill";
    }

    @Override
    public List<Row> rows(Effort effort) {
        Duration downtime = effort.pick(Duration.ofDays(2), Duration.ofHours(2));
        Instant killedAt = Instant.now().minus(downtime);
        try (FakeProvider provider = new FakeProvider();
                WorkDirectory state = WorkDirectory.create("backfill")) {
            provider.mining = false;
            String configuration = configure(provider, state.path(), killedAt);
            try (AgentProcess agent = AgentProcess.run(configuration, HEAP)) {
                Eventually.passes("every chain is in the checkpoint", Waiting.LIMIT, () -> {
                    JsonNode checkpoint = new ObjectMapper()
                            .readTree(Files.readString(state.path().resolve("checkpoints/superchain.json")));
                    require(checkpoint.findValuesAsText("start_time").stream().allMatch("-1"::equals), "not yet");
                });
                agent.process().kill();
            }
            synchronized (provider) {
                fill(killedAt, downtime);
            }
            provider.mining = true;
            try (AgentProcess agent = AgentProcess.run(configuration, HEAP)) {
                return measure(agent, provider, downtime);
            }
        }
    }

    private String configure(FakeProvider provider, Path state, Instant until) {
        StringJoiner members = new StringJoiner(", ");
        for (int i = 0; i < CHAINS; i++) {
            FakeChain chain = new FakeChain(901L + i, until.minusSeconds(3600));
            chain.mineUntil(until);
            chains.add(chain);
            FakeNode node = new FakeNode(chain);
            node.latency = Duration.ofMillis(50);
            node.rangeLimit = 1000;
            members.add("{name: chain-" + i + ", metrics: \"" + provider.serve(node) + "\"}");
        }
        return """
                http: {listen: "127.0.0.1:0"}
                agent: {journal-directory: "%s"}
                clusters: [{name: superchain, profile: interop, members: [%s]}]
                """.formatted(state, members);
    }

    /** Each chain executes its neighbour's messages, of which one is forged. */
    private void fill(Instant from, Duration downtime) {
        long rounds = downtime.dividedBy(BETWEEN_MESSAGES);
        for (long round = 0; round < rounds; round++) {
            Instant time = from.plus(BETWEEN_MESSAGES.multipliedBy(round));
            chains.forEach(chain -> chain.mineUntil(time));
            for (int i = 0; i < CHAINS; i++) {
                CrossChainMessage sent = chains.get((i + 1) % CHAINS).send("message " + round);
                if (round == rounds * i / CHAINS) {
                    forged.add(chains.get(i).execute(sent.withPayload("forged")));
                } else {
                    chains.get(i).execute(sent);
                    valid++;
                }
            }
        }
    }

    private List<Row> measure(AgentProcess agent, FakeProvider provider, Duration downtime) {
        Instant start = Instant.now();
        List<Double> delays = new ArrayList<>();
        do {
            require(Instant.now().isBefore(start.plus(TIMEOUT)), "the backfill did not finish");
            delays.add(detectionMillis(agent, provider, chains.get(delays.size() % CHAINS)));
        } while (!isDrained(agent.http().get(MESSAGES).json()));
        long seconds = Duration.between(start, Instant.now()).toSeconds();
        List<String> found = agent.http().get(MESSAGES).json().findValuesAsText("transaction_hash");
        long verified =
                (long) agent
                        .http()
                        .get("/metrics")
                        .metrics()
                        .series("quorumwatch_messages_total", Map.of("status", "valid"))
                        .stream()
                        .mapToDouble(MetricsPage.Series::value)
                        .sum();
        Figures figures = Figures.of(delays);
        return List.of(
                Row.withGoal(
                        "backfill of " + downtime.toHours() + " h on " + CHAINS + " chains",
                        "%d s; %d of %d valid and %d of %d forged messages"
                                .formatted(seconds, verified, valid, found.size(), forged.size()),
                        "all found with " + HEAP,
                        verified == valid && Set.copyOf(found).equals(Set.copyOf(forged)),
                        "mock nodes: 2 s blocks, saturated blooms, a message every 10 blocks, 50 ms latency, ranges of at most 1,000"),
                Row.withGoal(
                        "forged message at the head during the backfill",
                        figures.medianAndWorstMillis() + "; first after start-up " + delays.get(0) + " ms",
                        "≤ 3 polls (6 s)",
                        figures.largest() <= 3.0 * POLL.toMillis(),
                        figures.count() + " messages, from the block's timestamp until the API lists it as invalid"));
    }

    private double detectionMillis(AgentProcess agent, FakeProvider provider, FakeChain chain) {
        CrossChainMessage sent;
        String transaction;
        synchronized (provider) {
            Instant now = Instant.now();
            chains.forEach(each -> each.mineUntil(now));
            sent = chains.get(0).send("ten");
            transaction = chain.execute(sent.withPayload("forged"));
        }
        forged.add(transaction);
        Eventually.passes(
                "the forged message is found",
                Waiting.LIMIT,
                () -> require(agent.http().get(MESSAGES).body().contains(transaction), "not yet"));
        return (double) Duration.between(Instant.ofEpochSecond(sent.timestamp()), Instant.now())
                .toMillis();
    }

    /** The block that the latest scrape brought is always queued. */
    private static boolean isDrained(JsonNode progress) {
        return progress.findValues("queued_blocks").stream().allMatch(blocks -> blocks.asLong() <= 2)
                && progress.findValues("pending_messages").stream().allMatch(messages -> messages.asLong() == 0);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new AssertionError(message);
        }
    }
}
