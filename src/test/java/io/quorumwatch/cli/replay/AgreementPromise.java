package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Situation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The title, the facts, the step and the proven causes of an incident say the same about whether a member runs. */
public final class AgreementPromise {

    private static final Set<String> STOPPED = Set.of("member-stopped");

    /** The causes whose proof includes that the member's process runs. */
    private static final Set<String> RUNNING =
            Set.of("monitoring-port-closed", "wrong-address", "leader-stuck", "member-frozen", "disk-stalled");

    private final Set<String> violations = new LinkedHashSet<>();

    public void add(Incident incident) {
        if (incident.resolved()) {
            return;
        }
        Set<String> both = new TreeSet<>(running(incident).toList());
        both.retainAll(stopped(incident).toList());
        if (!both.isEmpty()) {
            violations.add(both + " both run and do not run at " + incident.at() + ": " + incident.summary());
        }
    }

    public List<String> violations() {
        return List.copyOf(violations);
    }

    private static Stream<String> running(Incident incident) {
        return Stream.concat(
                incident.facts().stream()
                        .filter(fact -> fact.kind() == IncidentFact.Kind.RUNNING)
                        .flatMap(fact -> fact.members().stream()),
                titled(incident, RUNNING));
    }

    private static Stream<String> stopped(Incident incident) {
        FirstStep step =
                Situation.leading(Situation.of(incident), incident.conditions()).firstStep();
        // A step may also say to bring back a member that is frozen.
        List<String> frozen = titled(incident, Set.of("member-frozen")).toList();
        Stream<String> started = Stream.ofNullable(step)
                .flatMap(first -> first.actions().stream())
                .filter(action -> action.kind() == Action.Kind.START)
                .flatMap(action -> action.members().stream())
                .filter(member -> !frozen.contains(member));
        Stream<String> proven = incident.causes().stream()
                .filter(each -> each.proven() && !each.recovered() && STOPPED.contains(each.cause()))
                .flatMap(each -> each.subjects().stream());
        return Stream.of(titled(incident, STOPPED), started, proven).flatMap(members -> members);
    }

    private static Stream<String> titled(Incident incident, Set<String> causes) {
        return incident.situations().stream()
                .filter(each -> each.proven() && causes.contains(each.cause()))
                .flatMap(each -> each.subjects().stream());
    }
}
