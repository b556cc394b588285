package io.quorumwatch.restart;

import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.StoreDependence;
import org.jspecify.annotations.Nullable;

/** Applies a cluster's {@link StoreDependence} to the health of its store, which can be newer than the cluster's state. */
public final class StoreDoubt {

    private StoreDoubt() {}

    /** Returns the cluster's store if that is proven down, and nothing shows that the cluster serves without it; otherwise null. */
    public static @Nullable String of(ClusterState state, DcsHealth health) {
        return health.isStoreDown(state.plan()) && StoreDependence.isUnprovenWithoutStore(state)
                ? Stores.of(state.plan())
                : null;
    }
}
