package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.history.ClusterHistory;
import io.quorumwatch.state.history.MemberHistory;
import io.quorumwatch.state.history.RefusalHistory;
import io.quorumwatch.state.member.Connectivity;
import io.quorumwatch.state.member.Participation;
import io.quorumwatch.state.picture.Claim;
import io.quorumwatch.state.picture.LinkGraph;
import io.quorumwatch.state.picture.LinkReport;
import io.quorumwatch.state.picture.LinkState;
import io.quorumwatch.state.picture.Presence;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The evidence about one member: a view of its {@link MemberHistory}, and the latest log events by or about it. */
public final class MemberCase {

    private final ClusterHistory cluster;
    private final MemberHistory history;
    private final MemberNotes notes;

    MemberCase(ClusterHistory cluster, MemberHistory history) {
        this.cluster = cluster;
        this.history = history;
        notes = new MemberNotes(history);
    }

    /**
     * Records that it was stopped for a fault that a plain start would bring back. That holds until it responds again.
     *
     * @hidden
     */
    public void markFenced() {
        notes.markFenced();
    }

    /** Whether no step may simply start it. A member that last ran as a cluster of its own would do so again. */
    public boolean isFenced() {
        return notes.isFenced() || observed().isAlone();
    }

    /**
     * Its address among its peers, if that has changed since this time; otherwise null.
     *
     * @hidden
     */
    public @Nullable String addressChangedSince(Instant time) {
        return notes.addressChangedSince(time);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public MemberHistory history() {
        return history;
    }

    MemberNotes notes() {
        return notes;
    }

    ObservedMember observed() {
        return history.observed();
    }

    public String name() {
        return history.name();
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public MemberConfig member() {
        return observed().config();
    }

    public String role() {
        return member().role();
    }

    public boolean inCommittee() {
        return cluster.group().contains(history);
    }

    /**
     * Whether it is there, by all witnesses.
     *
     * @hidden
     */
    public Presence presence() {
        return cluster.picture().presence(name());
    }

    /**
     * What it says of its own role; nothing if its latest scrape failed.
     *
     * @hidden
     */
    public Claim claim() {
        return answers() ? presence().claim() : Claim.NONE;
    }

    /**
     * What it says of its links; nothing if its latest scrape failed.
     *
     * @hidden
     */
    public LinkReport links() {
        return answers() ? cluster.picture().links().reportOf(name()) : LinkReport.NONE;
    }

    /**
     * Whether all peers have been linked to it again for longer than the peer timeout, although its scrapes still fail.
     *
     * @hidden
     */
    public boolean isRelinked() {
        return history.outage().isRelinkedFor(LinkGraph.peerTimeout(cluster.plan()));
    }

    ClusterHistory cluster() {
        return cluster;
    }

    /**
     * The result of the latest scrape.
     *
     * @hidden
     */
    public LastLook look() {
        return new LastLook(observed().latest());
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public boolean lostItsName() {
        return observed().lostItsName();
    }

    /** Whether it has been scraped, successfully or not. */
    public boolean looked() {
        return observed().latest() != null;
    }

    /** Whether the latest scrape succeeded. */
    public boolean answers() {
        return observed().up();
    }

    public @Nullable Instant failingSince() {
        return observed().failingSince();
    }

    /**
     * Since when every scrape has failed in the same way; null while the member responds.
     *
     * @hidden
     */
    public @Nullable Instant sameFailureSince() {
        Instant refusingSince = notes.refusingSince();
        return refusingSince != null ? refusingSince : history.outage().since();
    }

    /** Whether the latest scrape proved that no process listens. */
    public boolean gone() {
        return presence().has(Presence.Witness.REFUSES);
    }

    /**
     * Whether it logged during an outage and then timed out again. A process that resumes logs before it responds.
     *
     * @hidden
     */
    public boolean worksSilently() {
        Instant asked = look().askedAt();
        return look().isSilent() && asked != null && history.outage().loggedBefore(asked);
    }

    /** Since when it has responded with a stuck index while a linked peer is ahead; null if it has not. */
    public @Nullable Instant stuckSince() {
        return answers() ? history.replication().stuckSince() : null;
    }

    /**
     * Whether its process had ever run at the latest scrape. A start that was logged later does not explain that scrape.
     *
     * @hidden
     */
    public boolean everStarted() {
        return page() != null || notes.isKnownToHaveRun() || (!looked() && events().saidUp());
    }

    /** Whether the current process has responded or logged its start. */
    public boolean seenUp() {
        Connectivity connectivity = observed().connectivity();
        Instant refused = connectivity.refusedAt();
        return connectivity.respondedSinceRefusal()
                || (refused == null ? everStarted() : events().saidUpSince(refused));
    }

    /**
     * See {@link MemberHistory#resumedAfter}.
     *
     * @hidden
     */
    public boolean resumedAfter(Instant time) {
        return history.resumedAfter(time);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public Connectivity connectivity() {
        return observed().connectivity();
    }

    /**
     * Whether it had responded before this time.
     *
     * @hidden
     */
    public boolean seenBefore(Instant time) {
        Instant first = observed().connectivity().firstSuccessAt();
        return first != null && first.isBefore(time);
    }

    /** When it last started or joined; null if that was before monitoring began. */
    public @Nullable Instant begunAt() {
        Instant start = starts().last();
        Instant joined = observed().lifecycle().joinedAt();
        return start == null ? joined : Instants.later(joined, start);
    }

    /**
     * See {@link MemberHistory#settledAt}.
     *
     * @hidden
     */
    public @Nullable Instant startOverAt() {
        return history.settledAt();
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public RecentTimes starts() {
        return RecentTimes.of(history.starts().times());
    }

    /**
     * See {@link io.quorumwatch.state.history.StartHistory#lastScrapeBeforeStart}.
     *
     * @hidden
     */
    public @Nullable Instant lastSeenBeforeAStart(Instant after) {
        return history.starts().lastScrapeBeforeStart(after);
    }

    /**
     * When it stopped responding.
     *
     * @hidden
     */
    public RecentTimes breaks() {
        return RecentTimes.of(observed().connectivity().interruptions());
    }

    /** The value in the latest scrape; NaN if that failed. */
    public double signal(Signal signal) {
        return observed().current(signal);
    }

    public @Nullable String group() {
        MemberReading reading = page();
        return reading == null ? null : reading.group();
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public @Nullable String network() {
        MemberReading reading = page();
        return reading == null ? null : reading.network();
    }

    /** Whether such an event was logged within this period, and its peers have not accepted the member since. */
    public boolean saidSincePeace(EventKind kind, Instant now, Duration within) {
        Instant at = events().last(kind);
        return at != null
                && events().recently(kind, now, within)
                && !history.refusals().isSettledSince(at);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public Participation participation() {
        return observed().participation();
    }

    /**
     * Since when it has responded without being in its group; null if it does not.
     *
     * @hidden
     */
    public @Nullable Instant outsideSince() {
        return answers() ? participation().outsideSince() : null;
    }

    /** Since when it has responded without any link; null if it does not. */
    public @Nullable Instant unlinkedSince() {
        return answers() ? participation().unlinkedSince() : null;
    }

    /** Whether it has responded outside its group for this long, and its log does not show it taking part. */
    public boolean outsideFor(Duration length, Instant now) {
        Instant since = outsideSince();
        return since != null
                && !now.isBefore(since.plus(length))
                && !events().showPart(connectivity().refusedAt());
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public LastEvents events() {
        return notes.events();
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public RefusalHistory refusals() {
        return history.refusals();
    }

    /** The latest successful reading; null before the first. */
    public @Nullable MemberReading page() {
        return observed().lastSuccess();
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public LogWitness log() {
        return notes.log();
    }

    /**
     * Whether it reports its link to the peer as up; null if it does not name the peer, or does not respond.
     *
     * @hidden
     */
    public @Nullable Boolean linkedTo(MemberCase peer) {
        return links().names(peer.name()) ? links().to(peer.name()) == LinkState.UP : null;
    }
}
