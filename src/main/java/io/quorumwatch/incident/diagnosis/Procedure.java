package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.FirstStep;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that a situation or a cause asks the operator to do, after restart advice.
 *
 * @param first the part that a message shows
 * @param restarts the members that it declares to restart, sorted
 */
public record Procedure(String text, @Nullable FirstStep first, boolean disruptive, List<String> restarts) {

    /** A text that asks for no action. */
    static Procedure of(String text) {
        return new Procedure(text, null, false, List.of());
    }
}
