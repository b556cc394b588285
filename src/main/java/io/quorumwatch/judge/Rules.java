package io.quorumwatch.judge;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/**
 * The judgement of one concern for one cluster: a pure function of the readings and the time. One instance per cluster, used from
 * one thread at a time.
 */
public interface Rules {

    /** The concern that is judged. */
    Concern concern();

    /**
     * Takes a reading in, after the view has it. Rules remember here what the view does not.
     *
     * @param view the cluster as it now looks
     * @param reading the newest reading
     */
    default void read(ClusterView view, MemberReading reading) {}

    /** Whether what logs say matters to the concern; only then is {@link #hear} called. */
    default boolean hearsEvents() {
        return false;
    }

    /**
     * Takes in what a member's log says. Events of one member come in the order of its log; between members, and between readings
     * and events, no order is promised, and an event may be older than the newest reading.
     *
     * @param view the cluster as it now looks
     * @param event the newest event
     */
    default void hear(ClusterView view, LogEvent event) {}

    /**
     * Goes on with what an agent before this one had counted or learned, as far as its last verdict of the concern tells. Called before
     * anything is read.
     *
     * @param now what is said to have been later was said by another clock
     */
    default void resume(Verdict before, Instant now) {}

    /**
     * How long rules that know nothing need, beyond their first looks, to find true what fired for an agent before this one. Until then
     * it is not over because they do not find it.
     */
    default Duration timeToShow(Verdict fired) {
        return Duration.ZERO;
    }

    /**
     * The cluster is judged by this plan from now on, which differs from the one before in members and holds only, and in what follows from
     * their number. What is remembered of the members that stay must stay; that of others is forgotten.
     *
     * @param members the names of all members
     */
    default void change(WatchPlan plan, Set<String> members) {}

    /** Says of every condition of the concern whether it is true at this time. Asking twice changes nothing. */
    void assess(Instant now, ClusterView view, Findings findings);

    /**
     * Like {@link #assess}, after a scrape that brought only new counters and gauges while the cluster is {@linkplain
     * io.quorumwatch.state.ClusterState#isSteady steady} and no condition of the concern is true. It may leave out every finding that this
     * scrape cannot have changed. A full assessment still follows at each deadline.
     */
    default void assessScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {
        assess(now, view, findings);
    }

    /**
     * Like {@link #assess}, for a heartbeat before the first scrape, or in the same circumstances as {@link #assessScrape}. It may leave out
     * every finding that only a scrape or a deadline can change, unless an output shows its {@link io.quorumwatch.bus.Figures}. A full
     * assessment follows every minute.
     */
    default void assessHeartbeat(Instant now, ClusterView view, Findings findings) {
        assess(now, view, findings);
    }

    /**
     * Another number whenever figures have moved that are shown by themselves, such as how many rounds there were. What stands is then
     * said at once, for whoever shows them cannot wait for the next heartbeat. Always the same where nobody shows any.
     */
    default long figuresMoved() {
        return 0;
    }

    /** The next time after {@code now} at which a finding may change without a new reading; {@link Instant#MAX} for never. */
    default Instant nextDeadline(Instant now) {
        return Instant.MAX;
    }
}
