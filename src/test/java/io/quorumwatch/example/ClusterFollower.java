package io.quorumwatch.example;

import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.quorumwatch.subscriber.ClusterSubscription;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.function.Consumer;

public final class ClusterFollower extends VerticleBase {

    private final Consumer<String> output;

    public ClusterFollower(Consumer<String> output) {
        this.output = output;
    }

    @Override
    public Future<?> start() {
        ClusterSubscription.open(vertx, "kv", report -> {
            String incident = report.incident() == null
                    ? "no incident"
                    : report.incident().summary();
            output.accept(report.service() + ": " + incident);
        });
        return Future.succeededFuture();
    }

    public static void main(String[] members) {
        Vertx vertx = Vertx.vertx();
        vertx.deployVerticle(new ClusterFollower(System.out::println)).await();
        vertx.deployVerticle(new Agent(new AgentOptions().addCluster("kv", "etcd", members)))
                .await();
    }
}
