package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LastWord;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.TopicTable;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The last word on each condition and subject of one cluster, and what fired and has not been seen to be over. */
public final class StandingVerdicts {

    /** A judge repeats every subject it knows every 5 s; one that was not named for so long has left. */
    private static final Duration FORGOTTEN = Duration.ofSeconds(16);

    private final TopicTable<LastWord> last = new TopicTable<>();

    /** What fires, or fired when it was last seen. */
    private final SortedMap<Topic, Verdict> fired = new TreeMap<>();

    /**
     * Of those, what others speak for now, and until when it counts all the same: while leadership moves, a condition may be left to
     * the leader's for a moment, and an incident must not end and begin anew for that.
     */
    private final Map<Topic, Instant> handedOver = new TreeMap<>();

    /** What has fired and not been ok since. It counts whenever its input is missing, even after a hand-over. */
    private final Set<Topic> unresolved = new HashSet<>();

    /** When each judge last spoke. */
    private final Map<Concern, Instant> spoken = new EnumMap<>(Concern.class);

    private Instant nextForgetting = Instant.MIN;

    /**
     * Remembers it; returns whether it is news. Other facts behind a condition that is true are: which fragments the bonds form, for
     * example. Behind what is not true they are not; many of those move with every heartbeat.
     */
    public boolean hear(Verdict verdict) {
        Verdict before = of(verdict.condition(), verdict.subject());
        boolean other = LastWord.hear(last, verdict);
        if (verdict.at().isAfter(nextForgetting)) {
            nextForgetting = verdict.at().plus(FORGOTTEN);
            forgetWhoLeft();
        }
        spoken.put(verdict.concern(), verdict.at());
        if (other) {
            remember(verdict.topic(), verdict);
        }
        return before == null
                || (stands(verdict) && !before.evidence().equals(verdict.evidence()))
                || (other && !before.countsAs(verdict))
                || before.state() != verdict.state()
                || before.severity() != verdict.severity()
                || !before.since().equals(verdict.since())
                || !before.reason().equals(verdict.reason());
    }

    private void remember(Topic topic, Verdict verdict) {
        if (verdict.firing()) {
            unresolved.add(topic);
        } else if (verdict.state() == VerdictState.OK) {
            unresolved.remove(topic);
        }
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
        return verdict.reason().equals(UnknownReason.NO_SIGNAL.word()) && unresolved.contains(verdict.topic());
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
        last.removeIf(word -> !judged.contains(word.verdict().condition()));
        onlyThoseLeft();
    }

    /** What was said of these subjects is forgotten. */
    void forgetSubjects(Predicate<String> left) {
        last.removeIf(word -> word.subject() != null && left.test(word.subject()));
        onlyThoseLeft();
    }

    private void onlyThoseLeft() {
        fired.keySet().removeIf(topic -> last.get(topic) == null);
        unresolved.removeIf(topic -> last.get(topic) == null);
        handedOver.keySet().retainAll(fired.keySet());
    }

    /** The verdict of a condition of a subject, or with null of the cluster as a whole; null before there is one. */
    @Nullable
    public Verdict of(Condition condition, @Nullable String subject) {
        return of(condition.key(), subject);
    }

    /** Returns the latest verdict of any condition, or null. */
    public @Nullable Verdict of(String condition, @Nullable String subject) {
        LastWord word = last.get(condition, subject);
        return word == null ? null : word.verdict();
    }

    /** The last word on the condition, of all its subjects. */
    public List<Verdict> of(Condition condition) {
        return last.on(condition.key()).stream().map(LastWord::verdict).toList();
    }

    /** Whether the condition is true, perhaps not for long enough to fire, for any subject. */
    public boolean stands(Condition condition) {
        for (LastWord word : last.on(condition.key())) {
            if (isActive(word.verdict())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Everything that fires; what fired and cannot be seen now goes on to count. A subject that its judge does not name any more, while
     * it names others, has left; a judge that is silent has forgotten nobody.
     */
    public List<Verdict> firing(Instant now) {
        if (fired.isEmpty()) {
            return List.of();
        }
        fired.values()
                .removeIf(verdict -> !now.isBefore(handedOver.getOrDefault(verdict.topic(), Instant.MAX))
                        && !awaitsSuccessor(verdict));
        forgetWhoLeft();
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
        return last.all().stream().map(LastWord::verdict).toList();
    }

    /** Everything that is true and has not been for long enough to fire. */
    public List<Verdict> pending() {
        return last.all().stream()
                .map(LastWord::verdict)
                .filter(verdict -> verdict.state() == VerdictState.PENDING)
                .toList();
    }

    /** What is not true and yet has counted something, which may be too much soon. */
    public List<Verdict> counting() {
        return last.all().stream()
                .map(LastWord::verdict)
                .filter(verdict -> !stands(verdict)
                        && !fired.containsKey(verdict.topic())
                        && !verdict.times().isEmpty())
                .toList();
    }

    private void forgetWhoLeft() {
        last.removeIf(this::hasLeft);
        onlyThoseLeft();
    }

    private boolean hasLeft(LastWord word) {
        Instant judgeSpoke = spoken.get(word.verdict().concern());
        return word.subject() != null && judgeSpoke != null && word.saidBefore(judgeSpoke.minus(FORGOTTEN));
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
        last.all().forEach(word -> {
            if (stands(word.verdict())) {
                symptoms.put(word.verdict().topic(), word.verdict());
            }
        });
        return symptoms.values();
    }
}
