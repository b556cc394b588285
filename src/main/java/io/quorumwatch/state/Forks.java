package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.SignalNames;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares how far each primary got on its timeline with where the next timeline forked from it. Immutable.
 *
 * @param tips by the name of the primary
 * @param discarded by the name of the former primary
 */
record Forks(Map<String, Tip> tips, Map<String, DiscardedWal> discarded) {

    static final Forks NONE = new Forks(Map.of(), Map.of());

    /** The attribute with comma-separated pairs of a timeline and the position at which it ended. */
    private static final String FORKS = "timeline-forks";

    private static final Pattern FORK = Pattern.compile("(\\d{1,10}):(\\d{1,18})");

    /** The last position that a node reported as the primary of a timeline on which it had held the lock. */
    record Tip(@Nullable String identifier, long timeline, long position) {}

    Forks with(ObservedMember scraped) {
        if (Double.isNaN(scraped.current(Signal.TERM))) {
            return this;
        }
        return withForks(scraped).withTip(scraped).withRejoin(scraped);
    }

    Forks retain(Set<String> members) {
        return new Forks(WalHistory.only(members, tips), WalHistory.only(members, discarded));
    }

    private Forks withTip(ObservedMember member) {
        Signals signals = member.signals();
        long timeline = (long) signals.get(Signal.TERM);
        Tip known = tips.get(member.name());
        boolean ownsTimeline =
                signals.isTrue(SignalNames.HOLDS_LOCK) || (known != null && known.timeline() == timeline);
        if (!signals.isTrue("writable") || !signals.has(Signal.COMMIT_INDEX) || !ownsTimeline) {
            return this;
        }
        Map<String, Tip> next = new HashMap<>(tips);
        // After a restore, another node can lead on a timeline with the same number.
        next.values().removeIf(tip -> tip.timeline() == timeline);
        next.put(member.name(), new Tip(member.dataId(), timeline, (long) signals.get(Signal.COMMIT_INDEX)));
        return new Forks(next, discarded);
    }

    private Forks withForks(ObservedMember witness) {
        Forks next = this;
        Matcher fork = FORK.matcher(witness.status().attributes().getOrDefault(FORKS, ""));
        while (fork.find()) {
            long timeline = Long.parseLong(fork.group(1));
            if (timeline < witness.signals().get(Signal.TERM)) {
                next = next.withFork(witness, timeline, Long.parseLong(fork.group(2)));
            }
        }
        return next;
    }

    private Forks withFork(ObservedMember witness, long timeline, long position) {
        for (Map.Entry<String, Tip> each : tips.entrySet()) {
            Tip tip = each.getValue();
            if (tip.timeline() == timeline
                    && tip.position() > position
                    && Objects.equals(tip.identifier(), witness.dataId())) {
                Instant now = Objects.requireNonNull(witness.lastSuccess()).answeredAt();
                return compared(each.getKey(), new DiscardedWal(timeline, tip.position() - position, now, false));
            }
        }
        return this;
    }

    private Forks compared(String primary, DiscardedWal found) {
        Map<String, Tip> open = new HashMap<>(tips);
        open.remove(primary);
        return new Forks(open, discardedWith(primary, found));
    }

    private Forks withRejoin(ObservedMember member) {
        DiscardedWal known = discarded.get(member.name());
        if (known != null
                && member.signals().isTrue(SignalNames.HOLDS_LOCK)
                && member.signals().get(Signal.TERM) > known.timeline()) {
            // It is the primary again, so no rejoin will discard anything.
            Map<String, DiscardedWal> others = new HashMap<>(discarded);
            others.remove(member.name());
            return new Forks(tips, others);
        }
        // Before Patroni 3.0.4, only its timeline shows that a replica follows.
        if (known == null
                || known.rejoined()
                || member.signals().get(SignalNames.STREAMING) == 0
                || member.signals().isTrue("writable")
                || member.signals().get(Signal.TERM) == known.timeline()) {
            return this;
        }
        return new Forks(
                tips,
                discardedWith(
                        member.name(), new DiscardedWal(known.timeline(), known.bytes(), known.noticedAt(), true)));
    }

    private Map<String, DiscardedWal> discardedWith(String member, DiscardedWal wal) {
        Map<String, DiscardedWal> next = new HashMap<>(discarded);
        next.put(member, wal);
        return next;
    }
}
