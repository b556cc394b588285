package io.quorumwatch.generate;

import static io.quorumwatch.generate.Panel.Look.BYTES_PER_SECOND;
import static io.quorumwatch.generate.Panel.Look.NUMBERS;
import static io.quorumwatch.generate.Panel.Look.SECONDS;
import static io.quorumwatch.generate.Panel.Look.TABLE;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.desk.health.MemberState;
import io.quorumwatch.generate.Panel.Look;
import io.quorumwatch.generate.Panel.State;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the dashboard shows. Where several agents watch the same cluster, the worst that one of them sees. Grafana writes a chosen value of
 * several as a regular expression, also one alone, hence {@code =~}: a name with a dot in it would not be found otherwise.
 */
final class Panels {

    private static final int HALF = 12;
    private static final int THIRD = 8;

    static final List<Panel> CLUSTERS = List.of(
            panel(
                    null,
                    "Health",
                    Look.states(
                            new State("ready", "green"),
                            new State("affected", "yellow"),
                            new State("not ready", "red")),
                    HALF,
                    "max by (watched) (quorumwatch_component_status{status='affected'}"
                            + " or 2 * quorumwatch_component_status{status!~'ready|affected'})",
                    "{{watched}}"),
            panel(
                    null,
                    "Firing conditions",
                    TABLE,
                    HALF,
                    "max by (watched, condition, severity) (quorumwatch_condition_firing) == 1",
                    ""),
            panel(
                    null,
                    "Open incidents",
                    NUMBERS,
                    THIRD,
                    "sum by (severity) (max by (watched, severity) (quorumwatch_incidents_open))",
                    "{{severity}}"),
            panel(
                    null,
                    "Conditions that fired in the last hour",
                    NUMBERS,
                    THIRD,
                    "max by (watched, condition) (increase(quorumwatch_condition_transitions_total{to='firing'}[1h])) > 0",
                    "{{watched}} {{condition}}"),
            panel(
                    Concern.BOND,
                    "Failure tolerance",
                    NUMBERS,
                    THIRD,
                    "min by (watched) (quorumwatch_failure_tolerance)",
                    "{{watched}}"),
            panel(
                    null,
                    "Silenced by maintenance",
                    TABLE,
                    THIRD,
                    "max by (watched, condition) (quorumwatch_condition_planned) == 1",
                    ""),
            panel(
                    Concern.ROUND,
                    "Rounds per minute",
                    NUMBERS,
                    THIRD,
                    "60 * max by (watched) (rate(quorumwatch_rounds_finalized_total[$__rate_interval]))",
                    "{{watched}}"),
            panel(
                    Concern.ROUND,
                    "Participants of the last round",
                    NUMBERS,
                    THIRD,
                    "max by (watched) (quorumwatch_round_participants)",
                    "{{watched}}"));

    static final List<Panel> CLUSTER = List.of(
            panel(Concern.LEADER, "Roles", Look.states(roles()), HALF, roleNumber(), "{{member}}"),
            panel(
                    Concern.MEMBER,
                    "Member availability",
                    Look.states(new State("down", "red"), new State("up", "green")),
                    HALF,
                    "max by (member) (quorumwatch_member_up{watched=~'$watched'})",
                    "{{member}}"),
            panel(
                    Concern.MEMBER,
                    "Time until TLS certificates expire",
                    SECONDS,
                    THIRD,
                    "min by (member) (quorumwatch_member_certificate_expiry_timestamp_seconds{watched=~'$watched'}) - time()",
                    "{{member}}"),
            panel(
                    Concern.LEADER,
                    "Leaders",
                    NUMBERS,
                    THIRD,
                    "max(quorumwatch_leaders{watched=~'$watched'})",
                    "leaders",
                    "max(increase(quorumwatch_leader_changes_total{watched=~'$watched'}[15m]))",
                    "changes in 15 minutes"),
            panel(
                    Concern.BOND,
                    "Connected peers",
                    NUMBERS,
                    THIRD,
                    "min by (member) (quorumwatch_bonds{watched=~'$watched'})",
                    "{{member}}"),
            panel(
                    Concern.BOND,
                    "Peer connections",
                    Look.states(new State("down", "red"), new State("up", "green")),
                    THIRD,
                    "min by (member, peer) (quorumwatch_link_up{watched=~'$watched'})",
                    "{{member}} → {{peer}}"),
            panel(
                    Concern.RAFT,
                    "Committed index",
                    NUMBERS,
                    THIRD,
                    "max by (member) (quorumwatch_raft_commit_index{watched=~'$watched'})",
                    "{{member}}"),
            panel(
                    Concern.RAFT,
                    "Entries behind the leader",
                    NUMBERS,
                    THIRD,
                    "max by (member) (quorumwatch_raft_lag_entries{watched=~'$watched'})",
                    "{{member}}"),
            panel(
                    Concern.RAFT,
                    "Time behind the leader",
                    SECONDS,
                    THIRD,
                    "max by (member) (quorumwatch_raft_lag_seconds{watched=~'$watched'})",
                    "{{member}}"),
            panel(
                    Concern.ROUND,
                    "Time between rounds",
                    SECONDS,
                    THIRD,
                    "histogram_quantile(0.95, sum by (le)"
                            + " (rate(quorumwatch_round_interval_seconds_bucket{watched=~'$watched'}[5m])))",
                    "95th percentile",
                    "min(quorumwatch_round_age_seconds{watched=~'$watched'})",
                    "since the last round"),
            panel(
                    Concern.ATTESTATION,
                    "Time until tickets expire",
                    SECONDS,
                    THIRD,
                    "min by (member) (quorumwatch_attestation_expiry_timestamp_seconds{watched=~'$watched'}) - time()",
                    "{{member}}"),
            panel(
                    Concern.MEMBER,
                    "Node components that are not ready",
                    TABLE,
                    THIRD,
                    "max by (member, component, status) (quorumwatch_node_component_status{watched=~'$watched', status!='ready'})",
                    ""),
            panel(
                    Concern.MEMBER,
                    "Node component cursors",
                    NUMBERS,
                    THIRD,
                    "max by (member, component, cursor) (quorumwatch_node_component_cursor{watched=~'$watched'})",
                    "{{member}} {{component}} {{cursor}}"),
            panel(
                    Concern.MESSAGE,
                    "Chain heads",
                    NUMBERS,
                    THIRD,
                    "max by (member, tag) (quorumwatch_chain_head_block{watched=~'$watched'})",
                    "{{member}} {{tag}}"),
            panel(
                    Concern.MESSAGE,
                    "Message scan lag",
                    SECONDS,
                    THIRD,
                    "max by (member) (quorumwatch_chain_scan_lag_seconds{watched=~'$watched'})",
                    "{{member}}"),
            panel(
                    Concern.MESSAGE,
                    "Scan backlog",
                    NUMBERS,
                    THIRD,
                    "max by (member) (quorumwatch_chain_queued_blocks{watched=~'$watched'})",
                    "queued blocks on {{member}}",
                    "max by (member, reason) (quorumwatch_chain_unchecked_blocks{watched=~'$watched'})",
                    "{{reason}} blocks on {{member}}",
                    "max by (member) (quorumwatch_messages_pending{watched=~'$watched'})",
                    "pending messages on {{member}}"),
            panel(
                    Concern.MESSAGE,
                    "Checked blocks",
                    NUMBERS,
                    THIRD,
                    "max by (member) (quorumwatch_chain_checked_blocks{watched=~'$watched'})",
                    "{{member}}"),
            panel(
                    Concern.MESSAGE,
                    "Messages per second by chain pair",
                    NUMBERS,
                    THIRD,
                    "max by (source_chain, chain, status) (rate(quorumwatch_messages_total{watched=~'$watched'}[$__rate_interval])) > 0",
                    "{{source_chain}} to {{chain}}: {{status}}"),
            panel(
                    Concern.MESSAGE,
                    "Age of a chain's newest block",
                    SECONDS,
                    THIRD,
                    "max by (member) (quorumwatch_chain_head_age_seconds{watched=~'$watched'})",
                    "{{member}}"),
            panel(
                    Concern.MESSAGE,
                    "Messages between chains",
                    NUMBERS,
                    THIRD,
                    "max by (member) (quorumwatch_messages_open{watched=~'$watched'})",
                    "open on {{member}}",
                    "max by (member) (quorumwatch_messages_invalid{watched=~'$watched'})",
                    "invalid on {{member}}"),
            panel(
                    Concern.WATCHER,
                    "Oldest signals",
                    SECONDS,
                    THIRD,
                    "topk(5, min by (signal) (quorumwatch_signal_age_seconds{watched=~'$watched'}))",
                    "{{signal}}"));

    static final List<Panel> AGENT = List.of(
            panel(null, "Agents", TABLE, THIRD, "quorumwatch_info", ""),
            panel(
                    Concern.WATCHER,
                    "Uptime",
                    SECONDS,
                    THIRD,
                    "time() - quorumwatch_process_start_time_seconds",
                    "{{instance}}"),
            panel(
                    Concern.WATCHER,
                    "Failed scrapes per second",
                    NUMBERS,
                    THIRD,
                    "sum by (watched, result) (rate(quorumwatch_scrapes_total{result!='ok'}[$__rate_interval])) > 0",
                    "{{watched}} {{result}}"),
            panel(
                    null,
                    "Scrape duration, 95th percentile",
                    SECONDS,
                    THIRD,
                    "histogram_quantile(0.95, sum by (watched, le)"
                            + " (rate(quorumwatch_scrape_duration_seconds_bucket[5m])))",
                    "{{watched}}"),
            panel(
                    null,
                    "Scrape traffic",
                    BYTES_PER_SECOND,
                    THIRD,
                    "sum by (watched) (rate(quorumwatch_scrape_bytes_total[$__rate_interval]))",
                    "{{watched}}"),
            panel(
                    Concern.WATCHER,
                    "Event loop: lag and pauses",
                    SECONDS,
                    THIRD,
                    "histogram_quantile(0.99, sum by (instance, le)"
                            + " (rate(quorumwatch_event_loop_lag_seconds_bucket[5m])))",
                    "lag of {{instance}}, 99th percentile",
                    "increase(quorumwatch_pauses_total[5m])",
                    "pauses of {{instance}}"),
            panel(
                    null,
                    "Time to detection, 95th percentile",
                    SECONDS,
                    THIRD,
                    "histogram_quantile(0.95, sum by (condition, le)"
                            + " (increase(quorumwatch_detection_delay_seconds_bucket[1d])))",
                    "{{condition}}"),
            panel(
                    Concern.WATCHER,
                    "Notifications in the last hour",
                    NUMBERS,
                    THIRD,
                    "sum by (receiver, result) (increase(quorumwatch_notifications_total[1h]))",
                    "{{receiver}} {{result}}"),
            panel(
                    Concern.WATCHER,
                    "Journal and configuration in the last hour",
                    NUMBERS,
                    THIRD,
                    "sum by (result) (increase(quorumwatch_journal_writes_total[1h]))",
                    "journal writes {{result}}",
                    "sum by (result) (increase(quorumwatch_config_reloads_total[1h]))",
                    "reloads {{result}}"));

    private Panels() {}

    private static Panel panel(
            @Nullable Concern concern, String title, Look look, int width, String... expressionsAndLegends) {
        Map<String, String> queries = new LinkedHashMap<>();
        for (int i = 0; i < expressionsAndLegends.length; i += 2) {
            queries.put(expressionsAndLegends[i], expressionsAndLegends[i + 1]);
        }
        return new Panel(concern, title, look, width, queries);
    }

    private static State[] roles() {
        return Arrays.stream(MemberState.values())
                .map(role -> new State(role.word().replace('_', ' '), colour(role)))
                .toArray(State[]::new);
    }

    private static String colour(MemberState role) {
        return switch (role) {
            case LEADER -> "blue";
            case FOLLOWER -> "green";
            case CANDIDATE, CATCHING_UP, BOOTING -> "yellow";
            case HUNG -> "red";
            case UNKNOWN -> "text";
        };
    }

    /** The number of each member's present role; the metric has a series for each role, of which one is 1. */
    private static String roleNumber() {
        return Arrays.stream(MemberState.values())
                .map(role ->
                        role.ordinal() + " * quorumwatch_member_role{watched=~'$watched', role='" + role.word() + "'}")
                .collect(Collectors.joining(" or ", "max by (member) (", ")"));
    }
}
