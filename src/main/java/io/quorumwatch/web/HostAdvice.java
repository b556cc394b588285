package io.quorumwatch.web;

import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.restart.AdviceLine;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Whether a host may restart: only if each of its members may, and each cluster that cannot be ruled out could spare any member. Pure.
 *
 * @param members the advice for each member that {@link HostScope#toCheck} names, in the form of the member's route
 */
record HostAdvice(HostScope scope, List<JsonObject> members) {

    private static final String WAYS_OUT =
            "To rule a cluster out, declare `host` for each of its members and ask by a declared name,"
                    + " or name this host's clusters with --clusters (in the API, ?clusters=).";

    HostAdvice {
        members = members.stream()
                .sorted(Comparator.comparing((JsonObject each) -> each.getString("cluster"))
                        .thenComparing(each -> each.getString("member")))
                .toList();
    }

    /** The refusal of a host with two members of one cluster, which no wait can end; empty for any other host. */
    static Optional<JsonObject> ofSeveralMembers(HostScope scope, Instant now) {
        return scope.placed().entrySet().stream()
                .filter(cluster -> cluster.getValue().size() > 1)
                .findFirst()
                .map(cluster -> json(scope, false, List.of(), List.of(), now)
                        .put("reason", "several-members")
                        .put(
                                "message",
                                scope.query().name() + " is NOT safe to restart. It runs "
                                        + Prose.list(cluster.getValue()) + " of "
                                        + cluster.getKey()
                                        + ", and the agent approves one member of a cluster at a time. Move one of them,"
                                        + " or go on without approval."));
    }

    /** Adds the warning of each cluster that has one to the approval of its member, unless that is down. */
    HostAdvice warnedOf(Function<String, @Nullable String> warnings) {
        return changed(member -> {
            String warning = warnings.apply(member.getString("cluster"));
            JsonArray earlier = member.getJsonArray("warnings");
            if (warning == null
                    || !member.getBoolean("safe")
                    || earlier.contains(warning)
                    || member.getString("reason").equals(Reason.ALREADY_DOWN.word())) {
                return member;
            }
            return copy(member)
                    .put("warnings", earlier.copy().add(warning))
                    .put("message", (member.getString("message") + " " + warning).strip());
        });
    }

    /** Refuses each member that one of the reservations of its cluster blocks. */
    HostAdvice refusedBy(List<Reservation> reservations, BiPredicate<Reservation, JsonObject> blocks) {
        Map<String, List<Reservation>> byCluster =
                reservations.stream().collect(Collectors.groupingBy(Reservation::cluster));
        return changed(member -> byCluster.getOrDefault(member.getString("cluster"), List.of()).stream()
                .filter(held -> blocks.test(held, member))
                .max(Comparator.comparing(Reservation::until))
                .map(held -> refusal(member, held))
                .orElse(member));
    }

    private static JsonObject refusal(JsonObject member, Reservation held) {
        JsonObject refused = copy(member)
                .put("safe", false)
                .put("reason", Reason.RESERVED.word())
                .put("blocking", JsonArray.of(held.member()))
                .put("message", held.describe())
                .put("warnings", JsonArray.of())
                .put("causes_outage", false)
                .put("reservation", held.fields());
        refused.remove("next_step");
        return refused;
    }

    private HostAdvice changed(UnaryOperator<JsonObject> change) {
        return new HostAdvice(scope, members.stream().map(change).toList());
    }

    private static JsonObject copy(JsonObject member) {
        return new JsonObject(new TreeMap<>(member.getMap()));
    }

    boolean isSafe() {
        return members.stream().noneMatch(this::refuses);
    }

    /** Nobody has decided to interrupt a cluster that may not even run here. */
    private boolean refuses(JsonObject member) {
        return !member.getBoolean("safe") || (isUnplaced(member) && member.getBoolean("causes_outage"));
    }

    private boolean isUnplaced(JsonObject member) {
        return scope.unplaced().containsKey(member.getString("cluster"));
    }

    /** A refusal shows only what refuses. The host's own reservation is that of {@link HostJson#reservation}, or null. */
    JsonObject toJson(@Nullable JsonObject reservation, Instant now) {
        boolean safe = isSafe();
        List<JsonObject> placed = new ArrayList<>();
        Map<String, JsonObject> unplaced = new TreeMap<>();
        for (JsonObject member : members) {
            if (safe || refuses(member)) {
                if (isUnplaced(member)) {
                    unplaced.putIfAbsent(member.getString("cluster"), member);
                } else {
                    placed.add(member);
                }
            }
        }
        List<String> lines = new ArrayList<>();
        lines.add(scope.query().name() + (safe ? " is safe" : " is NOT safe") + " to restart.");
        placed.forEach(member -> lines.add(member.getString("cluster") + ": " + line(member)));
        lines.addAll(unplacedLines(unplaced, safe));
        JsonObject json = json(
                scope,
                safe,
                placed,
                unplaced.values().stream()
                        .map(member -> unplacedJson(member, safe))
                        .toList(),
                now);
        if (reservation != null) {
            json.put("reservation", reservation);
            if (reservation.getString("state").equals(HostJson.HELD)) {
                lines.add("Reserved by " + reservation.getString("holder") + " until " + reservation.getString("until")
                        + ", or until it is released.");
            }
        }
        return json.put("message", String.join("\n", lines));
    }

    private static List<String> unplacedLines(Map<String, JsonObject> unplaced, boolean safe) {
        if (unplaced.isEmpty()) {
            return List.of();
        }
        if (safe) {
            return List.of(
                    Prose.list(List.copyOf(unplaced.keySet())) + ": may have a member on this host, and can spare it.");
        }
        List<String> lines = new ArrayList<>();
        unplaced.forEach(
                (cluster, member) -> lines.add(cluster + ": may have a member on this host, and cannot spare it. "
                        + (member.getBoolean("safe") ? member.getString("message") : line(member))));
        lines.add(WAYS_OUT);
        return lines;
    }

    private static JsonObject unplacedJson(JsonObject member, boolean safe) {
        JsonObject json = JsonObject.of("cluster", member.getString("cluster"), "safe", safe);
        if (!safe) {
            List.of("member", "reason", "message").forEach(field -> json.put(field, member.getString(field)));
        }
        return json;
    }

    private static String line(JsonObject member) {
        return AdviceLine.of(
                member.getString("member"),
                member.getBoolean("safe"),
                member.getString("reason"),
                member.getString("message"),
                member.getBoolean("leads"));
    }

    private static JsonObject json(
            HostScope scope, boolean safe, List<JsonObject> members, List<JsonObject> unplaced, Instant now) {
        return new JsonObject(new TreeMap<>())
                .put("host", scope.query().name())
                .put("safe", safe)
                .put("members", new JsonArray(members))
                .put("unplaced", new JsonArray(unplaced))
                .put("generated_at", JsonForm.time(now));
    }
}
