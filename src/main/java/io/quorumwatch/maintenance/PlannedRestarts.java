package io.quorumwatch.maintenance;

import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.member.Serving;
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
import org.jspecify.annotations.Nullable;

/** Derives a maintenance window from each reservation that asks for silence. Pure. */
final class PlannedRestarts {

    /** Conditions outlast the member's return by their recovery period, so the window does too, while the member serves. */
    static final Duration SETTLING = Duration.ofMinutes(2);

    /** Another agent may end the reservation before this one has seen the member return. */
    static final Duration LAG = Duration.ofSeconds(10);

    /** Some reservations outlast the member's return, so a forgotten release would otherwise hide a dead member for up to a day. */
    static final Duration MAX_ABSENCE = Duration.ofMinutes(15);

    private final Map<Window, Instant> endedAt = new HashMap<>();
    private List<Window> held = List.of();
    private final PodReplacements replacements;

    private final Function<String, @Nullable ClusterState> states;

    PlannedRestarts(PodReplacements replacements, Function<String, @Nullable ClusterState> states) {
        this.states = states;
        this.replacements = replacements;
    }

    List<Window> update(
            WindowSet set,
            Predicate<Window> own,
            Function<Window, Reservation> read,
            Predicate<Reservation> returned,
            Instant now) {
        held.stream().filter(each -> set.tombstones().containsKey(each.id())).forEach(each -> endedAt.put(each, now));
        held = set.windows().values().stream()
                .filter(own)
                .filter(each -> each.scope().restart()
                        && !WindowSet.isOld(read.apply(each).until(), now)
                        && replacements.isAsPlanned(read.apply(each), now))
                .toList();
        List<Window> windows = new ArrayList<>();
        for (Window each : held) {
            Reservation reservation = read.apply(each);
            windows.add(window(each, reservation, limit(reservation, reservation.until(), now), "planned restart"));
        }
        Map.copyOf(endedAt).forEach((each, at) -> {
            Reservation ended = read.apply(each);
            Instant until = limit(ended, at.plus(returned.test(ended) ? SETTLING : LAG), now);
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

    /** If a reservation outlasts restarts, ends the silence once the member's present absence has lasted too long. */
    private Instant limit(Reservation reservation, Instant until, Instant now) {
        ClusterState state = reservation.host() != null || reservation.lastsUntilRelease()
                ? states.apply(reservation.cluster())
                : null;
        if (state == null || state.member(reservation.member()) == null) {
            return until;
        }
        Serving serving = state.serving(reservation.member(), now);
        return serving.serves() || serving.since() == null
                ? until
                : Instants.earlier(
                        until,
                        Instants.later(serving.since(), reservation.from()).plus(MAX_ABSENCE));
    }

    private static Window window(Window stored, Reservation of, Instant until, String reason) {
        Maintenance scope =
                new Maintenance(Set.of(of.cluster()), Set.of(of.member()), of.from(), until, false, reason, true);
        return new Window("restart-" + stored.id(), scope, of.holder());
    }
}
