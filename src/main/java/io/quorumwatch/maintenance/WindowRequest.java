package io.quorumwatch.maintenance;

import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.config.text.TimeText;
import io.quorumwatch.internal.Unicode;
import io.quorumwatch.maintenance.MaintenanceException.Kind;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates a request to add a window. It is strict, because an ignored typo would silence too much or nothing at all. */
final class WindowRequest {

    private static final Duration MIN_LENGTH = Duration.ofSeconds(1);
    private static final Duration MAX_LENGTH = Duration.ofDays(30);
    private static final Duration MAX_LEAD_TIME = Duration.ofDays(90);
    private static final int MAX_TEXT_LENGTH = 200;
    private static final int MAX_SUGGESTIONS = 20;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}" + Unicode.HIDDEN + "]");
    private static final List<String> FIELDS =
            List.of("clusters", "all_clusters", "members", "from", "for", "until", "outage", "reason", "author");

    private final JsonObject json;

    WindowRequest(JsonObject json) {
        this.json = json;
    }

    /**
     * Creates the window.
     *
     * @param known the member names of each cluster; if a set is empty, the names are unknown and any is accepted
     * @throws MaintenanceException if the request is invalid
     */
    Window toWindow(Map<String, Set<String>> known, Instant now) {
        requireKnown("field", json.fieldNames(), FIELDS);
        Set<String> clusters = names("clusters");
        if (clusters.isEmpty() != flag("all_clusters")) {
            throw invalid(
                    "exactly one of \"clusters\" and \"all_clusters\" is required",
                    "name the clusters, or set \"all_clusters\" to true");
        }
        requireKnown("cluster", clusters, known.keySet());
        Set<String> members = names("members");
        List<Set<String>> candidates = known.entrySet().stream()
                .filter(cluster -> clusters.isEmpty() || clusters.contains(cluster.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        if (candidates.stream().noneMatch(Set::isEmpty)) {
            requireKnown(
                    "member", members, candidates.stream().flatMap(Set::stream).collect(Collectors.toSet()));
        }
        Instant from = Objects.requireNonNullElse(time("from"), now.truncatedTo(ChronoUnit.SECONDS));
        Instant until = end(from, now);
        if (!until.isAfter(from) || !until.isAfter(now)) {
            throw invalid("the window would end at " + until, "choose an end in the future and after the start");
        }
        if (until.isAfter(from.plus(MAX_LENGTH))) {
            throw invalid("the window is too long", "the limit is " + DurationText.format(MAX_LENGTH));
        }
        if (from.isAfter(now.plus(MAX_LEAD_TIME))) {
            throw invalid("the window starts too far ahead", "the limit is " + DurationText.format(MAX_LEAD_TIME));
        }
        return Window.create(
                new Maintenance(clusters, members, from, until, flag("outage"), text("reason")), text("author"));
    }

    private Instant end(Instant from, Instant now) {
        Instant until = time("until");
        Object length = json.getValue("for");
        if ((until == null) == (length == null)) {
            throw invalid("exactly one of \"for\" and \"until\" is required", "set \"for\" to a duration such as 2h");
        }
        if (until != null) {
            return until;
        }
        // A window that starts now and is shorter than a second would be over before the response arrives.
        return from.plus(RequestedDuration.parse(length, from.isAfter(now) ? Duration.ZERO : MIN_LENGTH));
    }

    private @Nullable Instant time(String field) {
        Object value = json.getValue(field);
        Instant time = value == null ? null : TimeText.parse(value.toString());
        if (value != null && time == null) {
            throw invalidField(field, TimeText.ALLOWED);
        }
        return time;
    }

    @Nullable
    String text(String field) {
        Object value = json.getValue(field);
        if (value == null) {
            return null;
        }
        if (value instanceof String text
                && text.length() <= MAX_TEXT_LENGTH
                && !CONTROL.matcher(text).find()) {
            return text.isBlank() ? null : text.strip();
        }
        throw invalidField(field, "one line of at most " + MAX_TEXT_LENGTH + " printable characters");
    }

    private boolean flag(String field) {
        if (Objects.requireNonNullElse(json.getValue(field), false) instanceof Boolean flag) {
            return flag;
        }
        throw invalidField(field, "true or false");
    }

    private Set<String> names(String field) {
        Object value = Objects.requireNonNullElse(json.getValue(field), JsonArray.of());
        Set<String> names = new LinkedHashSet<>();
        for (Object item : value instanceof JsonArray list ? list : JsonArray.of(value)) {
            if (!(item instanceof String name)) {
                throw invalidField(field, "a list of names");
            }
            names.add(name);
        }
        return names;
    }

    static void requireKnown(String kind, Set<String> names, Collection<String> known) {
        for (String name : names) {
            if (!known.contains(name)) {
                throw invalid(
                        "unknown " + kind + " \"" + name + "\"",
                        known.stream()
                                .sorted()
                                .limit(MAX_SUGGESTIONS)
                                .collect(Collectors.joining(
                                        ", ", "expected one of: ", known.size() > MAX_SUGGESTIONS ? ", ..." : "")));
            }
        }
    }

    static MaintenanceException invalidField(String field, String expected) {
        return invalid("invalid value of \"" + field + "\"", "expected " + expected);
    }

    private static MaintenanceException invalid(String message, String remedy) {
        return new MaintenanceException(Kind.INVALID, message, remedy);
    }
}
