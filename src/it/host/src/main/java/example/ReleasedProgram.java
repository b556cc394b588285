package example;

import io.quorumwatch.Agent;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.face.metrics.VertxMetrics;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.file.Path;

/** An embedding program written against the release (commit be29dc5). It must keep working unchanged. */
final class ReleasedProgram {

    private ReleasedProgram() {}

    /** Watches a member that responds with status 500 until member-down fires. */
    static Verdict awaitMemberDown() throws Exception {
        var registry = VertxMetrics.newRegistry();
        Vertx vertx = VertxMetrics.builder(new VertxOptions(), registry).build();
        try {
            int port = vertx.createHttpServer()
                    .requestHandler(request -> {
                        var unused = request.response().setStatusCode(500).end();
                    })
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            String yaml = """
                    agent: {journal-directory: none}
                    http: {listen: "127.0.0.1:0"}
                    clusters: [{name: store, profile: etcd, members: [{name: m1, metrics: "http://127.0.0.1:%s"}]}]
                    """.formatted(port);
            var vocabulary = new ProfileVocabulary(Profiles.load(), Condition.keysOfClusters(), Limit.ranges());
            Agent agent = new Agent(ConfigLoader.parse(yaml, Path.of("released.yaml"), vocabulary), registry);
            Promise<Verdict> down = Promise.promise();
            vertx.eventBus().<Verdict>localConsumer(Addresses.verdict("store"), message -> {
                if (message.body().firing() && message.body().condition().equals("member-down")) {
                    down.tryComplete(message.body());
                }
            });
            vertx.deployVerticle(agent).await();
            Verdict verdict = down.future().await();
            agent.shutDown().await();
            return verdict;
        } finally {
            vertx.close().await();
        }
    }
}
