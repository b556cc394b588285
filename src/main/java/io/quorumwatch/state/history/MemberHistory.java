package io.quorumwatch.state.history;

import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.ClusterTerms;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One member's {@link ObservedMember}, and the history that also depends on its log or its peers. Not thread-safe. */
public final class MemberHistory {

    /** The longest time that running members of the supported systems take to link again. */
    public static final Duration RECONNECT_TIME = Duration.ofSeconds(70);

    /** Elections, links and logs settle this soon after a member has all its links. */
    public static final Duration SETTLE_TIME = Duration.ofSeconds(10);

    private final StartHistory starts = new StartHistory();
    private final RefusalHistory refusals = new RefusalHistory();
    private final OutageHistory outage = new OutageHistory();
    private final Replication replication = new Replication();
    private final PauseHistory pauses = new PauseHistory();
    private final RejoinHistory rejoin = new RejoinHistory();
    private final Episodes interruptions = new Episodes();
    private ObservedMember observed;

    /** Since when it has been in its group with a link to every running peer. */
    private @Nullable Instant completeSince;

    private @Nullable Instant settledAt;
    private Instant fullyLinkedAt = Instant.MIN;

    MemberHistory(ObservedMember observed) {
        this.observed = observed;
    }

    /** Records the member's scrape, which produced this state. */
    void accept(ClusterState state, ObservedMember next) {
        MemberReading reading = state.reading();
        starts.expect(state.approvals(), reading.member(), reading.answeredAt());
        starts.accept(reading, state.plan());
        refusals.accept(state);
        outage.accept(next.connectivity(), reading);
        if (!reading.seen()) {
            interruptions.begin(reading.askedAt());
            completeSince = null;
        } else {
            pauses.accept(observed, reading);
            interruptions.end(reading.answeredAt());
            if (reading.restarted()) {
                started();
            }
        }
        observed = next;
    }

    /** Records an event of the member's own log. */
    public void accept(LogEvent event) {
        outage.accept(event);
        if (starts.accept(event)) {
            started();
        }
    }

    private void started() {
        completeSince = null;
        settledAt = null;
        interruptions.clear();
    }

    /** Compares a group member's successful scrape with its peers, of which {@code known} have been seen in the group. */
    void compare(ClusterState state, long known, boolean partitioned) {
        Instant at = state.reading().answeredAt();
        double links = observed.current(Signal.BONDS);
        fullyLinkedAt = links >= known - 1 ? at : fullyLinkedAt;
        boolean incomplete = observed.signals().isFalse(Signal.IN_GROUP)
                || links < state.picture(at).links().possibleLinks();
        completeSince = Instants.since(completeSince, !incomplete, at);
        if (settledAt == null && completeSince != null) {
            // A round that was lost to a start is reported only when its deadline passes.
            ClusterTerms terms = state.plan().terms();
            Instant settled = completeSince
                    .plus(SETTLE_TIME)
                    .plus(terms.expectsRounds() ? terms.roundStallLimit() : Duration.ZERO);
            settledAt = at.isBefore(settled) ? null : settled;
        }
        replication.accept(state, observed, partitioned);
        rejoin.accept(state, observed);
    }

    /**
     * A frozen or starved process still accepts connections, and its election timer stands still. So an interruption was the network's if
     * no connection could be made and its peers lost the member too, or if the member returns in search of a leader.
     */
    void classifyInterruption(MemberReading reading, boolean derivedLinks) {
        boolean returned = reading.answeredAt().equals(interruptions.endedAt());
        if (returned
                ? observed.current(Signal.HEARS_LEADER) == 0 && (derivedLinks || observed.current(Signal.BONDS) > 0)
                : reading.reachesNobody() && outage.wasLost()) {
            interruptions.blameNetwork();
        }
    }

    public String name() {
        return observed.name();
    }

    public ObservedMember observed() {
        return observed;
    }

    public StartHistory starts() {
        return starts;
    }

    public RefusalHistory refusals() {
        return refusals;
    }

    public OutageHistory outage() {
        return outage;
    }

    public Replication replication() {
        return replication;
    }

    /** Since when it has run after a restart without receiving anything from an available leader; null if it has rejoined or is down. */
    public @Nullable Instant awaitsLeaderSince() {
        return observed.up() ? rejoin.waitingSince() : null;
    }

    /** The periods in which it did not respond to scrapes. */
    public Episodes interruptions() {
        return interruptions;
    }

    /** Whether each had all its links after the other joined, which proves that they were linked. */
    public boolean wasLinkedTo(MemberHistory peer) {
        return wasFullyLinkedWith(peer) && peer.wasFullyLinkedWith(this);
    }

    private boolean wasFullyLinkedWith(MemberHistory peer) {
        Instant joined = peer.observed().participation().firstInGroupAt();
        return joined != null && fullyLinkedAt.isAfter(joined);
    }

    /** From when on its latest start explains no new symptom; null until it has been fully linked for long enough. */
    public @Nullable Instant settledAt() {
        return settledAt;
    }

    /** Whether it responded again after this time, with counters that show that it was paused. */
    public boolean resumedAfter(Instant time) {
        return pauses.resumedAfter(time);
    }

    /** Whether entries keep arriving, but too slowly for it to catch up or to keep its leader. */
    public boolean fallsBehind(Instant now) {
        return observed.up() && replication.fallsBehind(now);
    }

    /** When it came back from a start or an outage; null if it has had all its links since, or was never away. */
    public @Nullable Instant reconnectingSince() {
        Instant back = observed.connectivity().returnedAt();
        for (Instant start : starts.times()) {
            back = Instants.later(back, start);
        }
        return back == null || fullyLinkedAt.isAfter(back) ? null : back;
    }

    /** Whether it came back so recently that it may not have made all its links yet. */
    public boolean isReconnecting(Instant now) {
        Instant back = reconnectingSince();
        return back != null && now.isBefore(back.plus(RECONNECT_TIME));
    }
}
