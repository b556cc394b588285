package io.quorumwatch.watcher.lag;

import static io.quorumwatch.bus.Signal.APPLIED_INDEX;
import static io.quorumwatch.bus.Signal.COMMIT_INDEX;
import static io.quorumwatch.bus.Signal.REVISION;
import static io.quorumwatch.catalogue.Condition.REVISION_DIVERGED;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.member.DiskSync;
import io.quorumwatch.state.picture.Claim;
import io.quorumwatch.state.picture.LinkReport;
import io.quorumwatch.state.picture.LinkState;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * True for a member whose revision differs from that of most peers. A member that has applied everything that a peer had committed cannot have
 * a lower revision than that peer had.
 *
 * <p>A member does not read its revision and its indexes atomically. A deficit therefore counts only if it exceeds the writes of one
 * second, or if exactly the same deficit is seen many times.
 */
final class RevisionDiverged implements Rule {

    /** How many times more comparisons a small deficit needs than a large one. */
    private static final int SMALL_DEFICIT_FACTOR = 5;

    /** Deficits that are more poll intervals apart than this do not add up. */
    private static final int MAX_GAP_POLLS = 10;

    private final Map<Pair, Mismatch> mismatches = new HashMap<>();

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        for (MemberView member : view.committee()) {
            String name = member.name();
            if (!member.seen(now)) {
                findings.reportUnknown(REVISION_DIVERGED, name, member.whyUnseen(), Map::of);
            } else if (!member.signals().has(REVISION)) {
                findings.reportUnknown(REVISION_DIVERGED, name, UnknownReason.NO_SIGNAL, Map::of);
            } else if (mismatches.isEmpty() || !isOutlier(name, now, view)) {
                findings.reportFalse(REVISION_DIVERGED, name, Map::of);
            } else {
                findings.reportTrue(
                        REVISION_DIVERGED,
                        name,
                        now,
                        () -> new Evidence()
                                .number("revision", member.signals().get(REVISION))
                                .number("applied_index", member.signals().get(APPLIED_INDEX))
                                .with("differs_from", List.copyOf(differingPeers(name)))
                                .get());
            }
        }
    }

    /** Whether the member differs from at least half of the reachable members, and none of those differs from more. */
    private boolean isOutlier(String member, Instant now, ClusterView view) {
        Set<String> peers = differingPeers(member);
        return 2 * peers.size() >= view.count(each -> each.seen(now))
                && peers.stream().anyMatch(peer -> differingPeers(peer).size() <= peers.size());
    }

    private Set<String> differingPeers(String member) {
        Set<String> peers = new TreeSet<>();
        mismatches.forEach((pair, mismatch) -> {
            if (mismatch.confirmed && pair.includes(member)) {
                peers.add(pair.behind().equals(member) ? pair.ahead() : pair.behind());
            }
        });
        return peers;
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        if (reading.restarted() && isOutlier(member.name(), reading.answeredAt(), view)) {
            // Its data may have been replaced.
            mismatches.keySet().removeIf(pair -> pair.includes(member.name()));
        }
        if (!isComparable(reading)) {
            return;
        }
        LinkReport links = view.picture(reading.answeredAt()).links().reportOf(member.name());
        for (MemberView peer : view.committee()) {
            if (peer.seen(reading.answeredAt()) && links.to(peer.name()) == LinkState.UP) {
                compare(member, peer, view.plan());
                compare(peer, member, view.plan());
            }
        }
    }

    private static boolean isComparable(MemberReading reading) {
        Signals signals = reading.signals();
        return !reading.restarted()
                && signals.get(REVISION) > 0
                && signals.get(APPLIED_INDEX) > 0
                && Claim.of(signals).hearsLeader();
    }

    private static boolean isCoveredBy(@Nullable MemberReading reference, MemberReading reading) {
        return reference != null
                && isComparable(reference)
                && Math.max(
                                reference.signals().get(COMMIT_INDEX),
                                reference.signals().get(APPLIED_INDEX))
                        <= reading.signals().get(APPLIED_INDEX);
    }

    private void compare(MemberView member, MemberView peer, WatchPlan plan) {
        MemberReading reading = member.page();
        if (reading == null || !isComparable(reading)) {
            return;
        }
        MemberReading reference = isCoveredBy(peer.page(), reading) ? peer.page() : peer.pageBefore();
        if (reference == null || !isCoveredBy(reference, reading)) {
            return;
        }
        Pair pair = new Pair(reading.member(), reference.member());
        double deficit = reference.signals().get(REVISION) - reading.signals().get(REVISION);
        boolean sameIndex =
                reference.signals().get(APPLIED_INDEX) == reading.signals().get(APPLIED_INDEX);
        if (deficit > 0 && DiskSync.mayDelayGauges(reference.signals(), plan)) {
            // In the middle of a batch, a member shows revisions that neither of its indexes covers yet. A slow disk
            // takes two scrapes to show.
            mismatches.computeIfPresent(pair, (key, mismatch) -> mismatch.confirmed ? mismatch : null);
        } else if (deficit > 0) {
            boolean large = deficit > tolerance(member.pageBefore(), reading);
            mismatches.computeIfAbsent(pair, key -> new Mismatch()).add(reference.answeredAt(), deficit, large, plan);
        } else if (sameIndex) {
            // At a later index, new writes could hide a deficit.
            mismatches.remove(pair);
        }
    }

    /** The revisions that the member created per second since its previous scrape, rounded up. */
    private static double tolerance(@Nullable MemberReading previous, MemberReading reading) {
        if (previous == null) {
            return 0;
        }
        long seconds =
                Duration.between(previous.answeredAt(), reading.answeredAt()).toSeconds();
        return Math.ceil((reading.signals().get(REVISION) - previous.signals().get(REVISION)) / Math.max(1, seconds));
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        mismatches.keySet().removeIf(pair -> !members.contains(pair.behind()) || !members.contains(pair.ahead()));
    }

    private record Pair(String behind, String ahead) {
        boolean includes(String member) {
            return behind.equals(member) || ahead.equals(member);
        }
    }

    /** Consecutive comparisons in which one member had a lower revision than the other. */
    private static final class Mismatch {
        private Instant referenceAt = Instant.MIN;
        private double deficit;
        private int large;
        private int identical;
        private boolean confirmed;

        void add(Instant at, double observed, boolean isLarge, WatchPlan plan) {
            if (at.equals(referenceAt)) {
                return;
            }
            if (at.isAfter(referenceAt.plus(plan.terms().pollEvery().multipliedBy(MAX_GAP_POLLS)))) {
                large = 0;
                identical = 0;
            }
            large = isLarge ? large + 1 : 0;
            identical = observed == deficit ? identical + 1 : 1;
            referenceAt = at;
            deficit = observed;
            double required = plan.limit(Limit.RAFT_READINGS);
            confirmed |= large >= required || identical >= SMALL_DEFICIT_FACTOR * required;
        }
    }
}
