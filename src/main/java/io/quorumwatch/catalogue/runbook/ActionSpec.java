package io.quorumwatch.catalogue.runbook;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.bus.Word;
import io.quorumwatch.catalogue.ProfileNode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An action as a runbook declares it, before its members are known.
 *
 * @param groups whom it concerns
 * @param details the entries of the evidence that name further members
 */
public record ActionSpec(Action action, List<Group> groups, List<String> details) {

    /** Members, by their part in the incident. */
    public enum Group implements Word {
        /** The step's own member. */
        MEMBER,
        LEADER,
        VOTERS,
        /** One voter of the operator's choice. */
        ANY,
        ALL,
        /** The voters that do not respond. */
        ABSENT,
        /** As many of the stopped members as service needs. */
        NEEDED,
        NONE
    }

    private static final String OF = "of";
    private static final String LOSES_WRITES = "loses-writes";
    private static final String DETAIL = "detail.";
    private static final List<Action.Kind> KINDS = List.copyOf(EnumSet.complementOf(EnumSet.of(Action.Kind.OTHER)));
    private static final List<Aspect> ASPECTS = List.copyOf(EnumSet.complementOf(EnumSet.of(Aspect.OTHER)));

    /** Reads one action or a list of them; none if the node is absent. */
    static List<ActionSpec> parseAll(ProfileNode node) {
        return node.items().stream().map(ActionSpec::parse).toList();
    }

    private static ActionSpec parse(ProfileNode node) {
        Action.Kind kind = KINDS.stream()
                .filter(each -> node.isMap() && node.has(each.word()))
                .findFirst()
                .orElseThrow(() -> node.invalid(
                        "an action without a known verb",
                        "a mapping with one of "
                                + KINDS.stream().map(Word::word).collect(Collectors.joining(", "))));
        ProfileNode value = node.get(kind.word()).nonEmpty();
        boolean hasAspects = kind == Action.Kind.INSPECT || kind == Action.Kind.REPAIR;
        boolean hasObject = hasAspects || kind == Action.Kind.RUN;
        if (hasObject) {
            node.allowOnly(kind.word(), OF, LOSES_WRITES);
        } else {
            node.allowOnly(kind.word(), LOSES_WRITES);
        }
        Action action = new Action(
                kind,
                List.of(),
                0,
                hasAspects
                        ? value.items().stream()
                                .map(item -> item.oneOf(ASPECTS, Aspect.OTHER))
                                .toList()
                        : List.of(),
                kind == Action.Kind.RUN ? value.text() : null,
                node.has(LOSES_WRITES) && node.get(LOSES_WRITES).flag(),
                false);
        return withMembers(action, hasObject ? node.get(OF) : value);
    }

    private static ActionSpec withMembers(Action action, ProfileNode members) {
        List<Group> groups = new ArrayList<>();
        List<String> details = new ArrayList<>();
        for (ProfileNode item : members.items()) {
            if (item.text().startsWith(DETAIL)) {
                details.add(item.text().substring(DETAIL.length()));
            } else {
                groups.add(item.oneOf(List.of(Group.values()), Group.MEMBER));
            }
        }
        return new ActionSpec(
                action, members.isAbsent() ? List.of(Group.MEMBER) : List.copyOf(groups), List.copyOf(details));
    }

    boolean inspects() {
        return action.kind() == Action.Kind.INSPECT;
    }
}
