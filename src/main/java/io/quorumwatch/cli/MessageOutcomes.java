package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.incident.activity.IncidentEvent;
import io.quorumwatch.internal.JsonStreams;
import io.quorumwatch.notify.DeliveryReason;
import io.quorumwatch.notify.NewsRow;
import io.quorumwatch.notify.Reason;
import java.util.List;
import java.util.stream.Stream;

/** Reads from an incident's events what became of its messages. The web UI has the same rules in {@code message-outcomes.js}. */
record MessageOutcomes(List<JsonNode> entries) {

    /** Returns the incident's sent, held and failed messages, oldest first. */
    static MessageOutcomes of(JsonNode incident) {
        return new MessageOutcomes(JsonStreams.values(incident.path("events"))
                .filter(event ->
                        IncidentEvent.MESSAGE_KINDS.contains(event.path("kind").asText()))
                .toList());
    }

    /** Whether the entry's status already says what its reason would. */
    static boolean hasObviousReason(JsonNode entry) {
        return hasReason(entry, NewsRow.PAGE) || hasReason(entry, DeliveryReason.RESOLVED);
    }

    /** Returns the entry's detail without its error or the end of its hold. */
    static String status(JsonNode entry) {
        return entry.path("status").asText();
    }

    /** Whether the entry holds an update that the resolution has made needless. */
    boolean isSupersededHold(JsonNode entry) {
        return isKind(entry, IncidentEvent.HELD)
                && hasReason(entry, NewsRow.IMPROVEMENT)
                && after(entry).anyMatch(each -> isSent(each) && hasReason(each, DeliveryReason.RESOLVED));
    }

    /** Whether the entry is a hold, and its receiver's last. */
    boolean isFinalHold(JsonNode entry) {
        return isKind(entry, IncidentEvent.HELD) && after(entry).findAny().isEmpty();
    }

    /** Returns the receivers that have a failed page which no sent page follows. */
    List<String> receiversWithFailedPage() {
        return entries.stream()
                .filter(entry -> isKind(entry, IncidentEvent.FAILED) && isPage(entry))
                .filter(failed -> after(failed).noneMatch(each -> isSent(each) && isPage(each)))
                .filter(failed -> !mayLackRecordOfRetry(failed))
                .map(MessageOutcomes::receiver)
                .distinct()
                .toList();
    }

    private boolean mayLackRecordOfRetry(JsonNode failed) {
        return ofSameReceiver(failed)
                .anyMatch(each -> isSent(each)
                        && each.path("recorded_once").asBoolean()
                        && status(each).equals(status(failed)));
    }

    private Stream<JsonNode> after(JsonNode entry) {
        return ofSameReceiver(entry).dropWhile(each -> !each.equals(entry)).skip(1);
    }

    private Stream<JsonNode> ofSameReceiver(JsonNode entry) {
        return entries.stream().filter(each -> receiver(each).equals(receiver(entry)));
    }

    private static String receiver(JsonNode entry) {
        return entry.path("subject").asText();
    }

    private static boolean isPage(JsonNode entry) {
        return entry.path("pages").asBoolean();
    }

    private static boolean isSent(JsonNode entry) {
        return isKind(entry, IncidentEvent.NOTIFIED);
    }

    private static boolean isKind(JsonNode entry, String kind) {
        return entry.path("kind").asText().equals(kind);
    }

    private static boolean hasReason(JsonNode entry, Reason reason) {
        return entry.path("reason").asText().equals(reason.key());
    }
}
