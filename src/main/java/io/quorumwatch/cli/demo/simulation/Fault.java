package io.quorumwatch.cli.demo.simulation;

import io.quorumwatch.bus.Word;
import java.util.Locale;
import java.util.Optional;

/**
 * What can be done to a simulated committee, and what a watcher should then say. The word of each is its name in HTTP, on the command
 * line and in scenarios. Section numbers refer to what is known of real committees.
 */
public enum Fault implements Word {
    /**
     * The process is gone at once, as with {@code kill -9}. Peers notice by silence, 3.9 to 5.5 s later; a killed leader is replaced in 2.3
     * to 4 s (section 10.4).
     */
    KILL(
            Needs.MEMBER,
            "Kill the leader",
            "Kill a server; its port refuses connections",
            "A page names the server that has stopped"),
    /** The process ends and starts again after the downtime: its counters begin anew and it catches up (section 3.4). */
    RESTART(
            Needs.MEMBER,
            "Restart a follower",
            "Restart a server; its counters reset and it catches up",
            "No page: rounds pause, and then resume"),
    /**
     * The process stands still, as with {@code SIGSTOP}: it accepts connections and answers nothing. Its peers drop it and go on. When it
     * wakes it is still what it was: an old leader leads on, alone, until it is bonded again (sections 3.4 and 10.5).
     */
    PAUSE(
            Needs.MEMBER,
            "Freeze the leader",
            "Freeze a server; it accepts connections but does not respond",
            "A page names the unresponsive server"),
    /** Two sides that do not hear each other. Both get a leader and both go on committing (sections 3.4 and 10.6). */
    PARTITION(
            Needs.SIDE,
            "Isolate the leader",
            "Isolate the given servers; each side elects a leader",
            "A page names the isolated server"),
    /**
     * The links between two members only. Between followers nothing happens in Raft (section 10.10). Between the leader and a follower
     * there may be two stable leaders, of which the old one cannot commit (section 3.4, partial cut).
     */
    CUT(Needs.LINK, "Cut the link between two followers", "Cut the link between two servers", "A page names the link"),
    /**
     * The member's ticket for the committee expires and is not renewed: all others end their bonds to it within a second, it elects itself
     * and commits alone for ever (section 10.7). The collections' groups ask for no ticket and are not touched.
     */
    EXPIRE_TICKET(
            Needs.MEMBER,
            "Expire a follower's attestation ticket",
            "Expire a server's attestation ticket; its peers reject it",
            "A page names the server and its ticket"),
    /** The page is right but comes late and in drops, after any sensible deadline. The committee itself is not disturbed. */
    SLOW(
            Needs.MEMBER,
            "Slow down a follower's metrics",
            "Slow down a server's metrics endpoint",
            "A warning names the server, and rounds go on"),
    /**
     * The member takes part in everything but submits no share of any round. Rounds open and are given up after the deadline, so commits go
     * on while no round is finalized (section 3.6).
     */
    STALL_ROUNDS(
            Needs.MEMBER,
            "Make a follower withhold its share",
            "Stop a server from submitting partials",
            "A page names the server that withholds it"),
    /**
     * The clients are gone: rounds are finalized with nobody in them. Pages do not show it, because participants are only logged; so from
     * pages alone a watcher keeps quiet and says that it cannot judge it.
     */
    NO_PARTICIPANTS(
            Needs.NOTHING,
            "Make all clients idle",
            "Make all clients idle; rounds finalize with 0 participants",
            "A page reports the empty rounds"),
    /**
     * The bond between two members exists on one side only, and both gauges go on counting it because mosaik does not write them when it
     * drops a doubled bond. Active from the start it splits the first election (section 10.3).
     */
    HALF_BOND(
            Needs.LINK,
            "Break a link that both ends report as up",
            "Drop a bond that both servers still report as active",
            "A page names the link"),
    /** The aggregator's process ends. The leader keeps opening rounds, and none gets an aggregate. */
    KILL_AGGREGATOR(Needs.NOTHING, "Kill the aggregator", "Kill the aggregator", "A page names the aggregator"),
    /** The aggregator serves metrics but forwards nothing. */
    MUTE_AGGREGATOR(
            Needs.NOTHING,
            "Make the aggregator forward nothing",
            "Stop the aggregator from forwarding aggregates",
            "A page names the aggregator");

    /** What a fault is done to. */
    public enum Needs implements Word {
        NOTHING,
        /** One member. */
        MEMBER,
        /** Two members. */
        LINK,
        /** The members of one side of a partition, not all and not none. */
        SIDE
    }

    private final Needs needs;
    private final String label;
    private final String description;
    private final String expectation;

    Fault(Needs needs, String label, String description, String expectation) {
        this.needs = needs;
        this.label = label;
        this.description = description;
        this.expectation = expectation;
    }

    @Override
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Needs needs() {
        return needs;
    }

    /** What it does to its usual target, as the text of a button. */
    public String label() {
        return label;
    }

    /** What it does, for people. */
    public String description() {
        return description;
    }

    /** What the agent then reports, for the usual target in a healthy committee of three. */
    public String expectation() {
        return expectation;
    }

    /** The fault of that word, or nothing. */
    public static Optional<Fault> of(String word) {
        for (Fault fault : values()) {
            if (fault.word().equals(word)) {
                return Optional.of(fault);
            }
        }
        return Optional.empty();
    }
}
