package io.quorumwatch.web;

import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.history.ChartHistory;
import io.quorumwatch.history.History;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Map;

/** The body of <code>/api/v1/clusters/{cluster}/charts</code>. */
final class ChartsJson {

    private ChartsJson() {}

    static Map<String, Object> of(History history, ClusterSnapshot cluster, Instant now) {
        ChartHistory.Hour hour = history.charts().hour(cluster, now);
        return new JsonObject()
                .put("cluster", cluster.name())
                .put("from", JsonForm.time(hour.from()))
                .put("step_seconds", hour.step().toSeconds())
                .put("charts", hour.plots().stream().map(ChartsJson::json).toList())
                .getMap();
    }

    private static JsonObject json(ChartHistory.Plot plot) {
        JsonArray series = new JsonArray();
        plot.series().forEach((name, samples) -> {
            JsonArray values = new JsonArray();
            samples.forEach(sample -> values.add(Float.isFinite(sample) ? sample : null));
            series.add(new JsonObject().put("name", name).put("values", values));
        });
        return new JsonObject()
                .put("key", plot.chart().key())
                .put("title", plot.chart().title())
                .put("unit", plot.chart().unit().word())
                .put("omitted", plot.omitted())
                .put("series", series);
    }
}
