package io.quorumwatch.web;

import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.host.Placement;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a cluster's members run, and what it depends on. A fleet replicates it in the {@link ClusterSummary}.
 *
 * @param store the cluster that it cannot serve without; null if it names none
 * @param complete false if the cluster has voters that are not watched, which could run anywhere
 */
record ClusterLayout(List<Placement> members, @Nullable String store, boolean complete) {

    static final String FIELD = "layout";

    static ClusterLayout of(ClusterSnapshot cluster) {
        Membership membership = cluster.state().membership();
        return of(
                cluster.state().plan(),
                membership.votes() <= membership.voters().size());
    }

    static ClusterLayout of(WatchPlan plan, boolean complete) {
        return new ClusterLayout(
                plan.members().stream()
                        .map(member -> Placement.of(plan.watched(), member))
                        .toList(),
                Stores.of(plan),
                complete);
    }

    ClusterLayout seenFromElsewhere() {
        return new ClusterLayout(
                members.stream().map(Placement::seenFromElsewhere).toList(), store, complete);
    }

    JsonObject toJson() {
        JsonObject places = new JsonObject();
        members.forEach(
                each -> places.put(each.member(), JsonObject.of("host", each.declared(), "address", each.address())));
        return JsonObject.of("members", places, "store", store, "complete", complete);
    }

    static ClusterLayout fromJson(String cluster, JsonObject json) {
        JsonObject places = json.getJsonObject("members");
        List<Placement> members = places.fieldNames().stream()
                .map(name -> new Placement(
                        cluster,
                        name,
                        places.getJsonObject(name).getString("host"),
                        places.getJsonObject(name).getString("address")))
                .toList();
        return new ClusterLayout(members, json.getString("store"), json.getBoolean("complete"));
    }
}
