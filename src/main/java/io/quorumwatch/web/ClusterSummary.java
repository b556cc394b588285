package io.quorumwatch.web;

import io.quorumwatch.blindspot.BlindSpot;
import io.quorumwatch.blindspot.BlindSpots;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.MemberSnapshot;
import io.quorumwatch.state.Providers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of a cluster's API data that a fleet replicates. It changes only when the cluster does. */
public final class ClusterSummary {

    static final String BLIND_SPOTS = "blind_spots";
    static final String SERVING = "serving";
    static final String WRONG_DATA = "wrong_data";

    private ClusterSummary() {}

    /**
     * Returns the cluster's counts, recent timeline and blind spots.
     *
     * @param boardSpots the cluster's blind spots on the incident board
     */
    public static JsonObject of(ClusterSnapshot cluster, List<BlindSpot> boardSpots) {
        Map<String, Signals> signals = new HashMap<>();
        cluster.members().forEach((name, member) -> signals.put(name, member.signals()));
        List<BlindSpot> missingInputs = BlindSpots.ofVerdicts(cluster.state().plan(), cluster.verdicts(), signals);
        Set<String> wrongData = WrongData.members(cluster, cluster.at());
        return counts(cluster)
                .mergeIn(
                        wrongData.isEmpty()
                                ? new JsonObject()
                                : JsonObject.of(WRONG_DATA, new JsonArray(List.copyOf(wrongData))))
                .put(ClusterLayout.FIELD, ClusterLayout.of(cluster).toJson())
                .mergeIn(SummaryTimeline.encode(cluster.state().timeline()))
                .put(
                        BLIND_SPOTS,
                        new JsonArray(Stream.concat(missingInputs.stream(), boardSpots.stream())
                                .map(ClusterSummary::json)
                                .toList()));
    }

    static JsonObject counts(ClusterSnapshot cluster) {
        List<Verdict> findings = cluster.findings();
        boolean seesGroup = cluster.state().picture(cluster.at()).ownMember() == null;
        long up = cluster.members().values().stream().filter(MemberSnapshot::up).count();
        return new JsonObject()
                .put("name", cluster.name())
                .put("profile", cluster.profile())
                .put("critical", cluster.critical())
                .put("labels", labels(cluster.state().plan()))
                .put("looked", cluster.looked())
                .put("leaders", new JsonArray(cluster.leaders()))
                .put("members", JsonObject.of("total", cluster.members().size(), "up", up))
                .put(SERVING, new JsonObject(cluster.state().servingJson(cluster.at())))
                .put("findings", byState(findings))
                .put("votes", seesGroup ? cluster.votes() : 0)
                .put(
                        "unwatched_voters",
                        seesGroup ? cluster.state().membership().unwatched().size() : 0)
                .put("removed", new JsonArray(cluster.state().membership().removed()))
                .put("quorum_lost", findings.stream().anyMatch(ClusterSummary::isQuorumLoss))
                .put(
                        "service_needs",
                        cluster.state().plan().serviceNeeds().kind().word())
                .put("failure_tolerance", failureTolerance(cluster));
    }

    private static @Nullable Object failureTolerance(ClusterSnapshot cluster) {
        OptionalInt spare = new Providers(cluster.state(), cluster.at()).spare();
        return spare.isPresent()
                ? spare.getAsInt()
                : cluster.figure(Condition.QUORUM_MARGIN, Figures.FAILURE_TOLERANCE);
    }

    /** The counts of a cluster that no live agent reports. The plan is null if only other agents have it configured. */
    static JsonObject unknown(String name, @Nullable WatchPlan plan) {
        return new JsonObject()
                .put("name", name)
                .put("profile", plan == null ? "" : plan.cluster().profile())
                .put("critical", plan == null || plan.critical())
                .put("labels", plan == null ? new JsonObject() : labels(plan))
                .put("looked", false)
                .put("leaders", JsonArray.of())
                .put(
                        "members",
                        JsonObject.of("total", plan == null ? 0 : plan.members().size(), "up", 0))
                .put(SERVING, new JsonObject())
                .put("findings", byState(List.of()))
                .put("votes", 0)
                .put("quorum_lost", false)
                .putNull("failure_tolerance");
    }

    private static JsonObject labels(WatchPlan plan) {
        return new JsonObject(
                new TreeMap<String, Object>(plan.cluster().options().labels()));
    }

    private static JsonObject byState(List<Verdict> findings) {
        JsonObject counts = new JsonObject();
        for (VerdictState state : List.of(VerdictState.FIRING, VerdictState.PENDING, VerdictState.UNKNOWN)) {
            counts.put(
                    state.word(),
                    findings.stream()
                            .filter(verdict -> verdict.state() == state)
                            .count());
        }
        return counts;
    }

    /** Includes the pending period, in which a failure tolerance of zero would wrongly suggest a majority. */
    private static boolean isQuorumLoss(Verdict finding) {
        return finding.condition().equals(Condition.QUORUM_LOST.key()) && finding.state() != VerdictState.UNKNOWN;
    }

    private static JsonObject json(BlindSpot spot) {
        return new JsonObject()
                .put("condition", spot.conditions().get(0))
                .put("conditions", new JsonArray(spot.conditions()))
                .put("member", spot.member())
                .put("reason", spot.reason())
                .put("remedy", spot.remedy())
                .put("watched", spot.watched());
    }
}
