package io.quorumwatch.maintenance;

import io.quorumwatch.config.DurationText;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;

/** The body of a request to reserve a restart. */
public record ReservationRequest(Duration length, String holder, boolean silence, boolean untilRelease) {

    private static final Duration MIN_LENGTH = Duration.ofSeconds(10);
    private static final Duration MAX_LENGTH = Duration.ofHours(24);

    /**
     * Reads the fields {@code for}, {@code holder}, {@code silence} and {@code until_release}.
     *
     * @throws MaintenanceException if the request is invalid
     */
    public static ReservationRequest parse(JsonObject json) {
        WindowRequest.requireKnown("field", json.fieldNames(), List.of("for", "holder", "silence", "until_release"));
        String text = String.valueOf(json.getValue("for"));
        Duration length = DurationText.parseTyped(text);
        if (length == null || length.compareTo(MIN_LENGTH) < 0 || length.compareTo(MAX_LENGTH) > 0) {
            throw WindowRequest.invalidField(
                    "for", "a duration from 10s to 24h, such as 5m, but found \"" + text + "\"");
        }
        String holder = new WindowRequest(json).text("holder");
        if (holder == null) {
            throw WindowRequest.invalidField("holder", "a name that identifies the caller");
        }
        return new ReservationRequest(length, holder, flag(json, "silence"), flag(json, "until_release"));
    }

    private static boolean flag(JsonObject json, String field) {
        if (!(json.getValue(field, false) instanceof Boolean value)) {
            throw WindowRequest.invalidField(field, "true or false");
        }
        return value;
    }
}
