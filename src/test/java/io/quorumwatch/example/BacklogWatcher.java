package io.quorumwatch.example;

import io.quorumwatch.ClusterWatcher;
import io.quorumwatch.custom.WatcherContext;
import io.quorumwatch.custom.WatcherOptions;
import io.vertx.core.Future;
import java.util.Queue;

/** The manual's watcher verticle. */
public final class BacklogWatcher extends ClusterWatcher {

    private final Queue<String> outbox;

    public BacklogWatcher(Queue<String> outbox) {
        super(
                "kv",
                new WatcherOptions("outbox-backlog")
                        .setSummary("the shop's outbox is not drained")
                        .setStep("Read the shop's log: {detail.orders} orders wait."));
        this.outbox = outbox;
    }

    @Override
    public Future<Boolean> holds(WatcherContext cluster) {
        cluster.addEvidence("orders", outbox.size());
        return Future.succeededFuture(cluster.serves() && outbox.size() > 100);
    }
}
