package io.quorumwatch.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.client.KubernetesObjects;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
@Tag("slow")
class VolumeClaimsTest {

    private static final String STATEFUL_SET = "system:serviceaccount:kube-system:statefulset-controller";

    private SimulatedCluster cluster;

    @BeforeEach
    void start(Vertx vertx, @TempDir Path directory) throws Exception {
        cluster = new SimulatedCluster(vertx, directory, 3, 0);
    }

    private void deleteAllClaims() {
        cluster.kubernetes.deletedClaims.addAll(List.of("data-0", "data-1", "data-2"));
    }

    @Test
    void oneVolumeCanBeReplaced() throws Exception {
        cluster.kubernetes.deletedClaims.add("data-2");

        assertThat(cluster.dryRun(1).allowed()).isTrue();
        assertThat(cluster.dryRun(1).messages()).noneMatch(message -> message.contains("claim"));
        Decision decision = cluster.evict(2);
        assertThat(decision.allowed()).isTrue();
        assertThat(decision.messages()).anyMatch(message -> message.contains("data-2 is being deleted"));
    }

    @Test
    void aMajorityMustKeepItsClaims() throws Exception {
        cluster.kubernetes.deletedClaims.addAll(List.of("data-1", "data-2"));

        assertThat(cluster.evict(2).reason()).isEqualTo("claim-deleted");
        assertThat(cluster.reservations().recent("kv")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSharedClaimCountsOnlyWithoutAClaimOfThePodsOwn(boolean hasOwn) throws Exception {
        for (int pod = 0; pod < 3; pod++) {
            String own = hasOwn ? ", {persistentVolumeClaim: {claimName: data-" + pod + "}}" : "";
            cluster.kubernetes.patch(pod, "/spec/volumes", "[{persistentVolumeClaim: {claimName: shared}}" + own + "]");
        }
        cluster.kubernetes.deletedClaims.add("shared");
        cluster.pass(1);

        assertThat(cluster.dryRun(2).allowed()).isEqualTo(hasOwn);
    }

    @Test
    void aHeldRolloutIsReportedAndTheOverrideEndsIt() throws Exception {
        deleteAllClaims();
        cluster.kubernetes.revision = SimulatedKubernetes.Revision.CRASHES;

        assertThat(cluster.delete(2, STATEFUL_SET).allowed()).isFalse();
        cluster.pass(145);
        assertThat(cluster.stalled()).singleElement().asString().contains("data-2 is being deleted", "Retain");

        cluster.kubernetes.patch(2, "/metadata/annotations", "{quorumwatch.io/allow-deletion: 'true'}");
        assertThat(cluster.delete(2, STATEFUL_SET).allowed()).isTrue();
    }

    @Test
    void aCrashingPodKeepsItsVolumeOnlyWhileTheClusterIsDown() throws Exception {
        cluster.kubernetes.deletedClaims.add("data-2");
        cluster.etcd.server(2).stop();
        cluster.kubernetes.patch(2, "/status/containerStatuses", "[{name: etcd, state: {waiting: {}}}]");
        cluster.pass(15);
        assertThat(cluster.dryRun(2).allowed()).isTrue();

        cluster.etcd.server(1).stop();
        cluster.pass(15);
        assertThat(cluster.dryRun(2).reason()).isEqualTo("claim-deleted");
    }

    @Test
    void aRoleThatCannotReadClaimsHoldsNothing() throws Exception {
        deleteAllClaims();
        cluster.kubernetes.claimsFailure = new KubernetesObjects.Forbidden("status 403");

        assertThat(cluster.delete(2, STATEFUL_SET).allowed()).isTrue();
    }

    @Test
    void anyOtherFailureToReadAClaimApprovesNothing() {
        deleteAllClaims();
        cluster.kubernetes.claimsFailure = new IOException("status 429");

        assertThatThrownBy(() -> cluster.delete(2, STATEFUL_SET)).hasMessageContaining("status 429");
    }

    @Test
    void aTeardownIsNotHeld() throws Exception {
        deleteAllClaims();
        cluster.kubernetes.replicas.put("etcd", 0);

        assertThat(cluster.delete(2, STATEFUL_SET).allowed()).isTrue();
    }
}
