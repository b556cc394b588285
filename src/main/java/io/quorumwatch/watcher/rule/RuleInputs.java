package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.RuleValue;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The signals and log events of one member, with as much history as the declarative rules need. */
final class RuleInputs {

    private final Map<RuleValue.Rate, RateWindow> rates = new HashMap<>();
    private final Map<RuleValue.Count, CountWindow> counts = new HashMap<>();
    private final Map<RuleValue.Unchanged, Instant> changedAt = new HashMap<>();
    final Map<String, Map<String, String>> lastFields = new HashMap<>();
    private final Map<RuleValue, String> lastLines = new HashMap<>();
    private final Set<ConditionSpec> lastTrue = new HashSet<>();
    private final Map<ThresholdRule, ErrorEpisode> episodes = new HashMap<>();
    private Signals signals = Signals.NONE;
    private Instant scrapedAt = Instant.MIN;
    private boolean firstScrape;
    private @Nullable Instant logFollowedSince;

    RuleInputs(List<RuleValue> values) {
        for (RuleValue value : values) {
            if (value instanceof RuleValue.Rate rate) {
                rates.put(rate, new RateWindow(rate.window()));
            } else if (value instanceof RuleValue.Count count) {
                counts.put(count, new CountWindow(count.window()));
            } else if (value instanceof RuleValue.Unchanged unchanged) {
                changedAt.put(unchanged, Instant.MIN);
            }
        }
    }

    /** The window of a rate or count; zero for other values. */
    static Duration window(RuleValue value) {
        if (value instanceof RuleValue.Rate rate) {
            return rate.window();
        }
        return value instanceof RuleValue.Count count ? count.window() : Duration.ZERO;
    }

    /** Adds a successful scrape. */
    void add(MemberReading reading) {
        Instant at = reading.answeredAt();
        rates.forEach((rate, window) -> window.add(at, change(rate.of(), reading)));
        changedAt.replaceAll((unchanged, since) -> change(unchanged.of(), reading) == 0 ? since : at);
        if (!episodes.isEmpty()) {
            addAttempts(reading);
        }
        firstScrape = scrapedAt.equals(Instant.MIN) || reading.restarted();
        signals = reading.signals();
        scrapedAt = at;
    }

    private void addAttempts(MemberReading reading) {
        episodes.replaceAll((rule, episode) -> {
            RuleValue.Current errors = rule.errors();
            if (reading.restarted() || !reading.signals().has(errors.signal())) {
                return new ErrorEpisode();
            }
            episode.add(change(errors, reading), change(Objects.requireNonNull(rule.success()), reading));
            return episode;
        });
    }

    /** The attempts are followed from the first call for a rule. */
    ErrorEpisode episodeOf(ThresholdRule rule) {
        return episodes.computeIfAbsent(rule, same -> new ErrorEpisode());
    }

    void add(LogEvent event) {
        logFollowedSince = Instants.since(logFollowedSince, event.kind() != EventKind.LOG_LOST, event.readAt());
        counts.forEach((count, window) -> {
            if (count.event().equals(event.name())) {
                window.add(event.at());
                lastLines.put(count, event.line());
            }
        });
    }

    /** The change since the previous scrape; NaN if the two cannot be compared. */
    private double change(RuleValue.Current value, MemberReading reading) {
        return reading.restarted() ? Double.NaN : reading.signals().get(value.signal()) - signals.get(value.signal());
    }

    /** The latest log line that a count includes; null for a count of zero and for other values. */
    @Nullable
    String lastLine(RuleValue value, Instant now) {
        return lastLines.containsKey(value) && compute(value, now) > 0 ? lastLines.get(value) : null;
    }

    void remember(ConditionSpec condition, boolean isTrue) {
        if (isTrue) {
            lastTrue.add(condition);
        } else {
            lastTrue.remove(condition);
        }
    }

    /** Whether the condition was true when its inputs were last available. */
    boolean wasTrue(ConditionSpec condition) {
        return lastTrue.contains(condition);
    }

    boolean isFirstScrape() {
        return firstScrape;
    }

    /** Whether every input of the value is available. */
    boolean has(RuleValue value) {
        if (value instanceof RuleValue.Current current) {
            return signals.has(current.signal());
        }
        if (value instanceof RuleValue.Count) {
            return logFollowedSince != null;
        }
        for (RuleValue operand : value.operands()) {
            if (!has(operand)) {
                return false;
            }
        }
        return true;
    }

    /** Whether every window of the value has been observed for its full length. */
    boolean isComplete(RuleValue value, Instant now) {
        if (value instanceof RuleValue.Rate rate) {
            return Objects.requireNonNull(rates.get(rate)).isFull();
        }
        if (value instanceof RuleValue.Count count) {
            return logFollowedSince != null && !now.isBefore(logFollowedSince.plus(count.window()));
        }
        for (RuleValue operand : value.operands()) {
            if (!isComplete(operand, now)) {
                return false;
            }
        }
        return true;
    }

    /** Computes a value whose inputs are available. Division by zero gives NaN, which is neither above nor below a threshold. */
    double compute(RuleValue value, Instant now) {
        if (value instanceof RuleValue.Current current) {
            return signals.get(current.signal());
        }
        if (value instanceof RuleValue.Ratio ratio) {
            double divisor = compute(ratio.divisor(), now);
            return divisor == 0 ? Double.NaN : compute(ratio.dividend(), now) / divisor;
        }
        if (value instanceof RuleValue.Difference difference) {
            return compute(difference.minuend(), now) - compute(difference.subtrahend(), now);
        }
        if (value instanceof RuleValue.Rate rate) {
            return Objects.requireNonNull(rates.get(rate)).perSecond();
        }
        if (value instanceof RuleValue.Count count) {
            return Objects.requireNonNull(counts.get(count)).count(now);
        }
        return Duration.between(Objects.requireNonNull(changedAt.get(value)), scrapedAt)
                        .toMillis()
                / 1000.0;
    }

    /** The next time at which a count decreases or its window becomes full. */
    Instant nextCountChange(Instant now) {
        Instant next = Instant.MAX;
        for (Map.Entry<RuleValue.Count, CountWindow> entry : counts.entrySet()) {
            next = Instants.earlier(next, entry.getValue().nextExpiry(now));
            if (logFollowedSince != null) {
                next = Instants.earlierAfter(
                        now, next, logFollowedSince.plus(entry.getKey().window()));
            }
        }
        return next;
    }
}
