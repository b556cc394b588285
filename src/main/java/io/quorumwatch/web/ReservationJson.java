package io.quorumwatch.web;

import io.quorumwatch.restart.Reservation;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The active reservations as the API lists them, whether or not they silence. */
final class ReservationJson {

    private final Map<String, List<JsonObject>> byCluster;

    ReservationJson(List<Reservation> active) {
        byCluster = active.stream()
                .sorted(Comparator.comparing(Reservation::until).thenComparing(Reservation::member))
                .collect(Collectors.groupingBy(
                        Reservation::cluster,
                        TreeMap::new,
                        Collectors.mapping(ReservationJson::of, Collectors.toList())));
    }

    List<JsonObject> all() {
        return byCluster.values().stream().flatMap(List::stream).distinct().toList();
    }

    List<JsonObject> ofCluster(String cluster) {
        return byCluster.getOrDefault(cluster, List.of()).stream().distinct().toList();
    }

    private static JsonObject of(Reservation reservation) {
        return new JsonObject(new TreeMap<>(reservation.fields()))
                .put("cluster", reservation.cluster())
                .put("message", reservation.describe());
    }
}
