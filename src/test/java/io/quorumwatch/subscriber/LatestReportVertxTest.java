package io.quorumwatch.subscriber;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
class LatestReportVertxTest {

    @Test
    void itIsNoAgentBeforeTheFirstReport(Vertx vertx) {
        vertx.eventBus().consumer(Addresses.CLUSTER_REQUEST, neverReplies -> {});

        assertNoAgent(ClusterSubscription.open(vertx, "kv", report -> {}));
    }

    @Test
    void withoutAnAgentTheHandlerStillGetsAFirstReport(Vertx vertx) {
        Promise<ClusterReport> first = Promise.promise();
        ClusterSubscription.open(vertx, "kv", first::tryComplete);

        assertThat(first.future().await().reason()).isEqualTo(ClusterReport.NO_AGENT);
    }

    @Test
    void itFollowsTheClusterUntilTheSubscriptionIsClosed(Vertx vertx) {
        FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1");
        ClusterSubscription subscription = ClusterSubscription.open(vertx, "kv", report -> {});

        kv.goDown("kv is down.").await();
        assertThat(subscription.latest().service()).isEqualTo(Impact.Service.NOT_SERVING);
        kv.serve("n1").await();
        assertThat(subscription.latest().status().healthy()).isTrue();

        subscription.close();
        assertNoAgent(subscription);
    }

    @Test
    void itIsNoAgentOnceItsVerticleIsUndeployed(Vertx vertx) {
        FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1");
        Promise<ClusterSubscription> opened = Promise.promise();
        String deployment = vertx.deployVerticle(context -> {
                    opened.complete(ClusterSubscription.open(vertx, "kv", report -> {}));
                    return Future.succeededFuture();
                })
                .await();
        kv.serve("n1").await();
        assertThat(opened.future().await().latest().status().healthy()).isTrue();

        vertx.undeploy(deployment).await();

        assertNoAgent(opened.future().await());
    }

    @Test
    void itIsNoAgentOnceVertxIsClosed() {
        Vertx vertx = Vertx.vertx();
        FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1");
        ClusterSubscription subscription = ClusterSubscription.open(vertx, "kv", report -> {});
        kv.serve("n1").await();

        vertx.close().await();

        assertNoAgent(subscription);
    }

    @Test
    void itsJsonHasTheNamesOfTheApi(Vertx vertx) {
        FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1");
        ClusterSubscription subscription = ClusterSubscription.open(vertx, "kv", report -> {});
        kv.goDown("kv is down.").await();

        JsonObject json = new JsonObject(subscription.latest().toJson().encode());

        assertThat(json.getString("service")).isEqualTo("not_serving");
        assertThat(json.getJsonObject("incident").fieldNames()).contains("opened_at", "summary");
    }

    private static void assertNoAgent(ClusterSubscription subscription) {
        assertThat(subscription.latest().reason()).isEqualTo(ClusterReport.NO_AGENT);
        assertThat(subscription.latest().status().healthy()).isFalse();
    }
}
