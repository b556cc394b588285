package io.quorumwatch.judge;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Claim;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One member in the current {@link io.quorumwatch.state.ClusterState}. Rules may keep a view: it follows the member from state to state. */
public final class MemberView {

    /**
     * A look that is answered so shortly before a moment shows as much as one at it: the usual distance of looks, a second, and the
     * time that an answer may take.
     *
     * @hidden
     */
    public static final Duration AS_GOOD = Duration.ofMillis(1500);

    /**
     * By when a member has been looked at again, as {@link #lookedAtBy} means it, after a look that showed this.
     *
     * @hidden
     */
    public static Instant nextLookAfter(Instant shown, Duration pollEvery) {
        // The looks of one tick are answered one after the other.
        return shown.plus(AS_GOOD).plus(pollEvery.dividedBy(2));
    }

    /**
     * How a member stands towards us.
     *
     * @hidden
     */
    public enum Sight {
        /** Its last page is fresh enough to be believed. */
        SEEN,
        /** Nobody listens on its port: the process is not there. */
        GONE,
        /** Neither: we do not know how it is. */
        UNSEEN
    }

    private ObservedMember member;
    private boolean inCommittee;
    private boolean learns;

    MemberView(ObservedMember member) {
        this.member = member;
    }

    boolean isOf(MemberConfig other) {
        return member.config().isSameMember(other);
    }

    void show(ObservedMember current) {
        member = current;
    }

    void show(Membership membership) {
        inCommittee = membership.group().contains(name());
        learns = inCommittee && !membership.voters().contains(name());
    }

    /**
     * The member's current state.
     *
     * @hidden
     */
    public ObservedMember observed() {
        return member;
    }

    public String name() {
        return member.name();
    }

    public String role() {
        return member.config().role();
    }

    /** Whether it is part of the consensus group, with or without a vote. */
    public boolean inCommittee() {
        return inCommittee;
    }

    /**
     * Whether it merely learns, by its last word: it has bonds like everybody, but no vote. One that is promoted says so.
     *
     * @hidden
     */
    public boolean learns() {
        return inCommittee ? learns : signals().isTrue(Signal.LEARNER);
    }

    /**
     * How the member stands towards us at this time.
     *
     * @hidden
     */
    public Sight sight(Instant now) {
        return switch (member.reachability(now)) {
            case REACHABLE -> Sight.SEEN;
            case REFUSED -> Sight.GONE;
            case UNKNOWN -> Sight.UNSEEN;
        };
    }

    /** Whether the member's last page is fresh enough to be believed. */
    public boolean seen(Instant now) {
        return member.reachable(now);
    }

    /** Whether it is seen, and its page shows its group. */
    public boolean joined(Instant now) {
        return signals().isTrue(Signal.IN_GROUP) && seen(now);
    }

    /**
     * Whether what is known of it, or that nothing answers there, is as good as from a look at that time or later.
     *
     * @hidden
     */
    public boolean lookedAtBy(Instant moment, Instant now) {
        MemberReading look = joined(now) ? page() : last();
        return look != null && !look.answeredAt().isBefore(moment.minus(AS_GOOD));
    }

    /**
     * Whether there has been a look at it at that time or later, or one as good, with whatever result.
     *
     * @hidden
     */
    public boolean triedBy(Instant moment) {
        MemberReading last = last();
        return last != null && !last.answeredAt().isBefore(moment.minus(AS_GOOD));
    }

    /** Whether it has a page to look at; one that has none is known from its log only. */
    public boolean hasPage() {
        return !member.config().isKnownFromLogAlone();
    }

    /** Whether the member has been looked at, with whatever result. */
    public boolean looked() {
        return last() != null;
    }

    /** Why nothing can be said of it while it is not seen. */
    public UnknownReason whyUnseen() {
        return looked() ? UnknownReason.MEMBER_UNSEEN : UnknownReason.NOT_LOOKED_YET;
    }

    /**
     * The last look, also a failed one; null before the first.
     *
     * @hidden
     */
    public @Nullable MemberReading last() {
        return member.latest();
    }

    /** The last page; null before the first. */
    public @Nullable MemberReading page() {
        return member.lastSuccess();
    }

    /** The page before the last one; null before the second. */
    public @Nullable MemberReading pageBefore() {
        return member.previousSuccess();
    }

    /**
     * What it said of its own role in its latest successful scrape.
     *
     * @hidden
     */
    public Claim claim() {
        return Claim.of(signals());
    }

    /** The numbers of the last page; none before the first. */
    public Signals signals() {
        return member.signals();
    }

    /**
     * Since when it has been seen to lead. What its pages say of the time before it came in sight, or came back, is left out: a process
     * that stood still goes on where it was, and nobody saw it lead in between.
     *
     * @hidden
     */
    public Instant leadsSince() {
        return member.leadsSince();
    }

    /**
     * Failed looks in a row, extra looks not counted.
     *
     * @hidden
     */
    public int failures() {
        return member.failures();
    }

    /** Since when every look has failed; null when the last one did not. */
    public @Nullable Instant failingSince() {
        return member.failingSince();
    }

    /**
     * When we saw it begin anew; null when we never did.
     *
     * @hidden
     */
    public @Nullable Instant startedAt() {
        return member.lifecycle().startedAt();
    }

    /**
     * When we saw its group appear on its page after it had not been there; null when it was there from our first look.
     *
     * @hidden
     */
    public @Nullable Instant joinedAt() {
        return member.lifecycle().joinedAt();
    }
}
