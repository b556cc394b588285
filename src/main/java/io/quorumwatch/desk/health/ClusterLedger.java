package io.quorumwatch.desk.health;

import io.quorumwatch.bus.LastWord;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RoundFigures;
import io.quorumwatch.bus.TopicTable;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The current state of one cluster and the latest verdict on each of its conditions.
 *
 * <p>Its memory is bounded by the members of the plan, written down or found, and by the conditions: what was fine about a subject that
 * is not spoken of any more is forgotten after a while. Not for use by several threads.
 */
public final class ClusterLedger {

    /** How long a subject that is not spoken of any more is remembered. */
    static final Duration REMEMBERED = Duration.ofMinutes(1);

    private final Instant declaredAt;

    private final TopicTable<LastWord> words = new TopicTable<>();
    /** What they say, as the last snapshot showed it; null when something else has been said since. */
    private @Nullable List<Verdict> shown;

    private final RoundHistory rounds = new RoundHistory();

    private ClusterState state;
    private boolean looked;

    /**
     * @param declaredAt since when the cluster is watched
     */
    public ClusterLedger(WatchPlan plan, Instant declaredAt) {
        this.state = ClusterState.initial(plan);
        this.declaredAt = declaredAt;
    }

    /** Takes over a changed plan; what is known of members that are still there stays known. */
    public void configure(WatchPlan changed) {
        state = state.withPlan(changed);
    }

    /** Derives the next state from a reading, for callers that have no shared state. */
    public void hear(MemberReading reading) {
        state = state.with(reading);
    }

    /** Adopts the shared state. */
    public void hear(ClusterState shared) {
        state = shared.withPlan(state.plan());
    }

    WatchPlan plan() {
        return state.plan();
    }

    /** Takes in what a judge says. */
    public void hear(Verdict verdict) {
        if (LastWord.hear(words, verdict)) {
            shown = null;
        }
        RoundFigures figures = RoundFigures.of(verdict.evidence());
        if (figures != null) {
            rounds.hear(figures);
        }
    }

    /** The cluster as it was seen last. */
    public ClusterSnapshot snapshot(Instant now) {
        forget(now.minus(REMEMBERED));
        List<Verdict> verdicts = shown;
        if (verdicts == null) {
            verdicts = words.all().stream().map(LastWord::verdict).collect(Collectors.toUnmodifiableList());
            shown = verdicts;
        }
        SortedMap<String, MemberSnapshot> snapshots = new TreeMap<>();
        for (ObservedMember member : state.members()) {
            String name = member.name();
            MemberState role = MemberState.of(state, member, now, condition -> state(condition, name));
            snapshots.put(
                    name,
                    new MemberSnapshot(
                            name,
                            member.config().role(),
                            state.membership().group().contains(name),
                            role,
                            member.latest(),
                            member.lastSuccess()));
        }
        looked |= !snapshots.isEmpty() && state.allScraped();
        WatchPlan plan = state.plan();
        return new ClusterSnapshot(
                plan.watched(),
                plan.cluster().profile(),
                plan.critical(),
                plan.cluster().readingsLast(),
                declaredAt,
                now,
                looked,
                snapshots,
                state.membership().votes(),
                verdicts,
                verdicts.stream().filter(verdict -> looms(verdict, now)).toList(),
                rounds.points(),
                state);
    }

    private boolean looms(Verdict verdict, Instant now) {
        return verdict.state() == VerdictState.PENDING && state.plan().firesBy(verdict, now.plus(Timing.SOON));
    }

    private @Nullable VerdictState state(String condition, String member) {
        LastWord word = words.get(condition, member);
        return word == null ? null : word.verdict().state();
    }

    private void forget(Instant longAgo) {
        int before = words.all().size();
        words.removeIf(word ->
                word.subject() != null && word.verdict().state() == VerdictState.OK && word.saidBefore(longAgo));
        if (words.all().size() < before) {
            shown = null;
        }
    }
}
