package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.judge.Rules;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What stood when the agent before this one stopped, until the new timelines have taken it up. */
final class Resumption {

    /** There was none before, or nothing stood. */
    static final Resumption NONE = new Resumption(List.of(), Instant.MIN, Duration.ZERO, fired -> Duration.ZERO);

    private final Map<Topic, Verdict> standing = new HashMap<>(0);
    private final Instant seenUntil;
    private final Duration tellsAfter;
    private final Function<Verdict, Duration> timeToShow;
    private @Nullable Instant tellsFrom;

    /**
     * @param before what that agent said last; only what was true then matters here
     * @param seenUntil when that agent looked last
     * @param tellsAfter how long this one must look before a condition that it does not see is known to be over
     * @param timeToShow how much longer for one that fired, see {@link Rules#timeToShow}
     */
    Resumption(
            Collection<Verdict> before,
            Instant seenUntil,
            Duration tellsAfter,
            Function<Verdict, Duration> timeToShow) {
        for (Verdict verdict : before) {
            if (verdict.state() != VerdictState.OK && verdict.state() != VerdictState.UNKNOWN) {
                standing.put(verdict.topic(), verdict);
            }
        }
        this.seenUntil = seenUntil;
        this.tellsAfter = tellsAfter;
        this.timeToShow = timeToShow;
    }

    /** The topics that have not been taken up yet. */
    Collection<Topic> topics() {
        return standing.keySet();
    }

    /** The subject is named for the first time. */
    void takeUp(ConditionSpec condition, @Nullable String subject, ConditionTimeline timeline, Instant now) {
        if (standing.isEmpty()) {
            return;
        }
        tellsFrom = tellsFrom == null ? now.plus(tellsAfter) : tellsFrom;
        if (now.isAfter(tellsFrom)) {
            return;
        }
        Verdict before = standing.remove(new Topic(condition.key(), subject));
        if (before != null) {
            Duration longer = before.firing() ? timeToShow.apply(before) : Duration.ZERO;
            timeline.resume(before, now, seenUntil, tellsFrom.plus(longer));
        }
    }

    /** What stood of subjects that nobody has named while the agent learned what there is: they have left. Told once. */
    Collection<Verdict> left(Instant now) {
        if (standing.isEmpty() || tellsFrom == null || !now.isAfter(tellsFrom)) {
            return List.of();
        }
        List<Verdict> left = List.copyOf(standing.values());
        standing.clear();
        return left;
    }
}
