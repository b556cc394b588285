package io.quorumwatch.lab;

import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Undo;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** One kind of fault. */
public record Fault(String kind, Target target, Set<Trait> traits, Injector injector) {

    /** Which members it hits. */
    public enum Target {
        FOLLOWER,
        LEADER,
        LEADER_AND_FOLLOWER,
        /** The leader and just enough followers. */
        MAJORITY,
        /** Just enough followers to leave the leader without a quorum. */
        FOLLOWER_MAJORITY,
        ALL
    }

    public enum Trait {
        /** Can be combined with another such fault on another member. */
        PAIRS,
        /** Ends by itself within seconds. */
        BRIEF,
        /** Comes and goes, so it needs longer to show, and a restart must last long enough to meet it. */
        INTERMITTENT
    }

    @FunctionalInterface
    public interface Injector {

        /** Injects the fault into these members and returns its repair. */
        Undo inject(Cluster cluster, List<Host> targets);
    }

    public static Fault of(String kind, Target target, Injector injector, Trait... traits) {
        return new Fault(kind, target, Set.of(traits), injector);
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** How long the fault is left alone. A lasting one exceeds every allowed delay, so that a missed outage cannot go unscored. */
    Duration duration() {
        return Duration.ofSeconds(is(Trait.BRIEF) ? 20 : is(Trait.INTERMITTENT) ? 75 : 45);
    }
}
