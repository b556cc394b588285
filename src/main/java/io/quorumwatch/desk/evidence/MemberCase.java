package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What is remembered of one member. */
public final class MemberCase {

    private ObservedMember observed;
    private boolean inCommittee;
    private final LastEvents events = new LastEvents();
    private final Membership membership = new Membership();
    private final Starts starts = new Starts();
    private final RecentTimes breaks = new RecentTimes();
    private final Episodes interruptions = new Episodes();
    private final LeaderContact leaderContact = new LeaderContact();
    private final Refusals refusals = new Refusals();
    private final LogWitness log = new LogWitness();
    private final Outage outage = new Outage();
    private final Recovery recovery = new Recovery();
    private final ActivityGap activity = new ActivityGap();
    private final Port port = new Port();

    private final IndexMotion index = new IndexMotion();

    private @Nullable Instant firstSeenAt;
    private boolean saidUpBeforeALook;

    MemberCase(ObservedMember observed) {
        this.observed = observed;
    }

    void setInGroup(boolean inGroup) {
        inCommittee = inGroup;
    }

    /** Remembers what the look said; returns whether it is other evidence than the last one was. */
    boolean read(ObservedMember next, MemberReading reading) {
        MemberReading before = observed.latest();
        saidUpBeforeALook |= events.saidUpBefore(reading.askedAt());
        membership.read(reading);
        port.read(reading);
        if (reading.seen()) {
            activity.read(page(), reading, look().isSilent());
            outage.ends(reading.answeredAt());
            interruptions.end(reading.answeredAt());
            answered(reading);
        } else {
            outage.failed(reading);
            interruptions.begin(reading.askedAt());
            recovery.isNotWhole();
            if (before != null && before.seen()) {
                breaks.add(reading.answeredAt());
            }
        }
        observed = next;
        return before == null || !LookEvidence.isSame(before, reading);
    }

    private void answered(MemberReading reading) {
        MemberReading page = page();
        Instant at = reading.answeredAt();
        firstSeenAt = firstSeenAt == null ? at : firstSeenAt;
        if (reading.restarted()) {
            started(at);
        }
        double bonds = reading.signals().get(Signal.BONDS);
        boolean bondsMoved = page != null
                && page.signals().has(Signal.BONDS)
                && bonds != page.signals().get(Signal.BONDS);
        if (!Double.isNaN(bonds) && (bondsMoved || reading.restarted())) {
            log.shouldTell(at);
        }
    }

    /**
     * Its own log speaks.
     *
     * @param peer the peer that the line names, by its configured name where that is known; null when it names none
     * @param aboutOther whether the line is about that peer, another member
     */
    public void hear(LogEvent event, @Nullable String peer, boolean aboutOther) {
        boolean ownClockOrImage = event.kind() == EventKind.IMAGE_REFUSED || event.kind() == EventKind.CLOCK_OFF;
        if (!aboutOther && (ownClockOrImage || !LastEvents.aboutPeer(event.kind()))) {
            events.note(event);
        }
        log.hear(event);
        outage.hear(event);
        if (event.kind() == EventKind.NODE_UP) {
            started(begunBy(event.at()));
        } else if (event.kind() == EventKind.REFUSED_BY_PEER) {
            refusals.add(event.at(), peer);
        }
    }

    /** Somebody else's log speaks of this member. */
    void mentioned(LogEvent event) {
        events.note(event);
        if (event.kind() == EventKind.PEER_REFUSED
                || event.kind() == EventKind.TICKET_EXPIRED
                || event.kind() == EventKind.SECRET_REFUSED) {
            refusals.add(event.at(), event.member());
        }
    }

    /** A process writes that it is up when it can join: one that waits for its relay has answered without its group for long before. */
    private Instant begunBy(Instant saysSo) {
        Instant outside = membership.outsideSince();
        Instant refused = port.refusedAt();
        if (outside == null || !outside.isBefore(saysSo)) {
            return saysSo;
        }
        return refused == null ? outside : Instants.later(outside, refused);
    }

    private void started(Instant at) {
        MemberReading page = page();
        starts.add(at, page == null ? null : page.answeredAt());
        recovery.beginsAnew();
        interruptions.clear();
    }

    /**
     * A frozen or starved process still accepts connections, and its election timer stands still. So an interruption was the network's if
     * no connection could be made and its peers lost the member too, or if the member returns in search of a leader.
     */
    void classifyInterruption(Instant at) {
        boolean returned = at.equals(interruptions.endedAt());
        if (returned
                ? signal(Signal.HEARS_LEADER) == 0 && signal(Signal.BONDS) > 0
                : look().reachesNobody() && outage.wasLost()) {
            interruptions.blameNetwork();
        }
    }

    public LeaderContact leaderContact() {
        return leaderContact;
    }

    /** See {@link LeaderContact#fallsBehind}. */
    public boolean fallsBehind(Instant now) {
        return answers() && leaderContact.fallsBehind(now);
    }

    /** The times in which it did not respond to scrapes. */
    public Episodes interruptions() {
        return interruptions;
    }

    /** Whether it is back from a restart or an outage and may not have made all its links yet. */
    public boolean isReconnecting(Instant now) {
        Instant back = bondsAgainSince();
        return back != null && now.isBefore(back.plus(MissingEdges.BONDS_AGAIN));
    }

    /** Takes its last page in as one among so many bonds: whether it came back from its last start, and its peers have taken it back. */
    void compare(int allBonds, Duration settles) {
        MemberReading page = page();
        if (page == null || !answers()) {
            return;
        }
        recovery.read(page, allBonds, settles);
        if (page.signals().has(Signal.BONDS)) {
            refusals.bonded(page.answeredAt(), recovery.wholeSince());
        }
    }

    public String name() {
        return observed.name();
    }

    public MemberConfig member() {
        return observed.config();
    }

    public String role() {
        return member().role();
    }

    public boolean inCommittee() {
        return inCommittee;
    }

    /** What the last look has brought. */
    public LastLook look() {
        return new LastLook(observed.latest());
    }

    public boolean looked() {
        return observed.latest() != null;
    }

    /** Whether the last look gave a page. */
    public boolean answers() {
        return observed.up();
    }

    /** Since when it has not answered. */
    @Nullable
    public Instant failingSince() {
        return observed.failingSince();
    }

    /** What its peers show of it while it does not answer. */
    public Outage outage() {
        return outage;
    }

    /** Whether it is known that the process does not listen. */
    public boolean gone() {
        return look().provesProcessGone();
    }

    /**
     * Whether it takes connections and says nothing, and has written its log meanwhile: before a look that it then did not answer
     * either, for what wakes writes before it answers.
     */
    public boolean worksSilently() {
        Instant asked = look().askedAt();
        return look().isSilent() && asked != null && outage.wroteBefore(asked);
    }

    /** How its log moves. */
    IndexMotion index() {
        return index;
    }

    /** Since when it has answered while its log stands still and a peer's, to which it is linked, goes on; null when that is not so. */
    @Nullable
    public Instant stuckSince() {
        return answers() ? index.stuckSince() : null;
    }

    /**
     * Whether its process was ever there, as of the last look. Whoever comes up for the first time writes so before it is looked at again,
     * and was not there when it did not answer.
     */
    public boolean everStarted() {
        return page() != null || saidUpBeforeALook || (!looked() && events.saidUp());
    }

    /** Whether the process that is there now is known to have been up: it has answered since its port last refused, or its log says so. */
    public boolean seenUp() {
        Instant refused = port.refusedAt();
        return port.answeredSinceRefusal() || (refused == null ? everStarted() : events.saidUpSince(refused));
    }

    /** Whether it responded again after this time, with counters that show that it was paused. */
    public boolean resumedAfter(Instant time) {
        return activity.resumedAfter(time);
    }

    /** What its port has shown. */
    public Port port() {
        return port;
    }

    /** Whether it had answered a look by then. */
    public boolean seenBefore(Instant time) {
        return firstSeenAt != null && firstSeenAt.isBefore(time);
    }

    /** When it was seen to join, or to begin; null when it was there before the watch began. */
    @Nullable
    public Instant begunAt() {
        Instant start = starts.times().last();
        Instant joined = membership.joinedAt();
        return start == null ? joined : Instants.later(joined, start);
    }

    /** From when on nothing that begins is its last start's doing any more; null while that may be. */
    @Nullable
    public Instant startOverAt() {
        return recovery.overAt();
    }

    /** When it began anew. */
    public RecentTimes starts() {
        return starts.times();
    }

    /** See {@link Starts#lastSeenBeforeAStart}. */
    @Nullable
    public Instant lastSeenBeforeAStart(Instant after) {
        return starts.lastSeenBeforeAStart(after);
    }

    /** When it stopped answering. */
    public RecentTimes breaks() {
        return breaks;
    }

    /** See {@link MemberReading#awaitsFirstLeader()}. */
    boolean awaitsFirstLeader() {
        MemberReading page = page();
        return page != null && answers() && page.awaitsFirstLeader();
    }

    /** See {@link MemberReading#hasDoneLittle()}. */
    boolean hasDoneLittle() {
        MemberReading page = page();
        return page != null && answers() && page.hasDoneLittle();
    }

    /** The value in the latest scrape; NaN if that failed. */
    public double signal(Signal signal) {
        return answers() ? observed.signals().get(signal) : Double.NaN;
    }

    @Nullable
    public String group() {
        MemberReading page = page();
        return page == null ? null : page.group();
    }

    @Nullable
    public String network() {
        MemberReading page = page();
        return page == null ? null : page.network();
    }

    /** Whether its peers said so at most this long ago, and have not taken it back among them since. */
    public boolean saidSincePeace(EventKind kind, Instant now, Duration within) {
        Instant at = events.last(kind);
        return at != null && events.recently(kind, now, within) && !refusals.isOver(at);
    }

    /** When it came back, as long as it has not had all its bonds since; null when it has, or was never away. */
    @Nullable
    public Instant bondsAgainSince() {
        Instant answered = outage.overAt();
        Instant begun = starts().last();
        Instant back = begun == null ? answered : Instants.later(answered, begun);
        return back == null || membership.hadAllBondsSince(back) ? null : back;
    }

    /** How it stands to its group and its bonds. */
    public Membership membership() {
        return membership;
    }

    /** Whether it has answered without its group for so long, and its log does not show that it is in it all the same. */
    public boolean outsideFor(Duration length, Instant now) {
        return membership.outsideFor(length, now) && !events.showPart(port.refusedAt());
    }

    /** What was last written by it, or about it by others. */
    public LastEvents events() {
        return events;
    }

    /** How its peers refuse it. */
    public Refusals refusals() {
        return refusals;
    }

    /** Its last page; null before the first. */
    @Nullable
    public MemberReading page() {
        return observed.lastSuccess();
    }

    /** What its log can testify to. */
    public LogWitness log() {
        return log;
    }

    /** Whether its page names this peer and says that the bond is up; null when it does not name it, or is not seen. */
    @Nullable
    public Boolean linkedTo(MemberCase peer) {
        return answers() ? observed.linkTo(peer.observed) : null;
    }
}
