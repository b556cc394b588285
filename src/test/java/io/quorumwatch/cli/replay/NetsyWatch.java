package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.ScrapeFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The judges and the incident desk on a {@link FakeNetsy}, each node looked at once a second. */
final class NetsyWatch extends VirtualWatch {

    private static final Instant START = Instant.parse("2026-11-21T05:46:00Z");
    private static final Duration GIVEN_UP = Duration.ofMillis(900);
    private static final int MOST_JITTER_MILLIS = 40;

    private final FakeNetsy cluster;
    private final FakeNetsy stranger;
    private final Duration interval;
    private final Random jitter = new Random(1);
    private Instant tick = START;
    private @Nullable String mistaken;
    private @Nullable FakeNetsy stray;

    /** A watch on so many nodes. */
    NetsyWatch(int nodes) {
        this(nodes, null);
    }

    /** A watch on nodes that do not export this family. */
    NetsyWatch(int nodes, @Nullable String hidden) {
        this(nodes, hidden, Duration.ofSeconds(1));
    }

    NetsyWatch(int nodes, @Nullable String hidden, Duration interval) {
        super(
                "clusters:\n  - name: netsy.shop\n    profile: netsy\n    poll-every: " + interval.toSeconds()
                        + "s\n    members:\n"
                        + IntStream.rangeClosed(1, nodes)
                                .mapToObj(node -> "      - {name: node-" + node + ", metrics: \"http://10.0.0." + node
                                        + ":8080\"}\n")
                                .collect(Collectors.joining()),
                START,
                profile -> hidden == null ? FamilyFilter.NONE : new FamilyFilter(Pattern.compile(hidden), null));
        this.interval = interval;
        String[] names =
                IntStream.rangeClosed(1, nodes).mapToObj(node -> "node-" + node).toArray(String[]::new);
        cluster = new FakeNetsy("shop", START, names);
        stranger = new FakeNetsy("elsewhere", START, names);
    }

    FakeNetsy cluster() {
        return cluster;
    }

    /** The address of this node leads to one of the same name in another cluster. */
    void mistake(String node) {
        mistaken = node;
    }

    /** The node restarts as a cluster of its own with the same id, as under another key prefix. Null ends that. */
    void strays(@Nullable String node) {
        stray = node == null ? null : new FakeNetsy("shop", tick, node);
        if (node != null) {
            cluster.kill(node);
        }
    }

    /** The node logs a message with its fields. */
    void log(String node, String message) {
        read(new RecordedLine(tick, node, "time=" + tick + " level=INFO msg=" + message));
    }

    void watchFor(Duration duration) {
        Instant end = tick.plus(duration);
        while (tick.isBefore(end)) {
            Instant askedAt = tick;
            for (String node : cluster.names()) {
                askedAt = askedAt.plusMillis(1 + jitter.nextInt(MOST_JITTER_MILLIS / 4));
                cluster.advanceTo(askedAt);
                stranger.advanceTo(askedAt);
                look(node, askedAt);
            }
            tick = tick.plus(interval);
        }
    }

    private void look(String node, Instant askedAt) {
        FakeNetsy asked = node.equals(mistaken) ? stranger : cluster;
        if (stray != null && stray.names().contains(node)) {
            stray.advanceTo(askedAt);
            asked = stray;
        }
        if (!asked.runs(node)) {
            look(RecordedLooks.of(1, askedAt, askedAt.plusMillis(1), node, ScrapeFailure.REFUSED, 0, "", false));
        } else if (!asked.answers(node)) {
            look(RecordedLooks.of(1, askedAt, askedAt.plus(GIVEN_UP), node, ScrapeFailure.TIMEOUT, 0, "", false));
        } else {
            look(RecordedLooks.of(1, askedAt, askedAt.plusMillis(2), node, null, 200, asked.page(node), false));
        }
    }
}
