package io.quorumwatch.testing.process;

import at.favre.lib.crypto.bcrypt.BCrypt;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.StreamSupport;

/** A real Alertmanager that tells nobody, on a free loopback port and in a folder of its own. */
public final class AlertmanagerServer implements AutoCloseable {

    private final LocalServer server;

    private final String[] headers;

    private AlertmanagerServer(LocalServer server, String[] headers) {
        this.headers = headers;
        this.server = server;
    }

    /** All that it needs to run, without anybody to tell. */
    public static final String CONFIGURATION = "route: {receiver: nobody}\nreceivers: [{name: nobody}]\n";

    /** Starts it, and returns when it is ready. */
    public static AlertmanagerServer start() {
        return start(CONFIGURATION);
    }

    /** Starts it with this configuration, and returns when it is ready. */
    public static AlertmanagerServer start(String text) {
        return start(text, "{}");
    }

    /** Starts it with basic authentication on every path. */
    public static AlertmanagerServer withPassword(String user, String password) {
        String hash = BCrypt.withDefaults().hashToString(BCrypt.MIN_COST, password.toCharArray());
        String credentials =
                Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        return start(
                CONFIGURATION,
                "basic_auth_users: {" + user + ": '" + hash + "'}",
                "Authorization",
                "Basic " + credentials);
    }

    private static AlertmanagerServer start(String text, String webConfig, String... headers) {
        return new AlertmanagerServer(
                LocalServer.start(
                        "prometheus-alertmanager",
                        files -> List.of(
                                "--config.file=" + files.write("alertmanager.yml", text),
                                "--storage.path=" + files.path().resolve("data"),
                                "--cluster.listen-address=",
                                "--web.config.file=" + files.write("web.yml", webConfig),
                                "--log.level=warn"),
                        headers),
                headers);
    }

    public URI address() {
        return server.http().base();
    }

    /** The alerts that stand. */
    public List<JsonNode> alerts() {
        JsonNode alerts = server.http().get("/api/v2/alerts", headers).json();
        return StreamSupport.stream(alerts.spliterator(), false).toList();
    }

    @Override
    public void close() {
        server.close();
    }
}
