package io.quorumwatch.bus;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An exception and its causes as plain data. Recordings keep it, so that a later release can classify it again.
 *
 * @param connected whether the request is known to have had a connection
 * @param exceptions the outermost first
 */
public record ErrorTrace(boolean connected, List<Thrown> exceptions) {

    public ErrorTrace {
        exceptions = List.copyOf(exceptions);
    }

    /**
     * One exception.
     *
     * @param type the name of its class
     * @param message empty if it has none
     */
    public record Thrown(String type, String message) {

        /** Like {@code instanceof}. False if this release does not have the recorded class, which is never initialized. */
        public boolean is(Class<? extends Throwable> expected) {
            try {
                return expected.isAssignableFrom(Class.forName(type, false, Thrown.class.getClassLoader()));
            } catch (ClassNotFoundException | LinkageError unknown) {
                return false;
            }
        }

        public boolean says(String text) {
            return message.contains(text);
        }
    }

    /** The outermost message, or null if there is none. */
    public @Nullable String message() {
        return exceptions.stream()
                .map(Thrown::message)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse(null);
    }
}
