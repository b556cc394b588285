package io.quorumwatch.example;

import io.quorumwatch.subscriber.ClusterReport;
import io.quorumwatch.subscriber.ClusterSubscription;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;

/** The verticle that the manual tests with a fake. */
class OrderIntake extends VerticleBase {

    volatile boolean accepting;

    @Override
    public Future<?> start() {
        ClusterSubscription.open(vertx, "kv", this::update);
        return Future.succeededFuture();
    }

    void update(ClusterReport report) {
        accepting = report.status().healthy();
    }
}
