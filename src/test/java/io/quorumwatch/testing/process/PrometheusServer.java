package io.quorumwatch.testing.process;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** A real Prometheus server that scrapes the given addresses every second. */
public final class PrometheusServer implements AutoCloseable {

    private static final String SCRAPES =
            "global: {scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s}\nscrape_configs:\n";

    private final LocalServer server;

    private PrometheusServer(LocalServer server) {
        this.server = server;
    }

    /** What it says about one of its targets; {@code lastError} is empty when the last scrape went well. */
    public record Target(String job, String health, String lastError) {}

    /** Starts it with one job per name, and returns when it is ready. */
    public static PrometheusServer start(Map<String, URI> jobs) {
        return launch(configuration(jobs));
    }

    /** Starts it with one job per name, these rules, and an Alertmanager that it tells; returns when it is ready. */
    public static PrometheusServer start(Map<String, URI> jobs, Path rules, URI alertmanager) {
        return launch(configuration(jobs) + "rule_files: [\"" + rules + "\"]\n"
                + "alerting: {alertmanagers: [{static_configs: [{targets: [\"" + alertmanager.getAuthority()
                + "\"]}]}]}\n");
    }

    /** Starts it with one job for all targets, which are hosts with ports, and returns when it is ready. */
    public static PrometheusServer startOn(List<String> targets, String keptSeries) {
        return startOnClusters(List.of(targets), keptSeries, Duration.ofSeconds(1), List.of(), null);
    }

    /** Starts it with one target, all of whose series it stores. */
    public static PrometheusServer startOn(URI target, Duration interval) {
        return launch("scrape_configs: [{job_name: agent, scrape_interval: %ds, static_configs: [{targets: ['%s']}]}]"
                .formatted(interval.toSeconds(), target.getAuthority()));
    }

    /** Like {@link #startOn}, with a label {@code cluster} for each list of targets, and rule files that it evaluates every 15 s. */
    public static PrometheusServer startOnClusters(
            List<List<String>> clusters,
            String keptSeries,
            Duration interval,
            List<Path> rules,
            @Nullable JsonObject tls,
            JsonObject... otherJobs) {
        String seconds = interval.toSeconds() + "s";
        List<JsonObject> groups = IntStream.range(0, clusters.size())
                .mapToObj(i -> JsonObject.of("targets", clusters.get(i), "labels", Map.of("cluster", "cluster-" + i)))
                .toList();
        JsonObject keep = JsonObject.of("source_labels", List.of("__name__"), "action", "keep", "regex", keptSeries);
        List<JsonObject> jobs = new ArrayList<>(List.of(otherJobs));
        JsonObject job =
                JsonObject.of("job_name", "targets", "static_configs", groups, "metric_relabel_configs", List.of(keep));
        jobs.add(tls == null ? job : job.put("scheme", "https").put("tls_config", tls));
        return launch(JsonObject.of(
                        "global",
                        Map.of("scrape_interval", seconds, "evaluation_interval", "15s"),
                        "rule_files",
                        absolute(rules),
                        "scrape_configs",
                        jobs)
                .encode());
    }

    /** Starts it with a job whose targets are given by their label {@code instance}, and another. It evaluates the rules as often as it scrapes. */
    public static PrometheusServer startOnInstances(
            String job, Map<String, String> targets, Duration interval, List<Path> rules, JsonObject otherJob) {
        String seconds = interval.toSeconds() + "s";
        List<JsonObject> groups = targets.entrySet().stream()
                .map(each ->
                        JsonObject.of("targets", List.of(each.getValue()), "labels", Map.of("instance", each.getKey())))
                .toList();
        return launch(new JsonObject()
                .put("global", Map.of("scrape_interval", seconds, "evaluation_interval", seconds))
                .put("rule_files", absolute(rules))
                .put("scrape_configs", List.of(JsonObject.of("job_name", job, "static_configs", groups), otherJob))
                .encode());
    }

    private static List<String> absolute(List<Path> files) {
        return files.stream().map(file -> file.toAbsolutePath().toString()).toList();
    }

    private static PrometheusServer launch(String text) {
        return new PrometheusServer(LocalServer.start(
                "prometheus",
                files -> List.of(
                        "--config.file=" + files.write("prometheus.yml", text),
                        "--storage.tsdb.path=" + files.path().resolve("data"),
                        "--log.level=warn")));
    }

    public long pid() {
        return server.pid();
    }

    /** The targets that it scrapes. */
    public List<Target> targets() {
        JsonNode active = server.http()
                .get("/api/v1/targets?state=active")
                .json()
                .path("data")
                .path("activeTargets");
        return StreamSupport.stream(active.spliterator(), false)
                .map(target -> new Target(
                        target.path("scrapePool").asText(),
                        target.path("health").asText(),
                        target.path("lastError").asText()))
                .toList();
    }

    /** Its alerting rules, each with its pending and firing alerts. */
    public List<JsonNode> alertingRules() {
        List<JsonNode> rules = new ArrayList<>();
        for (JsonNode group :
                server.http().get("/api/v1/rules?type=alert").json().requiredAt("/data/groups")) {
            group.path("rules").forEach(rules::add);
        }
        return rules;
    }

    /** The values of an instant query, each with its labels. */
    public Map<JsonNode, Double> query(String expression) {
        JsonNode answer = server.http()
                .get("/api/v1/query?query=" + HttpProbe.encoded(expression))
                .json();
        if (!answer.path("status").asText().equals("success")) {
            throw new AssertionError(expression + ": " + answer);
        }
        return StreamSupport.stream(answer.path("data").path("result").spliterator(), false)
                .collect(Collectors.toMap(
                        result -> result.path("metric"),
                        result ->
                                Double.parseDouble(result.path("value").path(1).asText())));
    }

    /** The sum of an instant query's values; 0 if it has none. */
    public double sum(String expression) {
        return query("sum(" + expression + ")").values().stream()
                .mapToDouble(Double::doubleValue)
                .sum();
    }

    @Override
    public void close() {
        server.close();
    }

    private static String configuration(Map<String, URI> jobs) {
        StringBuilder text = new StringBuilder(SCRAPES);
        jobs.forEach((job, address) ->
                text.append("  - {job_name: %s, metrics_path: %s, static_configs: [{targets: [\"%s\"]}]}%n"
                        .formatted(job, address.getPath(), address.getAuthority())));
        return text.toString();
    }
}
