package io.quorumwatch.maintenance;

import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.restart.HostClaim;
import io.quorumwatch.restart.Reservation;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A maintenance window with its identity, or the stored form of a {@link Reservation}. A window is never edited, only ended.
 *
 * @param processStart see {@link Reservation#processStart}
 * @param addresses fingerprints that tell its clusters from others of the same name, and identify a reservation's under another name
 * @param approval see {@link Reservation#approval}
 */
public record Window(
        String id,
        Maintenance scope,
        @Nullable String author,
        @Nullable Double processStart,
        Set<String> addresses,
        Reservation.@Nullable PodApproval approval) {

    /** How many {@link #addresses} of a cluster are stored. */
    static final int MAX_ADDRESSES = 8;

    private static final String CONFIGURED = "config-";

    Window(String id, Maintenance scope, @Nullable String author) {
        this(id, scope, author, null, Set.of(), null);
    }

    static Window create(Maintenance scope, @Nullable String author) {
        return new Window(randomId(), scope, author);
    }

    /** Returns the window with an id that follows from the text, so that every agent takes a repeated request for the same window. */
    Window identifiedBy(String text) {
        return new Window(shortId(UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))), scope, author);
    }

    static Window of(Reservation reservation, boolean silence, Set<String> addresses) {
        HostClaim host = reservation.host();
        Maintenance scope = new Maintenance(
                Set.of(reservation.cluster()),
                Set.of(reservation.member()),
                reservation.from(),
                reservation.until(),
                false,
                host == null ? null : StoredHostClaim.reason(host),
                silence);
        Double start = host == null ? reservation.processStart() : Double.valueOf(StoredHostClaim.processStart(host));
        return new Window(randomId(), scope, reservation.holder(), start, addresses, reservation.approval());
    }

    /** A record that this reservation ended unused after that long. Every agent derives the same one. */
    Window expiredAfter(Duration length) {
        Instant end = Objects.requireNonNullElse(scope.from(), Instant.MIN).plus(length);
        Maintenance shorter = new Maintenance(scope.clusters(), scope.members(), scope.from(), end, false, null);
        return new Window(id + "-unused", shorter, author, processStart, addresses, approval);
    }

    /** The inverse of {@link #of}, under the name that its cluster has among these, which are given with their addresses. */
    Reservation toReservation(Map<String, Set<String>> clusters, Duration shift) {
        String stored = String.join(",", scope.clusters());
        Predicate<String> same = name -> !Collections.disjoint(addresses, clusters.getOrDefault(name, Set.of()));
        HostClaim host = StoredHostClaim.read(scope.reason(), shift);
        return new Reservation(
                same.test(stored)
                        ? stored
                        : clusters.keySet().stream()
                                .filter(same)
                                .sorted()
                                .findFirst()
                                .orElse(stored),
                String.join(",", scope.members()),
                String.valueOf(author),
                scope.from() == null ? Instant.MIN : scope.from().plus(shift),
                scope.until().plus(shift),
                host == null ? processStart : null,
                approval,
                host);
    }

    /** Another reservation with the silence and the addresses of this one. */
    Window successor(Reservation next) {
        return of(next, scope.restart(), addresses);
    }

    private static String randomId() {
        return shortId(UUID.randomUUID());
    }

    private static String shortId(UUID id) {
        String text = id.toString();
        return text.substring(text.lastIndexOf('-') + 1);
    }

    static Window configured(int position, Maintenance scope) {
        return new Window(CONFIGURED + position, scope, null);
    }

    static Window fromJson(JsonObject json) {
        return new Window(
                Objects.requireNonNull(json.getString("id")),
                new Maintenance(
                        names(json.getJsonArray("clusters")),
                        names(json.getJsonArray("members")),
                        json.getInstant("from"),
                        Objects.requireNonNull(json.getInstant("until")),
                        json.getBoolean("outage"),
                        json.getString("reason"),
                        json.getBoolean("silence", false)),
                json.getString("author"),
                json.containsKey("process_start") ? Double.valueOf(json.getString("process_start")) : null,
                names(json.getJsonArray("addresses", JsonArray.of())),
                readApproval(json.getJsonObject("approval")));
    }

    private static Reservation.@Nullable PodApproval readApproval(@Nullable JsonObject json) {
        return json == null
                ? null
                : new Reservation.PodApproval(
                        Objects.requireNonNull(json.getString("pod_uid")),
                        json.getBoolean("eviction"),
                        json.getBoolean("permanent"),
                        json.getBoolean("cordoned", false));
    }

    private static Set<String> names(JsonArray names) {
        return names.stream().map(String.class::cast).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    boolean isConfigured() {
        return id.startsWith(CONFIGURED);
    }

    /** The stored form. */
    JsonObject toJson() {
        JsonObject json = new JsonObject()
                .put("id", id)
                .put("clusters", List.copyOf(scope.clusters()))
                .put("members", List.copyOf(scope.members()))
                .put("from", scope.from() == null ? null : scope.from().toString())
                .put("until", scope.until().toString())
                .put("outage", scope.outage())
                .put("reason", scope.reason())
                .put("author", author);
        if (!addresses.isEmpty()) {
            json.put("addresses", List.copyOf(addresses));
        }
        if (scope.restart()) {
            json.put("silence", true);
        }
        if (approval != null) {
            json.put(
                    "approval",
                    JsonObject.of(
                            "pod_uid",
                            approval.podUid(),
                            "eviction",
                            approval.eviction(),
                            "permanent",
                            approval.permanent()));
            if (approval.cordoned()) {
                json.getJsonObject("approval").put("cordoned", true);
            }
        }
        // As text, because the checksum needs a value that is encoded again exactly as it was read.
        return processStart == null ? json : json.put("process_start", processStart.toString());
    }

    /** The API form of a window that has not expired. */
    public JsonObject describe(Instant now) {
        JsonObject json = toJson();
        json.remove("silence");
        json.remove("addresses");
        return json.put("source", scope.restart() ? "reservation" : isConfigured() ? "config" : "api")
                .put("state", scope.hasBegun(now) ? "active" : "scheduled");
    }
}
