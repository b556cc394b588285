package io.quorumwatch.lab.drill;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Undo;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * A part of a fault, which the operator can repair only if a step leads to it.
 *
 * @param places the members on which it can be found; empty for a dependency
 * @param aspects what shows it when inspected
 * @param command the key of a command that also repairs it; empty if there is none
 */
public record Defect(List<String> places, Set<Aspect> aspects, String command, Undo repair) {

    public static Defect on(Host member, Undo repair, Aspect... aspects) {
        return on(List.of(member), repair, aspects);
    }

    public static Defect on(List<Host> members, Undo repair, Aspect... aspects) {
        return new Defect(members.stream().map(Host::name).toList(), Set.of(aspects), "", repair);
    }

    public static Defect inDependency(Aspect dependency, Undo repair) {
        return new Defect(List.of(), Set.of(dependency), "", repair);
    }

    public Defect orCommand(String key) {
        return new Defect(places, aspects, key, repair);
    }

    boolean isFoundBy(Action action) {
        boolean rightPlace = places.isEmpty() || !Collections.disjoint(places, action.members());
        return rightPlace && (command.equals(action.command()) || !Collections.disjoint(aspects, action.aspects()));
    }
}
