package io.quorumwatch.state.picture;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.DiskSync;
import io.quorumwatch.state.member.Serving;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Derives a cluster's {@link Picture} from its state, and remembers what one state cannot show. Only {@link ClusterState} uses it. It is
 * immutable, except that it caches the picture that follows when evidence expires without a reading.
 */
public final class PictureHistory {

    private final Memory memory;
    private final Picture picture;
    private final Instant derivedAt;
    private final Instant expiresAt;
    private volatile @Nullable PictureHistory afterExpiry;

    private record Memory(CommitProof proof, LeaderSigns signs, Map<String, LinkTimes> linkTimes, Set<String> stalled) {

        static final Memory NONE = new Memory(CommitProof.NONE, LeaderSigns.NONE, Map.of(), Set.of());

        Memory with(ClusterState before, ClusterState state, ObservedMember member, Instant now) {
            if (!state.membership().group().contains(member.name())) {
                return this;
            }
            LinkTimes known = linkTimes.getOrDefault(member.name(), LinkTimes.NONE);
            LinkTimes next = known.with(state, member, now);
            Map<String, LinkTimes> times = linkTimes;
            if (!next.equals(known)) {
                times = new HashMap<>(linkTimes);
                times.keySet().retainAll(state.membership().group());
                times.put(member.name(), next);
            }
            return new Memory(
                    proof.with(state, member, now),
                    signs.with(state, member, now),
                    times,
                    stalledAfter(before, member, now));
        }

        private Set<String> stalledAfter(ClusterState before, ObservedMember member, Instant now) {
            boolean stalls = member.reachable(now) && isStalled(before, member, now);
            if (stalls == stalled.contains(member.name())) {
                return stalled;
            }
            Set<String> next = new HashSet<>(stalled);
            if (stalls) {
                next.add(member.name());
            } else {
                next.remove(member.name());
            }
            return Set.copyOf(next);
        }

        /**
         * Whether it still responds to scrapes, but to no new connection, or completes no writes. Serving states are derived from the picture,
         * so the one from before this scrape is used.
         */
        private static boolean isStalled(ClusterState before, ObservedMember member, Instant now) {
            MemberStatus.Connection connection = member.status().connection();
            RequestFailure probe = connection == null ? null : connection.cause();
            return (probe != null && probe.kind() == RequestFailure.Kind.TIMEOUT)
                    || member.signals().get(DiskSync.WAIT_SIGNAL) >= DiskSync.STALL_SECONDS
                    || before.serving(member.name(), now).reason() == Serving.Reason.STALLED;
        }
    }

    private PictureHistory(ClusterState state, Memory memory, Picture picture, Instant now) {
        this.memory = memory;
        this.picture = picture;
        derivedAt = now;
        Instant next = Instants.earlierAfter(now, Instant.MAX, memory.proof().until());
        next = Instants.earlierAfter(now, next, memory.signs().advancesUntil());
        for (ObservedMember member : state.members()) {
            next = member.reachable(now) ? Instants.earlier(next, member.staleAt()) : next;
            Instant left = state.hasServed() ? null : member.lifecycle().leftAt();
            next = left == null
                    ? next
                    : Instants.earlierAfter(
                            now, next, left.plus(state.plan().periods().bootsWithin()));
        }
        expiresAt = next;
    }

    /** The history of a state without readings. */
    public static PictureHistory initial(ClusterState state) {
        return new PictureHistory(
                state, Memory.NONE, derive(state, Memory.NONE, Restored.NOTHING, null, Instant.EPOCH), Instant.EPOCH);
    }

    /** The history for the same readings under another plan. */
    public PictureHistory withPlan(ClusterState state) {
        return derivedAt.equals(Instant.EPOCH)
                ? initial(state)
                : new PictureHistory(
                        state,
                        memory,
                        derive(state, memory, Restored.NOTHING, new ChangeLog(picture), derivedAt),
                        derivedAt);
    }

    /**
     * The history after the reading that led from one state to the next.
     *
     * @param routine whether the cluster is steady, and the reading repeats the member's role and links
     */
    public PictureHistory with(ClusterState before, ClusterState state, boolean routine) {
        MemberReading reading = state.reading();
        Instant now = reading.answeredAt();
        Memory next = memory.with(before, state, Objects.requireNonNull(state.member(reading.member())), now);
        Picture previous = at(before, now).picture;
        if (routine && stillHolds(previous, state, next, now)) {
            return new PictureHistory(state, next, previous, now);
        }
        ChangeLog changes = new ChangeLog(previous);
        if (reading.restarted()) {
            changes.restarted(reading.member(), now);
        }
        return new PictureHistory(state, next, derive(state, next, Restored.NOTHING, changes, now), now);
    }

    private static boolean stillHolds(Picture picture, ClusterState state, Memory memory, Instant now) {
        for (Presence member : picture.members()) {
            // A member that is known only from its log has no time.
            if (!member.responds() && member.since() != null) {
                return false;
            }
        }
        return picture.quorum().commits() == memory.proof().isCurrent(state, now)
                && picture.leadership().has(Leadership.Sign.ADVANCES)
                        == memory.signs().advances(now)
                && Objects.equals(picture.leadership().vacancy(), memory.signs().vacancy());
    }

    /** The picture at a time after the state's reading. */
    public Picture picture(ClusterState state, Instant now) {
        return at(state, now).picture;
    }

    /** The picture with what an earlier agent knew. */
    public Picture picture(ClusterState state, Restored restored, Instant now) {
        Picture current = picture(state, now);
        return restored.outside().isEmpty() && (!restored.served() || state.hasServed())
                ? current
                : derive(state, memory, restored, new ChangeLog(current), now);
    }

    /** Steps from one expiry to the next, so that the result does not depend on who asked when. */
    private PictureHistory at(ClusterState state, Instant now) {
        PictureHistory current = this;
        while (!now.isBefore(current.expiresAt) && !current.expiresAt.equals(Instant.MAX)) {
            current = current.expire(state);
        }
        return current;
    }

    private PictureHistory expire(ClusterState state) {
        PictureHistory next = afterExpiry;
        if (next == null) {
            next = new PictureHistory(
                    state,
                    memory,
                    derive(state, memory, Restored.NOTHING, new ChangeLog(picture), expiresAt),
                    expiresAt);
            afterExpiry = next;
        }
        return next;
    }

    /** When the picture next changes if no reading arrives; {@link Instant#MAX} if it does not. */
    public Instant nextExpiry(ClusterState state, Instant now) {
        return at(state, now).expiresAt;
    }

    /** The leader whose latest scrape showed a commit that needs a majority; null if there is none. */
    public @Nullable String committingLeader(ClusterState state, Instant now) {
        return memory.proof().isCurrent(state, now) ? memory.proof().leader() : null;
    }

    private static Picture derive(
            ClusterState state, Memory memory, Restored restored, @Nullable ChangeLog changes, Instant now) {
        Picture before = changes == null ? null : changes.before();
        Presences presences = new Presences(state, memory.proof(), memory.stalled(), now);
        LinkGraph links =
                new LinkGraph(state, presences, memory.linkTimes(), before == null ? null : before.links(), now);
        Quorum quorum = new QuorumCount(state, presences, links, memory.proof(), now)
                .derive(restored, before == null ? null : before.quorum());
        Leadership leadership = new LeaderSearch(state, presences, links, quorum, memory.signs(), now)
                .derive(restored, before == null ? null : before.leadership());
        if (changes != null) {
            changes.compare(presences, state.plan().staleAfter());
            changes.compare(links, now);
            changes.compare(leadership, state);
        }
        return new Picture(presences, links, quorum, leadership, changes == null ? List.of() : changes.toList());
    }
}
