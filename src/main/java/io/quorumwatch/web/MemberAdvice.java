package io.quorumwatch.web;

import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.maintenance.Reservations;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.restart.RestartAdvice;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The steps from a snapshot to a member's advice. They start no scrape, and are the same with and without a refresh. Thread-safe. */
final class MemberAdvice {

    private final WebSources sources;
    private final Reservations reservations;
    private final HostDirectory hosts;

    MemberAdvice(WebSources sources) {
        this.sources = sources;
        reservations = sources.maintenance().reservations();
        hosts = new HostDirectory(sources);
    }

    /** The advice from results that started at {@code notBefore} or later, without regard to active reservations. */
    RestartAdvice byRules(ClusterSnapshot cluster, String member, Instant now, Instant notBefore) {
        RestartAdvice advice = RestartAdvice.of(
                cluster,
                member,
                now,
                notBefore,
                DcsHealth.in(sources.health().report()),
                sources.incidents().open(cluster.name()));
        return reservations.recentLoss(now).map(advice::afterLostReservations).orElse(advice);
    }

    RestartAdvice withDependents(RestartAdvice advice, String cluster, String member, Instant now) {
        return hosts.dependentLeaders(cluster, member, now)
                .map(advice::withWarning)
                .orElse(advice);
    }

    /** The reserved member itself keeps its advice, because its holder may be the caller. */
    RestartAdvice withReservation(RestartAdvice advice, String member, @Nullable Reservation held) {
        if (held != null && held.blocks(member, advice.reason().word())) {
            return advice.refusedBy(held);
        }
        return reservations.lacksMajority() ? advice.withUnknownReservations() : advice;
    }

    /** The advice for each member of this snapshot, for a reader who holds no reservation. */
    Map<String, Object> ofAll(ClusterSnapshot cluster, Instant now) {
        Reservation held = reservations.active(cluster.name(), now).orElse(null);
        List<Reservation> all = reservations.active(now).stream()
                .filter(each -> each.cluster().equals(cluster.name()))
                .toList();
        Map<String, Object> json = new TreeMap<>();
        for (String member : cluster.members().keySet()) {
            RestartAdvice byRules = byRules(cluster, member, now, Instant.MIN);
            RestartAdvice advice = withReservation(withDependents(byRules, cluster.name(), member, now), member, held);
            RestartAdvice shown = all.stream()
                    .filter(each -> advice.safe() && each.member().equals(member))
                    .findFirst()
                    .map(advice::refusedBy)
                    .orElse(advice);
            json.put(member, ClusterJson.advice(cluster, member, shown, now));
        }
        return json;
    }
}
