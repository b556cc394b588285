package io.quorumwatch.bus;

import java.util.List;

/**
 * The first safe action of a cause's procedure, which is all of it that a message shows.
 *
 * @param restarts whether the text orders a restart
 * @param restores whether it supplies what the service lacks
 * @param actions what the text asks for, in order; never a refused restart. Empty if the runbook does not declare it
 * @param then what the rest of the procedure asks for
 */
public record FirstStep(String text, boolean restarts, boolean restores, List<Action> actions, List<Action> then) {

    public FirstStep {
        actions = List.copyOf(actions);
        then = List.copyOf(then);
    }

    /** A step that neither restarts nor starts a member. */
    public static FirstStep of(String text) {
        return new FirstStep(text, false, false, List.of(), List.of());
    }

    /** Whether restart advice refuses a restart that the procedure has. */
    public boolean refused() {
        return then.stream().anyMatch(Action::refused);
    }
}
