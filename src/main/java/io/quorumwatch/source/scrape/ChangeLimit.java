package io.quorumwatch.source.scrape;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.json.JsonResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Permits one attempt of a background request for each change of a value that the member's scrapes show. */
final class ChangeLimit {

    /** What a rise announces may take the member a few changes to publish. */
    private static final int ATTEMPTS_AFTER_RISE = 4;

    private final JsonRequest.OncePerChange rule;

    /** Null before the first successful scrape. */
    private @Nullable JsonNode value;

    private boolean changed;
    private long changedNanos;

    /** The latest value of the field that must rise; {@code NaN} before the first. */
    private double level = Double.NaN;

    private int attemptsLeft;

    ChangeLimit(JsonRequest.OncePerChange rule) {
        this.rule = rule;
    }

    /** Takes the responses of a successful scrape. The first value is no change, because it may be old. */
    void observe(Map<String, JsonResponse> responses, long nanos) {
        JsonNode response =
                Objects.requireNonNull(responses.get(rule.request())).json();
        if (rule.afterRise() != null && response.at(rule.afterRise()).isNumber()) {
            double reported = response.at(rule.afterRise()).doubleValue();
            attemptsLeft = reported > level ? ATTEMPTS_AFTER_RISE : attemptsLeft;
            level = reported;
        }

        JsonNode current = response.at(rule.field());
        // Without the field, the last result would otherwise be kept forever.
        if (current.isMissingNode() || (value != null && !value.equals(current))) {
            changed = true;
            changedNanos = nanos;
        }
        value = current;
    }

    /** Whether it has only a few attempts after each rise of a field. A start, a missing response or a refresh must not use them up. */
    boolean followsRise() {
        return rule.afterRise() != null;
    }

    /** Whether the value has changed since the last attempt. */
    boolean hasChanged() {
        return changed;
    }

    /**
     * An old change does not show that the member can still respond. Agents that started together would all use theirs at the same moment,
     * long after the member has begun to block.
     */
    boolean hasChangedRecently(long nanos) {
        return changed
                && (!followsRise() || attemptsLeft > 0)
                && Duration.ofNanos(nanos - changedNanos).compareTo(rule.within()) <= 0;
    }

    void onAttempt() {
        changed = false;
        attemptsLeft = Math.max(0, attemptsLeft - 1);
    }
}
