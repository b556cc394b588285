package io.quorumwatch.generate;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Question;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.source.scrape.reader.PageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One dashboard panel, as declared in {@code panels.yaml}.
 *
 * @param title also its name in the runbook
 * @param concern the concern whose runbook entries refer to it
 * @param needs what a profile must provide for the panel to have data
 * @param style a key of {@code grafana.yaml}
 * @param unit a Grafana unit, for a style that has none
 * @param states the colour of each state by its name; the first state is the value 0
 * @param wide whether it takes half of the dashboard's width instead of a third
 * @param empty the text shown when the queries return nothing
 */
record Panel(
        String title,
        @Nullable Concern concern,
        @Nullable Needs needs,
        String style,
        @Nullable String unit,
        @Nullable Map<String, String> states,
        boolean wide,
        @Nullable String empty,
        List<Query> queries) {

    /** A profile must meet every requirement that is set. */
    record Needs(
            @Nullable Signal signal,
            @Nullable Condition condition,
            @Nullable PageFormat format,
            @Nullable String figure,
            boolean elections) {

        boolean metBy(Profile profile) {
            return (signal == null
                            || profile.signals().containsKey(signal)
                            || profile.groupSignals().containsKey(signal))
                    && (condition == null || profile.catalogue().enables(condition))
                    && (format == null || profile.format() == format)
                    && (figure == null
                            || Question.of(profile.catalogue()).stream()
                                    .flatMap(Question::ownValues)
                                    .anyMatch(figure::equals))
                    && (!elections || !profile.electoralRoles().isEmpty());
        }
    }

    record Query(String expr, @Nullable String legend) {

        /** Excludes the series of fleet agents that are cut off from the cluster, or are taking it over from a ready agent. */
        private static final String TRUSTED = "(($1) unless on (job, instance, watched) (quorumwatch_fleet_cut_off == 1"
                + " or quorumwatch_fleet_cluster_ready == 0 and ignoring (instance, pod)"
                + " (quorumwatch_fleet_cluster_ready == 1 unless quorumwatch_fleet_cut_off == 1)))";

        Query {
            expr = expr.replaceAll("trusted<([^>]+)>", TRUSTED);
        }
    }

    boolean suits(Profile profile) {
        return needs == null || needs.metBy(profile);
    }

    /** In the 24 columns of a dashboard. */
    int width() {
        return wide ? 12 : 8;
    }

    /** Returns Grafana's form of the panel; {@code variable} is the dashboard variable that selects its cluster, if any. */
    Map<String, Object> json(int id, Map<String, Object> position, @Nullable String variable) {
        PanelLibrary.Style drawn = PanelLibrary.style(style);
        Fields panel = new Fields()
                .and("id", id)
                .and("type", drawn.type())
                .and("title", title)
                .and("datasource", Dashboard.DATASOURCE)
                .and("gridPos", position)
                .and("targets", targets(drawn.type().equals("table"), variable))
                .and(
                        "fieldConfig",
                        new Fields().and("defaults", defaults(drawn)).and("overrides", List.of()))
                .and("options", drawn.options());
        return drawn.transformations() == null ? panel : panel.and("transformations", drawn.transformations());
    }

    private List<Fields> targets(boolean table, @Nullable String variable) {
        List<Fields> targets = new ArrayList<>();
        for (Query query : queries) {
            targets.add(new Fields()
                    .and("refId", String.valueOf((char) ('A' + targets.size())))
                    .and("datasource", Dashboard.DATASOURCE)
                    .and("expr", variable == null ? query.expr() : query.expr().replace("$watched", "$" + variable))
                    .and("legendFormat", Objects.requireNonNullElse(query.legend(), ""))
                    .and("instant", table)
                    .and("range", !table)
                    .and("format", table ? "table" : "time_series"));
        }
        return targets;
    }

    private Fields defaults(PanelLibrary.Style drawn) {
        Fields defaults = new Fields().and("noValue", Objects.requireNonNullElse(empty, "No data"));
        if (unit != null) {
            defaults.put("unit", unit);
        }
        if (states != null) {
            Fields options = new Fields();
            states.forEach((name, colour) -> options.put(
                    String.valueOf(options.size()),
                    new Fields().and("text", name).and("color", colour).and("index", options.size())));
            defaults.put("mappings", List.of(new Fields().and("type", "value").and("options", options)));
        }
        defaults.putAll(drawn.defaults());
        return defaults;
    }
}
