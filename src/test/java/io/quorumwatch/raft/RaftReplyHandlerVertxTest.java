package io.quorumwatch.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.HttpProbe;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class RaftReplyHandlerVertxTest {

    private static HttpProbe serve(Vertx vertx, RaftReplyHandler handler) throws TimeoutException {
        Router router = Router.router(vertx);
        router.get("/raft").handler(handler);
        Waiting.await(handler.register(vertx.eventBus(), "n1").completion());
        int port = Waiting.await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
                .actualPort();
        return new HttpProbe(URI.create("http://127.0.0.1:" + port));
    }

    @Test
    void servesTheSameFieldsOnTheBusAndOverHttp(Vertx vertx) throws Exception {
        RaftReply reply = new RaftReply()
                .setId("n1")
                .setRole(RaftRole.CANDIDATE)
                .setTerm(3)
                .setLeader(null)
                .setPeers(List.of("n2"))
                .setVoters(List.of("n1", "n2", "n3"))
                .setCommitIndex(9)
                .setAppliedIndex(8)
                .setPendingProposals(2)
                .setFinalizedRounds(4)
                .setStartedAt(Instant.ofEpochMilli(1_700_000_000_900L))
                .setLifecycle(RaftLifecycle.STOPPING)
                .setOldestWait(Duration.ofMillis(1500))
                .setError("disk full");
        JsonObject expected = new JsonObject("""
                {"id": "n1", "role": "candidate", "term": 3, "leader": null, "peers": ["n2"], "voters": ["n1", "n2", "n3"],
                 "commit_index": 9, "applied_index": 8, "pending_proposals": 2, "finalized_rounds": 4, "started_at": 1700000000,
                 "lifecycle": "stopping", "oldest_wait_seconds": 1.5, "error": "disk full"}""");

        HttpProbe http = serve(vertx, RaftReplyHandler.create(() -> reply));

        assertThat(new JsonObject(http.get("/raft").body())).isEqualTo(expected);
        assertThat(Waiting.await(vertx.eventBus().request("n1", null)).body()).isEqualTo(expected);
    }

    @Test
    void aBlockingSupplierRunsOffVertxAndDelaysNoOtherHandler(Vertx vertx) throws Exception {
        CompletableFuture<RaftReply> locked = new CompletableFuture<>();
        RaftReplyHandler.createBlocking(locked::join).register(vertx.eventBus(), "locked");
        var waiting = vertx.eventBus().request("locked", null);
        HttpProbe http = serve(
                vertx,
                RaftReplyHandler.createBlocking(
                        () -> new RaftReply().setId(Thread.currentThread().getName())));

        assertThat(http.get("/raft").body()).contains("quorumwatch-raft-reply");
        locked.complete(new RaftReply().setTerm(1));
        assertThat(Waiting.await(waiting).body()).isEqualTo(JsonObject.of("term", 1));
    }

    @Test
    void aFailedSupplierFailsTheRequestWithoutItsMessage(Vertx vertx) throws Exception {
        HttpProbe http = serve(vertx, RaftReplyHandler.createAsync(() -> Future.failedFuture("password=secret")));

        assertThat(http.get("/raft").status()).isEqualTo(500);
        assertThat(http.get("/raft").body()).isEmpty();
        assertThatThrownBy(() -> Waiting.await(vertx.eventBus().request("n1", null)))
                .hasMessageContaining("supplier failed")
                .hasMessageNotContaining("secret");
    }
}
