package io.quorumwatch.subscriber;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.example.ClusterFollower;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
class FakeClusterVertxTest {

    @Test
    void printsAnOutageAndTheRecovery(Vertx vertx) {
        FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1", "n2", "n3");
        List<String> lines = new ArrayList<>();
        vertx.deployVerticle(new ClusterFollower(lines::add)).await();

        kv.goDown("kv is down.").await();
        assertThat(lines).endsWith("NOT_SERVING: kv is down.");

        kv.serve("n2").await();
        assertThat(lines).endsWith("SERVING: no incident");
    }

    @Test
    void aRepeatAwaitsTheFirstReport(Vertx vertx) {
        FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1");
        List<String> lines = new ArrayList<>();
        vertx.deployVerticle(new ClusterFollower(lines::add)).await();

        kv.serve("n1").await();

        assertThat(lines).containsExactly("SERVING: no incident");
    }

    @Test
    void everyChangeArrivesInOrderAndOnlyForItsCluster(Vertx vertx) {
        FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1", "n2");
        List<String> seen = new ArrayList<>();
        ClusterSubscription.openWithMembers(
                vertx,
                "kv",
                (report, members) -> seen.add(report.status() + " " + members.leader() + " " + members.reason("n1")));

        FakeCluster.serving(vertx, "other", "m1");
        var unusedElection = kv.loseLeader();
        var unusedOutage = kv.goDown("kv is down.");
        kv.serve("n2").await();

        assertThat(seen).containsExactly("READY n1 null", "READY null null", "NOT_READY null down", "READY n2 null");
    }

    @Test
    void aVerticleFollowsALaterFakeUntilItIsUndeployed(Vertx vertx) {
        List<String> lines = new ArrayList<>();
        DeploymentOptions worker = new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER);
        String deployment =
                vertx.deployVerticle(new ClusterFollower(lines::add), worker).await();
        FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1");
        kv.goDown("kv is down.").await();

        vertx.undeploy(deployment).await();
        kv.serve("n1").await();

        assertThat(lines).endsWith("SERVING: no incident", "NOT_SERVING: kv is down.");
    }

    @Test
    void eachOutageIsAPageWithItsOwnId(Vertx vertx) {
        FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1");
        kv.goDown("first").await();
        List<ClusterReport> reports = new ArrayList<>();
        ClusterSubscription.open(vertx, "kv", reports::add);
        kv.goDown("updated").await();
        kv.serve("n1").await();
        kv.goDown("second").await();

        assertThat(reports.get(0).incident().severity()).isEqualTo(Severity.PAGE);
        assertThat(reports.get(0).incident().id())
                .isEqualTo(reports.get(1).incident().id())
                .isNotEqualTo(reports.get(3).incident().id());
    }

    @Test
    void anIncidentKeepsItsIdFromTheElectionToTheLossOfTheAgent(Vertx vertx) {
        FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1", "n2");
        kv.holdElection().await();
        List<ClusterReport> reports = new ArrayList<>();
        List<String> seen = new ArrayList<>();
        ClusterSubscription.openWithMembers(vertx, "kv", (report, members) -> {
            reports.add(report);
            seen.add(report.reason() + " " + report.incident().severity() + " " + members.states());
        });
        kv.holdElection().await();
        kv.stopServing().await();
        kv.goDown("kv is down.").await();
        kv.recover("n2").await();
        kv.loseAgent().await();

        assertThat(seen)
                .containsExactly(
                        "unconfirmed WARNING {n1=NOT_SERVING, n2=SERVING}",
                        "no-leader WARNING {n1=NOT_SERVING, n2=NOT_SERVING}",
                        "no-leader PAGE {n1=NOT_SERVING, n2=NOT_SERVING}",
                        "null PAGE {n1=SERVING, n2=SERVING}",
                        "no-agent PAGE {}");
        assertThat(reports)
                .extracting(report -> report.incident().id())
                .containsOnly(reports.get(0).incident().id());
    }

    @Test
    void anExceptionOnTheFirstReportFailsItsRepeatWithoutAnotherCall(Vertx vertx) {
        vertx.exceptionHandler(expected -> {});
        FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1");
        List<ClusterReport> reports = new ArrayList<>();
        ClusterSubscription.open(vertx, "kv", report -> {
            reports.add(report);
            assertThat(report.incident()).isNotNull();
        });

        assertThatThrownBy(() -> kv.serve("n1").await()).isInstanceOf(AssertionError.class);
        assertThat(reports).hasSize(1);

        kv.goDown("kv is down.").await();
        assertThatThrownBy(() -> kv.serve("n1").await()).isInstanceOf(AssertionError.class);
        kv.serve("n1").await();
        assertThat(reports).hasSize(3);
    }

    @Test
    void aMistakeInTheHandlerOrTheTestFailsTheChange(Vertx vertx) {
        FakeCluster kv = FakeCluster.serving(vertx, "kv", "n1");
        ClusterSubscription.openWithMembers(
                vertx, "kv", (report, members) -> assertThat(members.leader()).isNotNull());

        assertThatThrownBy(() -> kv.loseLeader().await()).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> kv.serve("n9").await()).hasMessage("n9 is not one of the members [n1]");
        assertThatThrownBy(() -> FakeCluster.serving(vertx, "empty")).hasMessage("empty needs at least one member");
    }
}
