package io.quorumwatch.maintenance;

import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.restart.Reservation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Derives a maintenance window from each reservation that asks for silence. Pure. */
final class PlannedRestarts {

    /** Conditions outlast the member's return by their recovery period, so the window does too, while the member serves. */
    static final Duration SETTLING = Duration.ofMinutes(2);

    /** Another agent may end the reservation before this one has seen the member return. */
    static final Duration LAG = Duration.ofSeconds(10);

    private final Map<Window, Instant> endedAt = new HashMap<>();
    private List<Window> held = List.of();
    private final PodReplacements replacements;

    PlannedRestarts(PodReplacements replacements) {
        this.replacements = replacements;
    }

    List<Window> update(
            WindowSet set, Function<Window, Reservation> read, Predicate<Reservation> fulfilled, Instant now) {
        held.stream().filter(each -> set.tombstones().containsKey(each.id())).forEach(each -> endedAt.put(each, now));
        held = set.windows().values().stream()
                .filter(each -> each.scope().restart()
                        && !WindowSet.isOld(read.apply(each).until(), now)
                        && replacements.isAsPlanned(read.apply(each), now))
                .toList();
        List<Window> windows = new ArrayList<>();
        for (Window each : held) {
            Reservation reservation = read.apply(each);
            windows.add(window(each, reservation, reservation.until(), "planned restart"));
        }
        Map.copyOf(endedAt).forEach((each, at) -> {
            Reservation ended = read.apply(each);
            Instant until = at.plus(fulfilled.test(ended) ? SETTLING : LAG);
            if (now.isBefore(until) && replacements.isAsPlanned(ended, now)) {
                windows.add(window(each, ended, until, "after a planned restart"));
            } else {
                endedAt.remove(each);
            }
        });
        // Each retry of an approval stores the same reservation again.
        Map<Maintenance, Window> distinct = new LinkedHashMap<>();
        windows.forEach(each -> distinct.putIfAbsent(each.scope(), each));
        return List.copyOf(distinct.values());
    }

    private static Window window(Window stored, Reservation of, Instant until, String reason) {
        Maintenance scope =
                new Maintenance(Set.of(of.cluster()), Set.of(of.member()), of.from(), until, false, reason, true);
        return new Window("restart-" + stored.id(), scope, of.holder());
    }
}
