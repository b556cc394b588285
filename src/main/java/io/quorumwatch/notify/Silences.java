package io.quorumwatch.notify;

import io.quorumwatch.notify.HeldMessage.Effect;
import io.quorumwatch.notify.MessageEvent.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Follows what one receiver does not get. It records the holds that last, and each fault that ends without a message. */
final class Silences {

    /** In the first seconds of a fault, its reason changes with each scrape. */
    private static final Duration LASTING = Duration.ofSeconds(5);

    /** One wait can follow another after a moment, as when a condition begins to count and its incident opens. */
    private static final Duration GAP = Duration.ofSeconds(3);

    private record Key(Reason reason, Effect effect) {}

    /** How long one reason has held a cluster's messages. */
    private static final class Period {
        final Instant since;
        final long sinceNanos;
        HeldMessage held;
        long seenNanos;
        boolean recorded;

        Period(HeldMessage held, Instant since, long nanos) {
            this.held = held;
            this.since = since;
            sinceNanos = nanos;
        }

        boolean hidesFault() {
            return held.effect() == Effect.HIDES_FAULT;
        }

        Duration length() {
            return Duration.ofNanos(seenNanos - sinceNanos);
        }

        /** A message that only gathers its symptoms needs no entry beside its own. */
        boolean isWorthRecording() {
            Instant until = held.until();
            return length().compareTo(LASTING) >= 0 && (until == null || until.isAfter(since.plus(NewsRule.GATHERING)));
        }
    }

    private final MessageRecorder recorder;
    private final DeliveryContext shared;

    /** The periods since each cluster's latest message, in the order in which they began. */
    private final Map<String, Map<Key, Period>> byCluster = new HashMap<>();

    Silences(MessageRecorder recorder, DeliveryContext shared) {
        this.recorder = recorder;
        this.shared = shared;
    }

    /** Forgets the cluster's holds, because a message has been sent or has failed. */
    void end(String cluster) {
        byCluster.remove(cluster);
    }

    /**
     * Takes all messages that are held now. Call it once a second.
     *
     * @param notifies whether this agent would send a cluster's messages
     */
    void update(List<HeldMessage> held, Predicate<String> notifies) {
        long nanos = shared.nanos();
        held.stream().filter(each -> each.effect() != Effect.FOLLOWS_FAILURE).forEach(each -> extend(each, nanos));

        byCluster.keySet().removeIf(notifies.negate());
        for (Map<Key, Period> periods : byCluster.values()) {
            Predicate<Period> ended = each -> nanos - each.seenNanos >= GAP.toNanos();
            if (periods.values().stream().filter(Period::hidesFault).allMatch(ended)) {
                skip(periods);
            }
            periods.values().removeIf(each -> !each.hidesFault() && ended.test(each));
        }
        byCluster.values().removeIf(Map::isEmpty);
    }

    private void extend(HeldMessage held, long nanos) {
        Map<Key, Period> periods = byCluster.computeIfAbsent(held.cluster(), first -> new LinkedHashMap<>());
        Key key = new Key(held.reason(), held.effect());
        Period known = periods.get(key);
        String incident = known == null ? null : known.held.incident();
        if (incident != null && !incident.equals(held.incident())) {
            // Another incident has followed at once, as in a rollout.
            skip(periods);
            periods.clear();
        }

        Period period = periods.computeIfAbsent(
                key, first -> new Period(held, shared.clock().wall(), nanos));
        period.held = held;
        period.seenNanos = nanos;
        if (!period.recorded && period.isWorthRecording()) {
            period.recorded = true;
            recorder.held(held, period.since);
            if (period.hidesFault()) {
                recorder.log(Outcome.HELD, held, Duration.ZERO);
            }
        }
    }

    /** Ends the holds of a fault. The reason that lasted longest stands for all. */
    private void skip(Map<Key, Period> periods) {
        periods.values().stream()
                .filter(Period::hidesFault)
                .max(Comparator.comparing(Period::length))
                .ifPresent(longest -> {
                    recorder.held(longest.held, longest.since);
                    recorder.log(Outcome.SKIPPED, longest.held, longest.length());
                });
        periods.values().removeIf(Period::hidesFault);
    }
}
