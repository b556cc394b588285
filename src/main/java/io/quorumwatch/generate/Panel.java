package io.quorumwatch.generate;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.profile.definition.Profile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One panel of the dashboard.
 *
 * @param concern whose conditions are looked into here; null when it is none's
 * @param title what one sees, which the runbook calls it by
 * @param look how it is drawn
 * @param width of the 24 columns of a dashboard
 * @param queries expressions in PromQL, each with what its lines are called
 * @param suits whether clusters of a profile have data for it
 * @param emptyText what is shown when the queries return nothing
 */
record Panel(
        @Nullable Concern concern,
        String title,
        Look look,
        int width,
        Map<String, String> queries,
        Predicate<Profile> suits,
        String emptyText) {

    private static final int THIRD = 8;
    private static final int HALF = 12;

    /** How values are drawn. */
    record Look(String type, @Nullable String unit, List<State> states) {

        static final Look NUMBERS = lines("short");
        static final Look SECONDS = lines("s");
        static final Look COUNTS = lines("locale");
        static final Look POSITIONS = lines("none");
        static final Look BYTES = lines("bytes");
        static final Look BYTES_PER_SECOND = lines("Bps");
        static final Look TABLE = new Look("table", null, List.of());

        static Look lines(String unit) {
            return new Look("timeseries", unit, List.of());
        }

        /** A bar for each series, coloured by what the value stands for: 0 for the first. */
        static Look states(State... states) {
            return new Look("state-timeline", null, List.of(states));
        }
    }

    /** What one value stands for. */
    record State(String word, String colour) {}

    static Panel panel(@Nullable Concern concern, String title, Look look) {
        return new Panel(concern, title, look, THIRD, Map.of(), profile -> true, "No data");
    }

    /** Excludes the series of fleet agents that are cut off from the cluster, or are taking it over from a ready agent. */
    static String trusted(String expression) {
        return "((" + expression + ") unless on (job, instance, watched) (quorumwatch_fleet_cut_off == 1"
                + " or quorumwatch_fleet_cluster_ready == 0 and ignoring (instance, pod)"
                + " (quorumwatch_fleet_cluster_ready == 1 unless quorumwatch_fleet_cut_off == 1)))";
    }

    Panel query(String expression, String legend) {
        Map<String, String> all = new LinkedHashMap<>(queries);
        all.put(expression, legend);
        return new Panel(concern, title, look, width, all, suits, emptyText);
    }

    /** Adds one series per member of the selected cluster, however many agents export it. */
    Panel perMember(String metric) {
        return query("max by (member) (" + metric + "{watched=~'$watched'})", "{{member}}");
    }

    Panel wide() {
        return new Panel(concern, title, look, HALF, queries, suits, emptyText);
    }

    Panel whenEmpty(String text) {
        return new Panel(concern, title, look, width, queries, suits, text);
    }

    Panel onlyIf(Predicate<Profile> test) {
        return new Panel(concern, title, look, width, queries, suits.and(test), emptyText);
    }

    Panel needs(Signal signal) {
        return onlyIf(profile ->
                profile.signals().containsKey(signal) || profile.groupSignals().containsKey(signal));
    }

    Panel needs(Condition condition) {
        return onlyIf(profile -> profile.catalogue().enables(condition));
    }

    /** Returns a copy that selects its cluster with another dashboard variable. */
    Panel selectedBy(String variable) {
        Map<String, String> renamed = new LinkedHashMap<>();
        queries.forEach((expression, legend) -> renamed.put(expression.replace("$watched", "$" + variable), legend));
        return new Panel(concern, title, look, width, renamed, suits, emptyText);
    }

    /** For Grafana, at a place. */
    Map<String, Object> json(int id, Map<String, Object> position) {
        Map<String, Object> panel = new Fields()
                .and("id", id)
                .and("type", look.type())
                .and("title", title)
                .and("datasource", Dashboard.DATASOURCE)
                .and("gridPos", position)
                .and("targets", targets())
                .and("fieldConfig", new Fields().and("defaults", defaults()).and("overrides", List.of()))
                .and("options", options());
        if (look.type().equals("table")) {
            panel.put("transformations", List.of(withoutWhatPrometheusAdds()));
        }
        return panel;
    }

    private List<Map<String, Object>> targets() {
        List<Map<String, Object>> targets = new ArrayList<>();
        boolean table = look.type().equals("table");
        queries.forEach((expression, legend) -> {
            targets.add(new Fields()
                    .and("refId", String.valueOf((char) ('A' + targets.size())))
                    .and("datasource", Dashboard.DATASOURCE)
                    .and("expr", expression)
                    .and("legendFormat", legend)
                    .and("instant", table)
                    .and("range", !table)
                    .and("format", table ? "table" : "time_series"));
        });
        return targets;
    }

    private Map<String, Object> defaults() {
        Map<String, Object> defaults = new Fields().and("noValue", emptyText);
        if (look.unit() != null) {
            defaults.put("unit", look.unit());
            if (look.equals(Look.COUNTS) || look.equals(Look.POSITIONS)) {
                defaults.put("decimals", 0);
            }
            // Interpolation would draw an outage as a gradual change.
            Fields custom = new Fields().and("spanNulls", false).and("lineInterpolation", "stepAfter");
            defaults.put("custom", look.equals(Look.POSITIONS) ? custom : custom.and("axisSoftMin", 0));
        }
        if (!look.states().isEmpty()) {
            Map<String, Object> words = new Fields();
            for (State state : look.states()) {
                int value = words.size();
                words.put(
                        String.valueOf(value),
                        new Fields()
                                .and("text", state.word())
                                .and("color", state.colour())
                                .and("index", value));
            }
            defaults.put("mappings", List.of(new Fields().and("type", "value").and("options", words)));
            defaults.put(
                    "custom",
                    new Fields().and("fillOpacity", 80).and("lineWidth", 0).and("spanNulls", false));
            defaults.put("color", new Fields().and("mode", "fixed").and("fixedColor", "transparent"));
        }
        return defaults;
    }

    private Map<String, Object> options() {
        return switch (look.type()) {
            case "timeseries" ->
                new Fields()
                        .and(
                                "legend",
                                new Fields()
                                        .and("displayMode", "list")
                                        .and("placement", "bottom")
                                        .and("showLegend", true))
                        .and("tooltip", new Fields().and("mode", "multi").and("sort", "desc"));
            case "state-timeline" ->
                new Fields()
                        .and("mergeValues", true)
                        .and("showValue", "never")
                        .and("legend", new Fields().and("showLegend", true));
            default -> new Fields().and("showHeader", true);
        };
    }

    private static Map<String, Object> withoutWhatPrometheusAdds() {
        return new Fields()
                .and("id", "organize")
                .and(
                        "options",
                        new Fields()
                                .and(
                                        "excludeByName",
                                        new Fields()
                                                .and("Time", true)
                                                .and("Value", true)
                                                .and("__name__", true)
                                                .and("job", true)));
    }
}
