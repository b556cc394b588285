package io.quorumwatch.health;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.state.verdict.VerdictEntry;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What all the last words of one judge, and its silence, come to.
 *
 * @param status the status of its component
 * @param reason the loudest condition's key, or why it is not judged; null when all is well
 * @param details the evidence of the loudest condition, or the figures of a healthy component
 */
record Standing(HealthStatus status, @Nullable String reason, Map<String, Object> details) {

    /** The reason of a component that nobody has looked at since the agent began. */
    static final String NOT_LOOKED_YET = "not-looked-yet";

    /** Nothing to complain of. */
    static final Standing FINE = new Standing(HealthStatus.READY, null, Map.of());

    static final Standing UNHEARD = new Standing(HealthStatus.NOT_READY, NOT_LOOKED_YET, Map.of());

    /** All is well, and these are the figures. */
    static Standing fine(Map<String, Object> figures) {
        return new Standing(HealthStatus.READY, null, figures);
    }

    /** The standing that a condition gives which fires, or which fired when it was last seen. */
    static Standing hurtBy(VerdictEntry judged, HealthStatus status) {
        Verdict fired = Objects.requireNonNull(judged.fired());
        Map<String, Object> details = new HashMap<>(fired.evidence());
        details.put("severity", fired.severity().word());
        if (fired.subject() != null) {
            details.put("subject", fired.subject());
        }
        if (!judged.verdict().firing()) {
            details.put("not_seen_now", judged.verdict().reason());
        }

        return new Standing(status, fired.condition(), details);
    }

    /** The standing that a condition gives which has been true ever since the first look, however short a time that is. */
    static Standing unproven(Verdict verdict) {
        return new Standing(HealthStatus.NOT_READY, verdict.condition(), verdict.evidence());
    }

    /** The standing that a condition gives which cannot be judged. */
    static Standing blindTo(VerdictEntry judged) {
        Verdict verdict = judged.verdict();
        Map<String, Object> details = new HashMap<>();
        details.put("condition", verdict.condition());
        details.put("why", verdict.reason());
        if (verdict.subject() != null) {
            details.put("subject", verdict.subject());
        }
        return new Standing(HealthStatus.AFFECTED, verdict.reason(), details);
    }

    /** The standing that the silence of the judge itself gives. */
    static Standing silent(HealthStatus stage, Instant heard) {
        if (stage == HealthStatus.READY) {
            return FINE;
        }
        return new Standing(stage, Ageing.STALE, Map.of("why", "silent", "last_heard", heard.toString()));
    }

    /** The worse of the two; of two equally bad ones, this one. The severity of a firing condition stays visible either way. */
    Standing worse(Standing other) {
        if (other.status.compareTo(status) <= 0) {
            return this;
        }
        Map<String, Object> merged = new HashMap<>(other.details);
        Object severity = details.get("severity");
        if (severity != null) {
            merged.put("severity", severity);
        }
        return new Standing(other.status, other.reason, merged);
    }
}
