package io.quorumwatch.incident.activity;

import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * When an incident's page was silenced or folded. A resolved incident no longer shows that, so its events do. Pure.
 *
 * @param events those of the incident, oldest first
 */
public record Inhibitions(Incident incident, List<IncidentEvent> events) {

    private static final Set<String> KINDS =
            Set.of(IncidentEvent.SILENCED, IncidentEvent.FOLDED, IncidentEvent.INHIBITION_ENDED);

    /** Whether planned work covers all that would page. For a resolved incident, whether it did to the end, and no page was sent. */
    public boolean isSilenced() {
        if (!incident.resolved()) {
            return pages().findAny().isPresent()
                    && pages().allMatch(each -> each.heldBackBy() == HeldBackBy.PLANNED_WORK);
        }
        return latest(IncidentEvent.SILENCED).isPresent()
                && events.stream()
                        .noneMatch(each -> each.kind().equals(IncidentEvent.NOTIFIED)
                                && each.message() != null
                                && each.message().pages());
    }

    /** What the page was folded into, unless it has paged since. */
    public @Nullable String foldedInto() {
        return latest(IncidentEvent.FOLDED).map(IncidentEvent::subject).orElse(null);
    }

    /** The event for a silence that has begun or ended in this state of the incident. */
    Optional<IncidentEvent> changeOfSilence() {
        boolean recorded = latest(IncidentEvent.SILENCED).isPresent();
        if (incident.resolved() || recorded == isSilenced()) {
            return Optional.empty();
        }
        return recorded ? end() : Optional.of(event(IncidentEvent.SILENCED, ""));
    }

    /** The event for a fold that has begun, or with null, ended. */
    Optional<IncidentEvent> changeOfFold(@Nullable String cause) {
        String recorded = foldedInto();
        if (cause == null) {
            return recorded == null ? Optional.empty() : end();
        }
        return cause.equals(recorded) ? Optional.empty() : Optional.of(event(IncidentEvent.FOLDED, cause));
    }

    /** An inhibition that ends with its fault has let no page through. */
    private Optional<IncidentEvent> end() {
        return pages().anyMatch(each -> each.heldBackBy() == null && !each.recovering())
                ? Optional.of(event(IncidentEvent.INHIBITION_ENDED, ""))
                : Optional.empty();
    }

    private Stream<IncidentCondition> pages() {
        return incident.conditions().stream()
                .filter(each -> each.firing() && each.severity().pages());
    }

    private Optional<IncidentEvent> latest() {
        return events.stream().filter(each -> KINDS.contains(each.kind())).reduce((earlier, later) -> later);
    }

    private Optional<IncidentEvent> latest(String kind) {
        return latest().filter(each -> each.kind().equals(kind));
    }

    /** It is dated by the incident, so that every agent of a fleet records the same event. */
    private IncidentEvent event(String kind, String subject) {
        Instant at = latest().map(earlier -> earlier.at().plusMillis(1))
                .filter(incident.at()::isBefore)
                .orElse(incident.at());
        return new IncidentEvent(incident.id(), at, kind, subject, "");
    }
}
