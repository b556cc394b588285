package io.quorumwatch.desk.diagnosis;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.desk.evidence.MemberCase;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A reference to a remedy of the runbook. It is rendered on every review, so its preconditions are always checked against current evidence.
 *
 * @param remedy the key of the remedy; {@code KEY.VARIANT} falls back to {@code KEY}
 * @param member the member to act on; null for the leader, or else the first voter
 * @param details the values of the {@code detail.NAME} placeholders
 */
public record Step(String remedy, @Nullable String member, Map<String, Object> details) {

    public Step {
        details = Map.copyOf(details);
    }

    public static Step of(String remedy) {
        return new Step(remedy, null, Map.of());
    }

    public static Step of(String remedy, @Nullable MemberCase member) {
        return new Step(remedy, member == null ? null : member.name(), Map.of());
    }

    /** A step about the member that the verdict points to, with its evidence as details. */
    public static Step about(String remedy, Verdict verdict) {
        String member = Stream.of(verdict.subject(), verdict.text(Figures.LEADER), verdict.text(Figures.OPENED_BY))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        return new Step(remedy, member, verdict.evidence());
    }

    public Step with(String name, Object value) {
        Map<String, Object> more = new HashMap<>(details);
        more.put(name, value);
        return new Step(remedy, member, more);
    }
}
