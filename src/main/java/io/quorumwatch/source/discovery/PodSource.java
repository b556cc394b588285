package io.quorumwatch.source.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.client.KubernetesApi;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Keeps a table of pods up to date: it lists the pods, watches them, and lists them again after any failure. Used on one context. */
public final class PodSource {

    /** Receives the pods as the API server returns them. */
    public interface Table {
        void replace(JsonNode items);

        /** Returns whether the listener needs to know. */
        boolean update(JsonNode pod, boolean deleted);

        /** The table is out of date until it is replaced. */
        void fail(String error);
    }

    private static final Duration MIN_DELAY = Duration.ofMillis(200);
    private static final Duration MAX_DELAY = Duration.ofSeconds(10);

    private final KubernetesApi api;
    private final Table table;
    private final Runnable changed;
    private final Alarm next;
    private Duration delay = MIN_DELAY;
    private @Nullable String version;
    private boolean stopped;

    public PodSource(Vertx vertx, KubernetesConfig config, Table table, AgentClock clock, Runnable changed) {
        this.table = table;
        this.changed = changed;
        api = new KubernetesApi(vertx, config);
        next = new Alarm(Timers.of(vertx), clock, this::start);
    }

    public void start() {
        Future<String> listed =
                version != null ? Future.succeededFuture(version) : api.pods().map(this::replace);
        var unused = listed.compose(since -> api.watchPods(since, this::apply)).onComplete(ended -> {
            if (stopped) {
                return;
            }
            if (ended.failed()) {
                version = null;
                table.fail(String.valueOf(ended.cause().getMessage()));
                changed.run();
            }
            Duration doubled = delay.multipliedBy(2);
            delay = version != null ? MIN_DELAY : doubled.compareTo(MAX_DELAY) < 0 ? doubled : MAX_DELAY;
            next.setIn(delay);
        });
    }

    public void stop() {
        stopped = true;
        next.cancel();
        var unused = api.close();
    }

    private String replace(JsonNode list) {
        version = list.at("/metadata/resourceVersion").asText();
        String listed = version;
        table.replace(list.path("items"));
        changed.run();
        return listed;
    }

    private void apply(JsonNode event) {
        JsonNode object = event.path("object");
        // An error event, such as that of an expired version, has none.
        version =
                version == null ? null : object.at("/metadata/resourceVersion").textValue();
        String type = event.path("type").asText();
        if (type.matches("ADDED|MODIFIED|DELETED") && table.update(object, type.equals("DELETED"))) {
            changed.run();
        }
    }
}
