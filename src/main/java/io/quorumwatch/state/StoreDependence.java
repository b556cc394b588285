package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Runbook;

/**
 * Decides when the outage of a store disproves what its dependent's members report. Vault's nodes can look healthy while every write fails.
 * The members of a profile with {@code needs-dcs} report their own loss of the store, and can serve without it.
 */
public final class StoreDependence {

    private StoreDependence() {}

    /** Whether nothing would show that the cluster serves while its store is down. */
    public static boolean isUnprovenWithoutStore(ClusterState state) {
        return hidesStoreOutage(state) && !passesWriteCheck(state);
    }

    /** Whether only a write check can show when an outage of the cluster's store stops its service. */
    public static boolean hidesStoreOutage(ClusterState state) {
        return Stores.of(state.plan()) != null
                && Runbook.of(state.plan().catalogue()).causeWith(Behaviour.DCS_OUTAGE) != null
                && RestartPolicy.of(state.plan().catalogue()).needsDcs().isEmpty();
    }

    private static boolean passesWriteCheck(ClusterState state) {
        return state.members().stream()
                .flatMap(member -> member.checks().stream())
                .anyMatch(check -> check.kind() == ClientCheck.Kind.WRITE && check.passed());
    }
}
