package io.quorumwatch.restart;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.state.ClusterState;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the outage of a store disproves what its dependent's members report. Vault's nodes can look healthy while every write fails.
 * The members of a profile with {@code needs-dcs} report their own loss of the store, and can serve without it.
 */
public final class StoreDoubt {

    private StoreDoubt() {}

    /** Returns the cluster's store if that is proven down, and nothing shows that the cluster serves without it; otherwise null. */
    public static @Nullable String of(ClusterState state, DcsHealth health) {
        return health.isStoreDown(state.plan()) && hidesStoreOutage(state) && !passesWriteCheck(state)
                ? Stores.of(state.plan())
                : null;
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
