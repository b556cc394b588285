package example;

import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/** The main class of a shaded jar without any filter, which does not start if a dependency is signed. It logs in to its agent. */
public final class ShadedJarCheck {

    /** Of the password "secret". */
    private static final String HASH = "$2y$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW";

    private ShadedJarCheck() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path web = Files.writeString(Files.createTempFile("web", ".yaml"), "basic_auth_users: {ops: '" + HASH + "'}");
        JsonObject http = JsonObject.of("listen", "127.0.0.1:0", "web-config-file", web.toString());
        Vertx vertx = Vertx.vertx();
        try {
            Agent agent = new Agent(new AgentOptions(JsonObject.of("http", http)));
            String unused = vertx.deployVerticle(agent).await();
            for (String path : List.of("/metrics", "/", "/page/lit-html.js")) {
                expect(200, agent, path, "ops:secret");
            }
            expect(401, agent, "/metrics", "ops:wrong");
        } finally {
            vertx.close().await();
            Files.delete(web);
        }
    }

    private static void expect(int status, Agent agent, String path, String login)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + agent.listen() + path))
                .version(HttpClient.Version.HTTP_1_1)
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
                .build();
        int actual = HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
        if (actual != status) {
            throw new AssertionError("Expected " + status + " for " + path + ", but got " + actual);
        }
    }
}
