package example;

import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** This project manages no versions, and excludes every dependency that the manual allows. */
final class DependencyCheck {

    private DependencyCheck() {}

    static void run() {
        // Jackson's annotations have no patch number.
        expectOneVersion("jackson-[a-z]+-(\\d+\\.\\d+)");
        expectOneVersion("jackson-(?:core|databind)-([\\d.]+)jar");
        expectOneVersion("micrometer-(?!metrics)[a-z-]+-([\\d.]+)jar");

        expectMissing("io.vertx:vertx-pg-client", new AgentOptions().addCluster("db", "patroni", "127.0.0.1:1"));
        expectMissing("com.esaulpaugh:headlong", new AgentOptions().addCluster("chains", "interop", "127.0.0.1:1"));
        expectMissing(
                "com.google.protobuf:protobuf-java",
                new AgentOptions()
                        .addCluster(JsonObject.of(
                                "name",
                                "kv",
                                "profile",
                                "etcd",
                                "members",
                                JsonArray.of("127.0.0.1:1"),
                                "parameters",
                                JsonObject.of("grpc-port", 2))));
        JsonObject mail =
                JsonObject.of("smtp", "127.0.0.1:1", "from", "a@example.org", "to", JsonArray.of("b@example.org"));
        expectMissing(
                "io.vertx:vertx-mail-client",
                new AgentOptions().addCluster("kv", "etcd", "127.0.0.1:1").setNotify(JsonObject.of("email", mail)));
    }

    private static void expectOneVersion(String jars) {
        List<String> versions = Pattern.compile(jars)
                .matcher(System.getProperty("java.class.path"))
                .results()
                .map(match -> match.group(1))
                .toList();
        if (versions.size() < 2 || Set.copyOf(versions).size() > 1) {
            throw new AssertionError("Expected one version of " + jars + ", but found " + versions);
        }
    }

    private static void expectMissing(String artifact, AgentOptions options) {
        Vertx vertx = Vertx.vertx();
        String result = vertx.deployVerticle(new Agent(options))
                .otherwise(Throwable::toString)
                .await();
        vertx.close().await();
        if (!result.contains(artifact + " is not on the class path")) {
            throw new AssertionError("Expected the deployment to name " + artifact + ", but got " + result);
        }
    }
}
