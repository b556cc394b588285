package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Action;
import java.util.List;
import java.util.stream.Stream;

/**
 * A rendered remedy, or several in a row.
 *
 * @param mayRestart the members that it may restart without declaring so
 * @param suggestsRestart whether its text asks for such a restart. Otherwise they only get a caution
 */
record Instruction(
        String text, List<Action> actions, List<String> mayRestart, boolean suggestsRestart, boolean destructive) {

    static final Instruction NONE = of("");

    static Instruction of(String text) {
        return new Instruction(text, List.of(), List.of(), false, false);
    }

    /** Joins the parts, each text once. What follows a numbered list starts on a line of its own. */
    static Instruction join(List<Instruction> parts) {
        List<String> texts = parts.stream()
                .map(Instruction::text)
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
        return new Instruction(
                String.join(texts.stream().anyMatch(text -> text.contains("\n")) ? "\n" : " ", texts),
                parts.stream().flatMap(part -> part.actions.stream()).distinct().toList(),
                parts.stream()
                        .flatMap(part -> part.mayRestart.stream())
                        .distinct()
                        .toList(),
                parts.stream().anyMatch(Instruction::suggestsRestart),
                parts.stream().anyMatch(Instruction::destructive));
    }

    Instruction withText(String other) {
        return new Instruction(other, actions, mayRestart, suggestsRestart, destructive);
    }

    /** Whether it stops a member. That must not wait for restart advice, so it is no restart. */
    boolean fences() {
        return actions.stream().anyMatch(action -> action.kind() == Action.Kind.STOP);
    }

    /** The members whose restart it declares, sorted. */
    List<String> restarts() {
        return actions.stream()
                .filter(Action::restarts)
                .flatMap(action -> action.members().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Its declared and possible restarts, each as the members to choose from. */
    List<List<String>> restartChoices() {
        return Stream.concat(
                        actions.stream().filter(Action::restarts).map(Action::members),
                        mayRestart.stream().map(List::of))
                .filter(choices -> !choices.isEmpty())
                .toList();
    }
}
