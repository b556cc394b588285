package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.SignalNames;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which nodes are proven to lack writes that another has. Immutable, and without timestamps.
 *
 * <p>A timeline begins when a primary holds the lock on it, or when a replica follows it. So a promotion by hand begins none, and neither does a
 * lock without a promotion. Positions are compared only after one node has stopped, because scrapes differ in time.
 *
 * @param identifiers those under which a node has been the only primary, the current one last
 * @param timeline the latest one; 0 before the first
 * @param primary the node that led on it; null if the agent has not seen that node
 * @param claims the timeline on which a node has led without the lock, unless it was on that one before
 */
record Lineage(
        List<String> identifiers,
        double timeline,
        @Nullable String primary,
        Map<String, Mark> marks,
        Map<String, Double> claims) {

    static final Lineage NONE = new Lineage(List.of(), 0, null, Map.of(), Map.of());

    /** Longer than the age of a node's report of the lock, and than the usual lag of a replica. */
    private static final Duration SETTLED = Duration.ofSeconds(5);

    private static final int MAX_IDENTIFIERS = 4;

    /**
     * How far a node has got. A stopping node reports no timeline, and a restarted one only what it has replayed, so this keeps the highest.
     *
     * @param promotable whether its tags and the synchronous mode allowed its promotion
     * @param missedTimeline whether it has not followed a later primary
     * @param passedBy the nodes that advanced beyond it on its timeline after it had stopped
     */
    record Mark(double timeline, double position, boolean promotable, boolean missedTimeline, Set<String> passedBy) {

        boolean lacksWrites() {
            return missedTimeline || !passedBy.isEmpty();
        }

        private Mark missed() {
            return new Mark(timeline, position, promotable, true, passedBy);
        }

        private Mark withPassedBy(Set<String> nodes) {
            return new Mark(timeline, position, promotable, missedTimeline, nodes);
        }
    }

    Lineage with(ObservedMember scraped, List<ObservedMember> members) {
        double reported = scraped.current(Signal.TERM);
        if (Double.isNaN(reported)) {
            return scraped.stopped() ? withMissedTimeline(scraped, members) : this;
        }
        boolean leads = scraped.signals().isTrue(Signal.LEADS);
        Lineage next =
                leads && scraped.signals().isTrue(SignalNames.HOLDS_LOCK) ? withLockHolder(scraped, members) : this;
        if (next.isForeign(scraped)) {
            return next.withMark(scraped.name(), null);
        }
        if (!next.belongs(scraped, members)) {
            return leads ? next.withClaim(scraped.name(), reported) : next;
        }
        return (reported > next.timeline ? next.withFollowedTimeline(reported) : next)
                .withPosition(scraped, members)
                .withMissedTimeline(scraped, members);
    }

    Lineage retain(Set<String> members) {
        Map<String, Mark> retained = WalHistory.only(members, marks);
        retained.replaceAll((name, mark) -> mark.withPassedBy(
                Set.copyOf(mark.passedBy().stream().filter(members::contains).toList())));
        return new Lineage(identifiers, timeline, primary, retained, WalHistory.only(members, claims));
    }

    /** Whether the member claims to lead without the lock, on a timeline that a later primary has ended. */
    boolean isReplaced(ObservedMember member) {
        return member.signals().get(Signal.TERM) < timeline && !member.signals().isTrue(SignalNames.HOLDS_LOCK);
    }

    private Lineage withLockHolder(ObservedMember holder, List<ObservedMember> members) {
        double reported = holder.signals().get(Signal.TERM);
        boolean continues = !isForeign(holder)
                && (reported > timeline
                        || (reported == timeline && (primary == null || primary.equals(holder.name()))));
        Instant now = Objects.requireNonNull(holder.lastSuccess()).answeredAt();
        boolean established = now.isAfter(holder.leadsSince().plus(SETTLED))
                && members.stream().noneMatch(other -> !other.equals(holder) && isLeading(other, now));
        if (!continues && !established) {
            return this;
        }
        // Otherwise it has other data, or was restored, and the comparison starts again.
        Lineage base = continues ? this : new Lineage(identifiers, 0, null, Map.of(), Map.of());
        return (established ? base.withIdentifier(holder.dataId()) : base).withPrimary(holder.name(), reported);
    }

    private static boolean isLeading(ObservedMember member, Instant now) {
        return member.reachable(now) && member.signals().isTrue(Signal.LEADS);
    }

    private boolean isForeign(ObservedMember member) {
        return !identifiers.isEmpty()
                && member.dataId() != null
                && !identifiers.get(identifiers.size() - 1).equals(member.dataId());
    }

    private Lineage withIdentifier(@Nullable String identifier) {
        if (identifier == null
                || (!identifiers.isEmpty()
                        && identifiers.get(identifiers.size() - 1).equals(identifier))) {
            return this;
        }
        List<String> next = Stream.concat(identifiers.stream(), Stream.of(identifier))
                .skip(identifiers.size() < MAX_IDENTIFIERS ? 0 : 1)
                .toList();
        return new Lineage(next, timeline, primary, marks, claims);
    }

    private Lineage withPrimary(String node, double led) {
        if (led == timeline && node.equals(primary)) {
            return this;
        }
        Map<String, Mark> next = new HashMap<>(marks);
        next.replaceAll((name, mark) -> mark.timeline() < led ? mark.missed() : mark);
        next.put(node, new Mark(led, 0, true, false, Set.of()));
        return new Lineage(identifiers, led, node, next, claims).withClaim(node, null);
    }

    /** The primary may be a node whose report of the lock is still to come, or any that the agent does not see. */
    private Lineage withFollowedTimeline(double followed) {
        for (Map.Entry<String, Double> claim : claims.entrySet()) {
            if (claim.getValue() == followed) {
                return withPrimary(claim.getKey(), followed);
            }
        }
        Map<String, Mark> next = new HashMap<>(marks);
        if (primary != null) {
            next.computeIfPresent(primary, (name, mark) -> mark.missed());
        }
        return new Lineage(identifiers, followed, null, next, claims);
    }

    /** Whether the timeline that the node reports is one of the cluster's, and not its own. */
    private boolean belongs(ObservedMember node, List<ObservedMember> members) {
        double reported = node.signals().get(Signal.TERM);
        Mark known = marks.get(node.name());
        if (known != null && reported <= known.timeline()) {
            return true;
        }
        if (node.signals().isTrue(Signal.LEADS)) {
            return false;
        }
        if (node.signals().isTrue(SignalNames.STREAMING)) {
            return true;
        }
        Instant now = Objects.requireNonNull(node.lastSuccess()).answeredAt();
        return !Double.valueOf(reported).equals(claims.get(node.name()))
                && (reported <= timeline
                        || (known != null && members.stream().noneMatch(other -> isLeading(other, now))));
    }

    private Lineage withPosition(ObservedMember node, List<ObservedMember> members) {
        Signals signals = node.signals();
        double reported = signals.get(Signal.TERM);
        double position = signals.has(Signal.COMMIT_INDEX) ? signals.get(Signal.COMMIT_INDEX) : 0;
        boolean promotable = !signals.isFalse(Signal.CAN_LEAD);
        Mark known = marks.get(node.name());
        if (known == null || reported > known.timeline()) {
            boolean missed = reported < timeline && (primary != null || (known != null && known.missedTimeline()));
            return withMark(node.name(), new Mark(reported, position, promotable, missed, Set.of()));
        }
        boolean advanced = reported == known.timeline() && position > known.position();
        boolean catchesUp = signals.isTrue(SignalNames.STREAMING) || signals.isTrue(Signal.LEADS);
        Mark mark = new Mark(
                known.timeline(),
                advanced ? position : known.position(),
                promotable,
                known.missedTimeline(),
                catchesUp ? Set.of() : known.passedBy());
        Lineage next = withMark(node.name(), mark);
        return advanced && catchesUp ? next.withPassed(node, mark, members) : next;
    }

    private Lineage withPassed(ObservedMember node, Mark own, List<ObservedMember> members) {
        Lineage next = this;
        for (ObservedMember other : members) {
            Mark mark = marks.get(other.name());
            if (mark != null
                    && mark.timeline() == own.timeline()
                    && mark.position() < own.position()
                    && !other.name().equals(primary)
                    && stoppedBefore(other, node)) {
                Set<String> passedBy = new HashSet<>(mark.passedBy());
                passedBy.add(node.name());
                next = next.withMark(other.name(), mark.withPassedBy(passedBy));
            }
        }
        return next;
    }

    /** A server can keep streaming without its manager, or out of the agent's reach. */
    private static boolean stoppedBefore(ObservedMember absent, ObservedMember advancing) {
        Instant since = absent.failingSince();
        MemberReading previous = advancing.previousSuccess();
        return since != null
                && previous != null
                && previous.askedAt().isAfter(since.plus(SETTLED))
                && absent.checks().stream().noneMatch(ClientCheck::passed)
                && !StandbyWaits.lists(advancing, absent);
    }

    /** A node that is on an earlier timeline or stopped, while another streams on the latest, is not the primary that the agent cannot see. */
    private Lineage withMissedTimeline(ObservedMember node, List<ObservedMember> members) {
        Mark mark = marks.get(node.name());
        Instant now = Objects.requireNonNull(node.latest()).askedAt();
        if (mark == null || mark.missedTimeline() || mark.timeline() >= timeline) {
            return this;
        }
        Instant since = Objects.requireNonNullElse(node.failingSince(), now);
        boolean followed = members.stream()
                .filter(other -> other.current(Signal.TERM) == timeline
                        && other.signals().isTrue(SignalNames.STREAMING))
                .flatMap(other -> Stream.ofNullable(other.lastSuccess()))
                .anyMatch(reading -> node.up() || reading.askedAt().isAfter(since.plus(SETTLED)));
        return followed ? withMark(node.name(), mark.missed()) : this;
    }

    private Lineage withMark(String node, @Nullable Mark mark) {
        if (Objects.equals(marks.get(node), mark)) {
            return this;
        }
        Map<String, Mark> next = new HashMap<>(marks);
        next.compute(node, (name, before) -> mark);
        return new Lineage(identifiers, timeline, primary, next, claims);
    }

    private Lineage withClaim(String node, @Nullable Double claimed) {
        Map<String, Double> next = new HashMap<>(claims);
        next.compute(node, (name, before) -> claimed);
        return new Lineage(identifiers, timeline, primary, marks, next);
    }
}
