package io.quorumwatch.cli.roll;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a roll asks of the agent about its targets, which are either the members of one cluster or hosts. Every method blocks, and throws
 * {@link io.quorumwatch.cli.console.CommandFailure} if the agent gives no answer.
 */
public interface RollAgent {

    /** A member of a cluster, by their configured names. */
    record Member(String cluster, String name) {

        @Override
        public String toString() {
            return name + " of " + cluster;
        }
    }

    /**
     * A member or a host to run the command for.
     *
     * @param host the value of <code>{host}</code>; null if the agent does not know it
     * @param members the members that the command stops
     * @param dependents the other members on that host whose cluster uses one of these as its store
     */
    record Target(String name, @Nullable String host, List<Member> members, List<Member> dependents) {}

    /**
     * The latest state of a cluster.
     *
     * @param needsHandover whether stopping its leader causes a failover through a DCS
     */
    record Cluster(boolean needsHandover, List<String> leaders, Map<String, Scrape> members) {}

    /**
     * The latest scrape of a member.
     *
     * @param startedAt differs for each scrape; empty before the first
     * @param problem why the member does not serve; null if it does
     */
    record Scrape(String startedAt, @Nullable String problem) {}

    /**
     * Restart advice for a target.
     *
     * @param futile whether the agent says that no waiting ends the refusal
     */
    record Advice(boolean safe, String text, boolean futile, List<Refusal> refusals) {}

    /** Why a member is refused, in the fields of its advice. */
    record Refusal(Member member, String reason, int voters, int majority, List<String> blocking) {}

    Target target(String name);

    Cluster cluster(String name);

    Advice check(String target);

    /** Checks again, and reserves with silence if that is safe. */
    Advice reserve(String target, String holder, Duration length);

    /** Extends the holder's reservation, and throws if it cannot. */
    void renew(String target, String holder, Duration length);

    /** Ends the holder's reservation, if it has one. */
    void release(String target, String holder);
}
