package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.SignalNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which absent nodes to start while there is no primary. Patroni elects by position alone, among the nodes that run, so a node that lacks writes
 * wins if it starts alone, or if its old timeline has the longer tail.
 *
 * <p>An absent node is outdated if it never followed a later primary, or if it stopped and another node advanced beyond it afterwards. Nodes that
 * failed together are equal, but the last primary goes first. The refusal ends when there is a primary, or a node runs that is further ahead on the
 * same timeline. A restore or another system identifier starts the comparison again.
 */
public record OutdatedNodes(ClusterState cluster, Instant now) {

    /** Whether the node is absent, is proven to lack writes, and could be promoted if it started now. */
    public boolean contains(String name) {
        Lineage.Mark mark = lineage().marks().get(name);
        ObservedMember node = cluster.member(name);
        return mark != null
                && mark.lacksWrites()
                && mark.promotable()
                && node != null
                && isAbsent(node)
                && !hasPrimary()
                && (mark.missedTimeline() || cluster.members().stream().noneMatch(other -> wouldBeat(other, mark)));
    }

    /** Whether the node is absent and could be promoted, while positions from before the agent's start would decide if it is outdated. */
    public boolean cannotCompare(String name) {
        ObservedMember node = cluster.member(name);
        if (node == null
                || cluster.members().size() < 2
                || !cluster.plan().catalogue().hasSignal(SignalNames.LOCKED)
                || !isAbsent(node)
                || hasPrimary()) {
            return false;
        }
        Map<String, Lineage.Mark> marks = lineage().marks();
        Lineage.Mark mark = marks.get(name);
        return mark == null
                || (mark.promotable()
                        && !mark.lacksWrites()
                        && lastPrimary() == null
                        && !absent().allMatch(marks::containsKey));
    }

    /** Whether several nodes are absent, and the agent knows neither their positions nor which of them led last. */
    public boolean lacksOrder() {
        return lastPrimary() == null
                && cluster.lastLeader() == null
                && absent().filter(this::cannotCompare).count() > 1;
    }

    /** The nodes that {@link #contains} accepts, sorted. */
    public List<String> names() {
        return absent().filter(this::contains).toList();
    }

    /** The absent nodes that are not proven to lack writes, sorted. */
    public List<String> current() {
        return absent().filter(name -> {
                    Lineage.Mark mark = lineage().marks().get(name);
                    return mark == null || !mark.lacksWrites();
                })
                .toList();
    }

    /** Whether the node has not followed a later primary, so that only a new primary makes its start safe. */
    public boolean missedTimeline(String name) {
        Lineage.Mark mark = lineage().marks().get(name);
        return mark != null && mark.missedTimeline();
    }

    /** The node that led on the latest timeline; null if the agent has not seen it. */
    public @Nullable String lastPrimary() {
        return lineage().primary();
    }

    /** Whether a node that the agent could not see has led since the last one that it saw, and is gone too. */
    public boolean lostUnseenPrimary() {
        return lineage().primary() == null && lineage().timeline() > cluster.lastLeaderTerm() && !hasPrimary();
    }

    private boolean wouldBeat(ObservedMember other, Lineage.Mark mark) {
        return other.reachable(now)
                && !other.signals().isFalse(Signal.CAN_LEAD)
                && other.signals().get(Signal.TERM) == mark.timeline()
                && other.signals().get(Signal.COMMIT_INDEX) > mark.position();
    }

    private boolean hasPrimary() {
        UnconfiguredPrimary unconfigured = new UnconfiguredPrimary(cluster, now);
        return cluster.service(now).serves()
                || cluster.members().stream()
                        .anyMatch(member -> unconfigured.isFollowedBy(member)
                                || (member.reachable(now)
                                        && member.signals().isTrue(Signal.LEADS)
                                        && !lineage().isReplaced(member)));
    }

    private Stream<String> absent() {
        return cluster.members().stream()
                .filter(this::isAbsent)
                .map(ObservedMember::name)
                .sorted();
    }

    private boolean isAbsent(ObservedMember member) {
        return member.failingSince() != null && !member.reachable(now);
    }

    private Lineage lineage() {
        return cluster.wal().lineage();
    }
}
