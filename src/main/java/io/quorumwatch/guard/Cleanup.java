package io.quorumwatch.guard;

import io.quorumwatch.client.KubernetesObjects;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.maintenance.Reservations;
import io.quorumwatch.restart.Reservation;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Ends the reservations of pods that were not removed after all, or that nothing can recreate. */
record Cleanup(KubernetesObjects api, KubernetesConfig config, Reservations reservations) {

    /** Never fails. The next run tries again. */
    Future<?> run(String cluster, PodView view, Instant now) {
        List<Reservation> recent = reservations.recent(cluster);
        List<Future<?>> changes = new ArrayList<>();
        if (!new Turns(recent, view, now).overdue().isEmpty()) {
            changes.add(listed().compose(pods -> Future.join(new Turns(recent, pods, now)
                    .overdue().stream()
                            .map(turn -> reservations.expire(turn, Turns.end(turn)))
                            .toList())));
        }
        recent.stream()
                .filter(each ->
                        now.isBefore(each.until()) && view.pod(each.member()).isEmpty())
                .forEach(each -> changes.add(
                        isGoneForGood(each, view).compose(gone -> gone ? complete(each) : Future.succeededFuture())));
        return Future.join(changes).otherwiseEmpty();
    }

    /** The StatefulSet may also have been deleted or scaled down since the approval. */
    private Future<Boolean> isGoneForGood(Reservation held, PodView view) {
        Reservation.PodApproval approval = held.approval();
        if (approval == null || approval.permanent()) {
            return Future.succeededFuture(approval != null);
        }
        String set = Workload.withoutOrdinal(held.member());
        return set != null && view.pods().stream().allMatch(pod -> Workload.creator(pod) != null)
                ? api.statefulSet(config.namespace(), set).map(found -> !Workload.recreates(found, held.member()))
                : Future.succeededFuture(false);
    }

    private Future<Void> complete(Reservation held) {
        return listed().compose(pods ->
                pods.pod(held.member()).isEmpty() ? reservations.complete(held).mapEmpty() : Future.succeededFuture());
    }

    /** A watch can stall unnoticed, so only a new list is proof. */
    private Future<PodView> listed() {
        return api.pods().map(list -> {
            PodView pods = new PodView(config.port(), deleted -> {});
            pods.replace(list.path("items"));
            return pods;
        });
    }
}
