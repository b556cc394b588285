package io.quorumwatch.cli.demo.simulation;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * What kind of committee is simulated. Start from {@link #defaults()} or {@link #demo()} and change what matters.
 *
 * @param members how many members, 1 to 9; they are called {@code server-1}, {@code server-2}, …
 * @param seed the same seed gives the same course of events
 * @param rebond how long a lost bond waits for the next attempt. There is no retry timer in mosaik: an attempt follows a change of the
 *     discovery catalogue, in a small universe 10 to 20 s and at worst 67.5 s later (facts, section 3.4)
 */
public record CommitteeOptions(int members, long seed, Span rebond) {

    public static final int MOST_MEMBERS = 9;

    static final String AGGREGATOR = "aggregator";

    /** The zipnet instance, a label of the documented names. */
    public static final String INSTANCE = "acme.mainnet";

    /** The universe's short id, a label of every series. */
    static final String NETWORK = "b82b6f3b4a";

    public static final Duration ROUND_PERIOD = Duration.ofSeconds(3);

    /** A round that lacks a share is given up after this time, and a new one is opened. */
    public static final Duration ROUND_DEADLINE = Duration.ofSeconds(15);

    /** How many clients register and take part in every round. */
    public static final int CLIENTS = 2;

    static final Duration RESTART_DOWNTIME = Duration.ofMillis(2700);

    /** A time between two bounds, each included. */
    public record Span(Duration least, Duration most) {}

    public CommitteeOptions {
        if (members < 1 || members > MOST_MEMBERS) {
            throw new IllegalArgumentException("members = " + members + " is not between 1 and " + MOST_MEMBERS
                    + ", the sizes that are simulated");
        }
    }

    /** Three members in a small universe of their own. */
    public static CommitteeOptions defaults() {
        return new CommitteeOptions(3, 1, new Span(Duration.ofSeconds(10), Duration.ofSeconds(20)));
    }

    /** As {@link #defaults()}, but on a busy universe where lost bonds come back within seconds, so that nobody waits for a demonstration. */
    public static CommitteeOptions demo() {
        return new CommitteeOptions(3, 1, new Span(Duration.ofSeconds(2), Duration.ofSeconds(5)));
    }

    /** The members' names, in order. */
    public List<String> names() {
        return IntStream.rangeClosed(1, members)
                .mapToObj(number -> "server-" + number)
                .toList();
    }

    List<String> clientNames() {
        return IntStream.rangeClosed(1, CLIENTS)
                .mapToObj(number -> "client-" + number)
                .toList();
    }

    /** The role of every node by name: servers first, then the aggregator and the clients. */
    public Map<String, String> roles() {
        Map<String, String> roles = new LinkedHashMap<>();
        names().forEach(name -> roles.put(name, "committee"));
        roles.put(AGGREGATOR, "aggregator");
        clientNames().forEach(name -> roles.put(name, "client"));
        return roles;
    }

    public CommitteeOptions withMembers(int changed) {
        return new CommitteeOptions(changed, seed, rebond);
    }
}
