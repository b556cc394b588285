package io.quorumwatch.lab.score;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a live or replayed agent reported about one cluster. Each list is in order of time, in epoch milliseconds.
 *
 * @param health changes of {@code /health/{cluster}}
 * @param members changes of {@code /health/{cluster}/members/{member}}, by member
 * @param advice responses to {@code safe-to-restart}
 * @param notifications webhook requests; in a replay, the messages that Slack would get
 * @param lagging samples, one per second, in which the agent reported its own lag
 * @param messages the incident of each message in its JSON form: what the webhook got, or in a replay every change of its text
 * @param chat the messages that Slack got
 */
public record Observed(
        List<Status> health,
        Map<String, List<Status>> members,
        List<IncidentChange> incidents,
        List<Advice> advice,
        int notifications,
        int lagging,
        List<Map<String, Object>> messages,
        List<Chat> chat) {

    public static final String FILE = "observed.json";

    public Observed {
        messages = Objects.requireNonNullElse(messages, List.of());
        chat = Objects.requireNonNullElse(chat, List.of());
    }

    List<Incident> sent() {
        return messages.stream()
                .map(json -> JsonForm.read(Incident.class, json))
                .toList();
    }

    Optional<IncidentChange> openAt(long at) {
        return incidents.stream()
                .filter(change -> change.at() <= at)
                .reduce((earlier, later) -> later)
                .filter(change -> !change.resolved());
    }

    public record Status(long at, int code, String reason) {

        /** Appends the status if it differs from the last one. */
        public void appendTo(List<Status> changes) {
            Status last = changes.isEmpty() ? null : changes.get(changes.size() - 1);
            if (last == null || last.code != code || !last.reason.equals(reason)) {
                changes.add(this);
            }
        }
    }

    /** The text has the header and each section on a line of its own. */
    public record Chat(long at, String text) {}

    public record Advice(long at, String member, boolean safe, String reason) {}

    /** An incident with its first cause. The impact is null or empty if there was none. */
    public record IncidentChange(
            long at,
            String id,
            boolean resolved,
            String cause,
            List<String> subjects,
            List<String> conditions,
            boolean pages,
            @Nullable String impact,
            @Nullable String likelihood) {

        IncidentChange(
                long at,
                String id,
                boolean resolved,
                String cause,
                List<String> subjects,
                List<String> conditions,
                boolean pages,
                @Nullable String impact) {
            this(at, id, resolved, cause, subjects, conditions, pages, impact, null);
        }

        boolean isVeryLikely() {
            return "very-likely".equals(likelihood);
        }

        /** Reads an incident in the JSON form of the API. */
        public static IncidentChange of(long at, JsonNode incident) {
            return new IncidentChange(
                    at,
                    incident.path("id").asText(),
                    incident.hasNonNull("resolved_at"),
                    incident.at("/causes/0/cause").asText(),
                    texts(incident.at("/causes/0/subjects")),
                    texts(incident.path("conditions")),
                    List.of("page", "critical")
                            .contains(incident.path("severity").asText()),
                    incident.at("/impact/service").asText().replace('_', '-'),
                    incident.at("/causes/0/likelihood").asText().replace('_', '-'));
        }

        /** Appends the change if it differs from the last one of the same incident. */
        public void appendTo(List<IncidentChange> changes) {
            boolean repeats = changes.stream()
                    .filter(change -> change.id.equals(id))
                    .reduce((earlier, later) -> later)
                    .filter(last -> last.equals(new IncidentChange(
                            last.at, id, resolved, cause, subjects, conditions, pages, impact, likelihood)))
                    .isPresent();
            if (!repeats) {
                changes.add(this);
            }
        }

        String diagnosis() {
            return subjects.isEmpty() ? cause : cause + " of " + String.join(", ", subjects);
        }

        private static List<String> texts(JsonNode array) {
            List<String> texts = new ArrayList<>();
            array.forEach(text -> texts.add(text.asText()));
            return texts;
        }
    }
}
