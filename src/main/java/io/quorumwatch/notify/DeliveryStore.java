package io.quorumwatch.notify;

import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;

/** Persists the alerts of all receivers. Used on the notifier's context. */
interface DeliveryStore {

    /** The store of an agent without a journal directory. */
    DeliveryStore NONE = new DeliveryStore() {
        @Override
        public void put(StoredAlert alert) {}

        @Override
        public void remove(List<String> key) {}

        @Override
        public Future<Void> sync() {
            return Future.succeededFuture();
        }
    };

    /**
     * What an earlier run has left.
     *
     * @param incomplete whether it may have sent notifications that it could not record
     */
    record Content(Collection<StoredAlert> alerts, boolean incomplete) {}

    void put(StoredAlert alert);

    void remove(List<String> key);

    /** Completes when all changes are durable, or when that has failed or takes too long: a broken disk must not stop a page. */
    Future<Void> sync();
}
