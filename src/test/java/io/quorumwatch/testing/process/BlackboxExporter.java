package io.quorumwatch.testing.process;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A real blackbox exporter, which checks {@code /health} on a new connection. */
public final class BlackboxExporter implements AutoCloseable {

    private final LocalServer server;
    private final String scheme;

    /** Takes its {@code tls_config}, or null for plain HTTP. */
    public BlackboxExporter(@Nullable JsonObject tls) {
        scheme = tls == null ? "http://" : "https://";
        String modules = "modules: {http_2xx: {prober: http, http: {preferred_ip_protocol: ip4, tls_config: %s}}}"
                .formatted(tls == null ? "{}" : tls.encode());
        server = LocalServer.start(
                "prometheus-blackbox-exporter",
                "/-/healthy",
                files -> List.of("--config.file=" + files.write("blackbox.yml", modules), "--log.level=error"));
    }

    /** Prometheus's job for these hosts and ports, every 10 s like the agent's probes. It stores only the result and the duration of each probe. */
    public JsonObject job(List<String> targets) {
        List<JsonObject> groups = targets.stream()
                .map(target -> JsonObject.of(
                        "targets",
                        List.of(server.http().base().getAuthority()),
                        "labels",
                        Map.of("instance", target, "__param_target", scheme + target + "/health")))
                .toList();
        JsonObject keep = JsonObject.of(
                "source_labels", List.of("__name__"), "action", "keep", "regex", "probe_(success|duration_seconds)");
        return new JsonObject()
                .put("job_name", "probes")
                .put("scrape_interval", "10s")
                .put("metrics_path", "/probe")
                .put("static_configs", groups)
                .put("metric_relabel_configs", List.of(keep));
    }

    public long pid() {
        return server.pid();
    }

    @Override
    public void close() {
        server.close();
    }
}
