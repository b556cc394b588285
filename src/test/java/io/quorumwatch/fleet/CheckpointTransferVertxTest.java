package io.quorumwatch.fleet;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.Gzip;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.rpc.RpcSession;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(VertxExtension.class)
class CheckpointTransferVertxTest {

    private static RpcSession session() {
        return Objects.requireNonNull(Profiles.load()
                .readerFor(TestClusters.of("kv", "interop", Map.of(), "a"), instance -> false)
                .rpcSession());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSuccessorOfAKilledOwnerRestoresItsCopyUnlessItIsDamaged(boolean intact, Vertx vertx) throws Exception {
        Buffer checkpoint = Buffer.buffer(Gzip.compress(session().checkpoint().call()));
        SimulatedFleet fleet = new SimulatedFleet(1);
        SimulatedFleet.Node owner = fleet.ranked(0);
        owner.checkpointed = true;
        owner.transport.respond(
                "checkpoint",
                (sender, cluster) -> Future.succeededFuture(intact ? checkpoint : checkpoint.slice(0, 20)));
        fleet.run(11);

        fleet.kill(owner);
        fleet.run(1);

        assertThat(await(fleet.ranked(0).checkpoints.restore("kv", vertx.getOrCreateContext(), session())))
                .isEqualTo(intact);
    }
}
