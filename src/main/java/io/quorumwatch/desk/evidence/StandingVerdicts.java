package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictEntry;
import io.quorumwatch.state.verdict.VerdictTable;
import io.quorumwatch.state.verdict.VerdictUpdate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The last word on each condition and subject of one cluster, and what fired and has not been seen to be over.
 *
 * @hidden
 */
public final class StandingVerdicts {

    /** The cluster's shared table, or a private one while verdicts that were restored from the journal are still in it. */
    private VerdictTable table = VerdictTable.EMPTY;

    private boolean restoring;

    /** What fires, or fired when it was last seen. */
    private final SortedMap<Topic, Verdict> fired = new TreeMap<>();

    /**
     * Of those, what others speak for now, and until when it counts all the same: while leadership moves, a condition may be left to
     * the leader's for a moment, and an incident must not end and begin anew for that.
     */
    private final Map<Topic, Instant> handedOver = new TreeMap<>();

    /** Stores a verdict that is not in the cluster's table; see {@link #accept}. */
    public boolean hear(Verdict verdict) {
        restoring = true;
        VerdictUpdate update = VerdictUpdate.of(VerdictUpdate.Kind.FOREIGN, verdict);
        return adopt(update, table.with(update));
    }

    /**
     * Adopts the next table and returns whether that is news. New evidence of a true condition is, such as the sides of a partition. That of
     * a false one changes all the time and is not.
     */
    boolean accept(TableChange change) {
        VerdictTable next = restoring ? table.with(change.update()) : change.after();
        restoring = restoring && next.entries().stream().anyMatch(entry -> entry.expiresAt() != null);
        return adopt(change.update(), next);
    }

    private boolean adopt(VerdictUpdate update, VerdictTable next) {
        VerdictTable previous = table;
        table = next;
        boolean news = false;
        for (Verdict verdict : update.verdicts()) {
            Verdict before = previous.verdict(verdict.condition(), verdict.subject());
            // A watcher reports this condition as ok after restoring it, because only the incident evaluates it.
            if (!Condition.CLUSTER_NOT_READY.isOf(verdict) && (before == null || !verdict.repeats(before))) {
                remember(verdict.topic(), verdict);
                news |= before == null || isNews(before, verdict);
            }
        }
        return news;
    }

    private static boolean isNews(Verdict before, Verdict verdict) {
        return (stands(verdict) && !before.evidence().equals(verdict.evidence()))
                || !before.countsAs(verdict)
                || before.state() != verdict.state()
                || before.severity() != verdict.severity()
                || !before.since().equals(verdict.since())
                || !before.reason().equals(verdict.reason());
    }

    private void remember(Topic topic, Verdict verdict) {
        boolean inputMissing = lacksInput(verdict);
        boolean unknown = verdict.state() == VerdictState.UNKNOWN && (inputMissing || fired.containsKey(topic));
        if (unknown && !inputMissing && UnknownReason.handsOver(verdict.reason())) {
            handedOver.putIfAbsent(topic, verdict.at().plus(Timing.LEAST_CALM));
            return;
        }
        handedOver.remove(topic);
        if (verdict.firing() || unknown) {
            fired.put(topic, verdict);
        } else {
            fired.remove(topic);
        }
    }

    private boolean lacksInput(Verdict verdict) {
        VerdictEntry entry = table.entry(verdict.condition(), verdict.subject());
        return verdict.reason().equals(UnknownReason.NO_SIGNAL.word()) && entry != null && entry.fired() != null;
    }

    /** Whether the condition is pending or firing, or was firing when its input went missing. */
    boolean isActive(Verdict verdict) {
        return stands(verdict) || lacksInput(verdict);
    }

    /** Whether something counts on for a moment, for which others speak already. */
    public boolean anyHandedOver() {
        return !handedOver.isEmpty();
    }

    /** Nobody judges any other conditions; what was said of them, perhaps to an agent before this one, is forgotten. */
    public void keepOnly(Set<String> judged) {
        table = table.without(verdict -> !judged.contains(verdict.condition()));
        onlyThoseLeft();
    }

    /** What was said of these subjects is forgotten. */
    void forgetSubjects(Predicate<String> left) {
        table = table.without(verdict -> verdict.subject() != null && left.test(verdict.subject()));
        onlyThoseLeft();
    }

    private void onlyThoseLeft() {
        fired.keySet().removeIf(topic -> table.entry(topic.condition(), topic.subject()) == null);
        handedOver.keySet().retainAll(fired.keySet());
    }

    /** The verdict of a condition of a subject, or with null of the cluster as a whole; null before there is one. */
    @Nullable
    public Verdict of(Condition condition, @Nullable String subject) {
        return of(condition.key(), subject);
    }

    /** Returns the latest verdict of any condition, or null. */
    public @Nullable Verdict of(String condition, @Nullable String subject) {
        return table.verdict(condition, subject);
    }

    /** The last word on the condition, of all its subjects. */
    public List<Verdict> of(Condition condition) {
        return table.entries(condition.key()).stream()
                .map(VerdictEntry::verdict)
                .toList();
    }

    /** Whether the condition is true, perhaps not for long enough to fire, for any subject. */
    public boolean stands(Condition condition) {
        for (VerdictEntry entry : table.entries(condition.key())) {
            if (isActive(entry.verdict())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Everything that fires, or fired and cannot be evaluated now, unless its subject has left the table.
     */
    public List<Verdict> firing(Instant now) {
        if (fired.isEmpty()) {
            return List.of();
        }
        fired.values()
                .removeIf(verdict -> !now.isBefore(handedOver.getOrDefault(verdict.topic(), Instant.MAX))
                        && !awaitsSuccessor(verdict));
        onlyThoseLeft();
        return List.copyOf(fired.values());
    }

    /** A condition that needs a leader stays active until {@code leader-absent} is as urgent, so an outage that worsens keeps its page. */
    private boolean awaitsSuccessor(Verdict handed) {
        Verdict current = of(handed.condition(), handed.subject());
        Verdict successor = of(Condition.LEADER_ABSENT, null);
        if (current == null || successor == null || !current.reason().equals(UnknownReason.NO_SINGLE_LEADER.word())) {
            return false;
        }
        return successor.state() == VerdictState.PENDING
                || (successor.firing()
                        && handed.severity().pages()
                        && !successor.severity().pages());
    }

    /** The latest verdict of every condition and subject. */
    public List<Verdict> all() {
        return table.verdicts().toList();
    }

    /** Everything that is true and has not been for long enough to fire. */
    public List<Verdict> pending() {
        return table.verdicts()
                .filter(verdict -> verdict.state() == VerdictState.PENDING)
                .toList();
    }

    /** What is not true and yet has counted something, which may be too much soon. */
    public List<Verdict> counting() {
        return table.verdicts()
                .filter(verdict -> !stands(verdict)
                        && !fired.containsKey(verdict.topic())
                        && !verdict.times().isEmpty())
                .toList();
    }

    /** Whether it is true, perhaps not for long enough to fire. */
    public static boolean stands(Verdict verdict) {
        return verdict.state() == VerdictState.FIRING || verdict.state() == VerdictState.PENDING;
    }

    /** What is said of the condition where it is true, firing or not yet, or fired and has not been seen to be over. */
    public List<Verdict> symptoms(Condition condition) {
        return symptoms().stream()
                .filter(verdict -> verdict.condition().equals(condition.key()))
                .toList();
    }

    /** What is said of all that is true, firing or not yet, and of what fired and has not been seen to be over. */
    public Collection<Verdict> symptoms() {
        Map<Topic, Verdict> symptoms = new TreeMap<>(fired);
        table.verdicts().filter(StandingVerdicts::stands).forEach(verdict -> symptoms.put(verdict.topic(), verdict));
        return symptoms.values();
    }
}
