package io.quorumwatch.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.subscriber.ClusterReport;
import io.quorumwatch.subscriber.FakeCluster;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The manual's test of a subscriber, and the mistakes that it must catch. */
@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
class OrderIntakeVertxTest {

    private OrderIntake intake = new OrderIntake();

    @Test
    void acceptsOrdersWhileTheClusterIsHealthy(Vertx vertx) {
        FakeCluster kv = FakeCluster.starting(vertx, "kv", "n1", "n2", "n3");
        vertx.deployVerticle(intake).await();
        kv.startAgent().await();
        assertThat(intake.accepting).as("at the start").isFalse();

        kv.serve("n1").await();
        kv.holdElection().await();
        assertThat(intake.accepting).as("in an election").isTrue();

        kv.stopServing().await();
        assertThat(intake.accepting).as("before the page").isFalse();

        kv.goDown("kv is down.").await();
        kv.recover("n2").await();
        assertThat(intake.accepting).as("after the recovery").isTrue();

        kv.loseAgent().await();
        assertThat(intake.accepting).as("without an agent").isFalse();
    }

    @Test
    void catchesAHandlerThatExpectsAnIncidentWhileUnhealthy(Vertx vertx) {
        vertx.exceptionHandler(expected -> {});
        handleWith((self, report) -> self.accepting =
                report.status().healthy() || report.incident().summary().isEmpty());

        assertThatThrownBy(() -> acceptsOrdersWhileTheClusterIsHealthy(vertx)).isInstanceOf(NullPointerException.class);
    }

    @Test
    void catchesAHandlerThatPausesInAnElection(Vertx vertx) {
        handleWith((self, report) -> self.accepting = report.service() == Impact.Service.SERVING);

        assertThatThrownBy(() -> acceptsOrdersWhileTheClusterIsHealthy(vertx)).hasMessageContaining("in an election");
    }

    @Test
    void catchesAHandlerThatResumesOnlyWithoutAnIncident(Vertx vertx) {
        handleWith((self, report) ->
                self.accepting = report.status().healthy() && (self.accepting || report.incident() == null));

        assertThatThrownBy(() -> acceptsOrdersWhileTheClusterIsHealthy(vertx))
                .hasMessageContaining("after the recovery");
    }

    private void handleWith(BiConsumer<OrderIntake, ClusterReport> handler) {
        intake = new OrderIntake() {
            @Override
            void update(ClusterReport report) {
                handler.accept(this, report);
            }
        };
    }
}
