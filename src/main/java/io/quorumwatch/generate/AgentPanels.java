package io.quorumwatch.generate;

import static io.quorumwatch.generate.Panel.Look.BYTES_PER_SECOND;
import static io.quorumwatch.generate.Panel.Look.COUNTS;
import static io.quorumwatch.generate.Panel.Look.NUMBERS;
import static io.quorumwatch.generate.Panel.Look.SECONDS;
import static io.quorumwatch.generate.Panel.Look.TABLE;
import static io.quorumwatch.generate.Panel.panel;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.generate.Panel.Look;
import io.quorumwatch.generate.Panel.State;
import java.util.List;

/** Panels on the agents themselves and their fleet. */
final class AgentPanels {

    static final List<Panel> AGENT = List.of(
            panel(null, "Agents", TABLE).query("max by (agent, instance, version) (quorumwatch_info)", ""),
            panel(Concern.WATCHER, "Uptime", SECONDS)
                    .query("time() - quorumwatch_process_start_time_seconds", "{{instance}}"),
            panel(Concern.WATCHER, "Failed scrapes per second", NUMBERS)
                    .query(
                            "max by (watched, result) (rate(quorumwatch_scrapes_total{result!='ok'}[$__rate_interval])) > 0",
                            "{{watched}} {{result}}")
                    .whenEmpty("None reported"),
            panel(null, "Scrape duration, 95th percentile", SECONDS)
                    .query(
                            "histogram_quantile(0.95, sum by (watched, le)"
                                    + " (rate(quorumwatch_scrape_duration_seconds_bucket[$__rate_interval])))",
                            "{{watched}}"),
            panel(null, "Scrape traffic", BYTES_PER_SECOND)
                    .query(
                            "sum by (instance) (rate(quorumwatch_scrape_bytes_total[$__rate_interval]))",
                            "{{instance}}"),
            panel(Concern.WATCHER, "Event loop lag, 99th percentile", SECONDS)
                    .query(
                            "histogram_quantile(0.99, rate(quorumwatch_event_loop_lag_seconds_bucket[$__rate_interval]))",
                            "{{instance}}"),
            panel(null, "Time to detection, 95th percentile", SECONDS)
                    .query(
                            "histogram_quantile(0.95, sum by (condition, le) (quorumwatch_detection_delay_seconds_bucket))",
                            "{{condition}}")
                    .whenEmpty("No condition has fired"),
            panel(Concern.WATCHER, "Notifications in the last hour", COUNTS)
                    .query(
                            "sum by (instance, receiver, result) (increase(quorumwatch_notifications_total[1h]))",
                            "{{instance}} to {{receiver}}: {{result}}")
                    .whenEmpty("None reported"),
            panel(Concern.WATCHER, "Agent faults in the last hour", COUNTS)
                    .query(
                            "increase(quorumwatch_journal_writes_total{result!='ok'}[1h])",
                            "failed journal writes on {{instance}}")
                    .query(
                            "increase(quorumwatch_config_reloads_total{result!='ok'}[1h])",
                            "failed reloads on {{instance}}")
                    .query("increase(quorumwatch_pauses_total[1h])", "pauses on {{instance}}"));

    static final List<Panel> FLEET = List.of(
            panel(
                            null,
                            "Fleet membership",
                            Look.states(
                                    new State("not joined", "red"),
                                    new State("joined", "green"),
                                    new State("configuration differs", "yellow")))
                    .query(
                            "quorumwatch_fleet_joined * (1 + (quorumwatch_fleet_config_mismatches > bool 0))",
                            "{{instance}}")
                    .wide(),
            panel(null, "Fleet size seen by each agent", COUNTS)
                    .query("quorumwatch_fleet_agents", "{{instance}}")
                    .wide(),
            panel(null, "Clusters per agent", COUNTS)
                    .query("count by (instance) (quorumwatch_fleet_cluster_ready)", "{{instance}}"),
            panel(null, "Clusters by number of agents", COUNTS)
                    .query(
                            "count_values('agents', max by (watched) (quorumwatch_fleet_replicas))",
                            "watched by {{agents}}"),
            panel(null, "Clusters that an agent is cut off from", COUNTS)
                    .query("sum by (instance) (quorumwatch_fleet_cut_off)", "{{instance}}"));

    private AgentPanels() {}
}
