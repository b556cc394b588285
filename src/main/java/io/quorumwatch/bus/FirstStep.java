package io.quorumwatch.bus;

/**
 * The first safe action of a cause's procedure, which is all of it that a message shows.
 *
 * @param restarts whether the text orders a restart
 * @param restores whether it starts the members that the service lacks
 */
public record FirstStep(String text, boolean restarts, boolean restores) {

    /** An action that neither restarts nor starts a member. */
    public static FirstStep of(String text) {
        return new FirstStep(text, false, false);
    }
}
