package io.quorumwatch.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.subscriber.ClusterSubscription;
import io.quorumwatch.subscriber.FakeCluster;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.healthchecks.Status;
import io.vertx.junit5.VertxExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The manual's readiness check on a subscription, and its test. */
@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
class ReadinessCheckVertxTest {

    static HealthChecks readiness(Vertx vertx) {
        ClusterSubscription kv = ClusterSubscription.open(vertx, "kv");
        return HealthChecks.create(vertx).register("kv", check -> {
            check.complete(kv.latest().status().healthy() ? Status.OK() : Status.KO());
        });
    }

    @Test
    void isReadyWhileTheClusterIsHealthy(Vertx vertx) {
        FakeCluster kv = FakeCluster.starting(vertx, "kv", "n1", "n2", "n3");
        HealthChecks checks = readiness(vertx);

        kv.serve("n1").await();
        assertThat(checks.checkStatus().await().getUp()).isTrue();
        kv.goDown("kv is down.").await();
        assertThat(checks.checkStatus().await().getUp()).isFalse();
    }

    /** The example as the last release's manual shows it. */
    private static final class WithHandler {
        static HealthChecks readiness(Vertx vertx) {
            ClusterSubscription kv = ClusterSubscription.open(vertx, "kv", report -> {});
            return HealthChecks.create(vertx).register("kv", check -> {
                check.complete(kv.latest().status().healthy() ? Status.OK() : Status.KO());
            });
        }
    }

    @Test
    void worksWithAHandlerToo(Vertx vertx) {
        FakeCluster kv = FakeCluster.starting(vertx, "kv", "n1", "n2", "n3");
        HealthChecks checks = WithHandler.readiness(vertx);

        kv.serve("n1").await();
        assertThat(checks.checkStatus().await().getUp()).isTrue();
    }
}
