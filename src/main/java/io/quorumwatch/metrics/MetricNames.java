package io.quorumwatch.metrics;

import java.util.List;

/**
 * Every family of metrics that the agent exports about what it watches and about itself: the contract with dashboards and alert rules.
 * Families may be added; released names, types and labels must not change.
 *
 * <p>A series exists only while its number is known. Families of a part that is not running are not exported at all.
 */
public enum MetricNames {
    INFO(Type.GAUGE, "info", "Version and name of this agent; always 1.", "version", "agent"),
    PROCESS_START_TIME(
            Type.GAUGE, "process_start_time_seconds", "Start time of the agent in seconds since the Unix epoch."),
    CLUSTER_INFO(Type.GAUGE, "cluster_info", "Profile of the cluster; always 1.", "watched", "profile"),
    CLUSTER_LABELS(
            Type.GAUGE,
            "cluster_labels_info",
            "Has each configured label of the cluster; always 1. Absent without labels.",
            "watched"),
    COMPONENT_STATUS(
            Type.GAUGE,
            "component_status",
            "1 for the current /health status of the component, 0 for other statuses. The agent's own components have watched=agent.",
            "watched",
            "component",
            "status"),
    CONDITION_FIRING(
            Type.GAUGE,
            "condition_firing",
            "1 if the condition is firing, otherwise 0. Absent while the condition cannot be evaluated.",
            "watched",
            "condition",
            "severity"),
    CONDITION_TRANSITIONS(
            Type.COUNTER,
            "condition_transitions_total",
            "State transitions of the condition, summed over all members and peer connections.",
            "watched",
            "condition",
            "to"),
    CONDITION_PLANNED(
            Type.GAUGE,
            "condition_planned",
            "1 if maintenance silences every firing instance of the condition, otherwise 0. Absent unless it is firing in an open incident.",
            "watched",
            "condition"),
    CONDITION_SUBJECT(
            Type.GAUGE,
            "condition_subject",
            "1 for each member or peer connection for which the condition is firing outside maintenance; at most 10 per condition.",
            "watched",
            "condition",
            "subject"),
    SERVICE_SECONDS(
            Type.COUNTER,
            "service_seconds_total",
            "Time that the cluster has spent in each state: serving, not-serving or unknown.",
            "watched",
            "state"),
    ANSWER(
            Type.GAUGE,
            "answer",
            "Current answer to a question of the profile: yes, warning, no or unknown; always 1.",
            "watched",
            "question",
            "state"),
    ANSWER_FIGURE(
            Type.GAUGE,
            "answer_figure",
            "Value of a signal, rule or parameter that an answer shows. Durations are in seconds.",
            "watched",
            "figure"),
    MEMBER_UP(
            Type.GAUGE, "member_up", "1 if the last scrape of the member succeeded, otherwise 0.", "watched", "member"),
    MEMBER_SERVING(
            Type.GAUGE,
            "member_serving",
            "1 if the member serves, 0 if it fails, is degraded or is unknown.",
            "watched",
            "member"),
    MEMBER_ROLE(
            Type.GAUGE,
            "member_role",
            "1 for the current role of the member, 0 for other roles.",
            "watched",
            "member",
            "role"),
    MEMBER_ELECTOR(
            Type.GAUGE,
            "member_elector",
            "1 if the member runs the elections for its cluster, otherwise 0.",
            "watched",
            "member"),
    LEADERS(Type.GAUGE, "leaders", "Number of leaders in the latest scrapes. Absent when unknown.", "watched"),
    LEADER_CHANGES(
            Type.COUNTER,
            "leader_changes_total",
            "Leader changes since the agent started monitoring the cluster.",
            "watched"),
    BONDS(Type.GAUGE, "bonds", "Active peer connections of the member.", "watched", "member"),
    LINK_UP(
            Type.GAUGE,
            "link_up",
            "1 if the member is connected to the peer, otherwise 0. Requires per-peer metrics from the member.",
            "watched",
            "member",
            "peer"),
    FAILURE_TOLERANCE(
            Type.GAUGE,
            "failure_tolerance",
            "Additional member failures that the cluster can tolerate and still serve, whichever members fail; 0 if it has none to spare.",
            "watched"),
    RAFT_COMMIT_INDEX(
            Type.GAUGE,
            "raft_commit_index",
            "Highest committed log index reported by the member.",
            "watched",
            "member"),
    RAFT_LAG_ENTRIES(
            Type.GAUGE,
            "raft_lag_entries",
            "Log entries by which the member trails the leader, adjusted for the time between scrapes.",
            "watched",
            "member"),
    RAFT_LAG(
            Type.GAUGE,
            "raft_lag_seconds",
            "Time since the leader was at the member's current index.",
            "watched",
            "member"),
    WAL_FSYNC(
            Type.GAUGE,
            "wal_fsync_latency_seconds",
            "Recent 99th percentile of the member's write-ahead log fsync latency.",
            "watched",
            "member"),
    BACKEND_COMMIT(
            Type.GAUGE,
            "backend_commit_latency_seconds",
            "Recent 99th percentile of the member's backend commit latency.",
            "watched",
            "member"),
    DATABASE_SIZE(Type.GAUGE, "database_size_bytes", "Size of the member's database.", "watched", "member"),
    DATABASE_QUOTA(Type.GAUGE, "database_quota_bytes", "Size limit of the member's database.", "watched", "member"),
    ROUNDS_FINALIZED(Type.COUNTER, "rounds_finalized_total", "Rounds finalized.", "watched"),
    ROUND_AGE(Type.GAUGE, "round_age_seconds", "Time since the last round was finalized.", "watched"),
    ROUND_INTERVAL(
            Type.HISTOGRAM,
            "round_interval_seconds",
            "Time between finalized rounds. Rounds observed together are recorded at their mean interval.",
            "watched"),
    ROUND_PARTICIPANTS(Type.GAUGE, "round_participants", "Participants of the last finalized round.", "watched"),
    CLIENTS_REGISTERED(Type.GAUGE, "clients_registered", "Size of the member's client registry.", "watched", "member"),
    ATTESTATION_EXPIRY(
            Type.GAUGE,
            "attestation_expiry_timestamp_seconds",
            "Expiry time of the member's attestation ticket in seconds since the Unix epoch.",
            "watched",
            "member"),
    CERTIFICATE_EXPIRY(
            Type.GAUGE,
            "member_certificate_expiry_timestamp_seconds",
            "Expiry time of the TLS certificate last presented by the member, in seconds since the Unix epoch.",
            "watched",
            "member"),
    BACKUP_AGE(
            Type.GAUGE,
            "backup_age_seconds",
            "Age of the latest backup, whose content is not checked. Absent while none is known.",
            "watched"),
    CHAIN_HEAD_AGE(
            Type.GAUGE,
            "chain_head_age_seconds",
            "Age of the chain's latest block at the last poll.",
            "watched",
            "member"),
    MESSAGES_OPEN(
            Type.GAUGE,
            "messages_open",
            "Cross-chain messages executed on the member's chain that are not yet settled.",
            "watched",
            "member"),
    MESSAGES_INVALID(
            Type.GAUGE,
            "messages_invalid",
            "Unsettled cross-chain messages that failed validation.",
            "watched",
            "member"),
    INCIDENTS_OPEN(Type.GAUGE, "incidents_open", "Open incidents.", "watched", "severity"),
    SCRAPES(Type.COUNTER, "scrapes_total", "Member scrapes by result.", "watched", "result"),
    SCRAPE_DURATION(
            Type.HISTOGRAM,
            "scrape_duration_seconds",
            "Duration of member scrapes, including failed scrapes.",
            "watched"),
    WRITE_CHECK_DURATION(
            Type.HISTOGRAM,
            "write_check_duration_seconds",
            "Duration of write checks, including those that failed.",
            "watched"),
    SCRAPE_BYTES(
            Type.COUNTER,
            "scrape_bytes_total",
            "Response bytes received from members, before decompression.",
            "watched"),
    SIGNAL_AGE(
            Type.GAUGE,
            "signal_age_seconds",
            "Time since any member of the cluster last reported the signal.",
            "watched",
            "signal"),
    CHAIN_HEAD(
            Type.GAUGE,
            "chain_head_block",
            "Number of the latest, safe or finalized block.",
            "watched",
            "member",
            "chain",
            "tag"),
    CHAIN_SCAN_LAG(
            Type.GAUGE,
            "chain_scan_lag_seconds",
            "Estimated age of the oldest block that is waiting to be scanned for messages.",
            "watched",
            "member",
            "chain"),
    CHAIN_CHECKED_BLOCKS(
            Type.GAUGE,
            "chain_checked_blocks",
            "Blocks scanned for messages since monitoring began.",
            "watched",
            "member",
            "chain"),
    CHAIN_QUEUED_BLOCKS(
            Type.GAUGE,
            "chain_queued_blocks",
            "Blocks waiting to be scanned for messages.",
            "watched",
            "member",
            "chain"),
    CHAIN_UNCHECKED_BLOCKS(
            Type.GAUGE,
            "chain_unchecked_blocks",
            "Blocks that could not be checked, by reason.",
            "watched",
            "member",
            "chain",
            "reason"),
    MESSAGES(
            Type.COUNTER,
            "messages_total",
            "Cross-chain messages that entered the status, by executing and source chain.",
            "watched",
            "member",
            "chain",
            "source_chain",
            "status"),
    MESSAGES_PENDING(
            Type.GAUGE,
            "messages_pending",
            "Cross-chain messages waiting to be verified.",
            "watched",
            "member",
            "chain"),
    NODE_COMPONENT_STATUS(
            Type.GAUGE,
            "node_component_status",
            "Current status of a component in the member's own health check; always 1.",
            "watched",
            "member",
            "component",
            "status"),
    NODE_COMPONENT_CURSOR(
            Type.GAUGE,
            "node_component_cursor",
            "Block, batch or chunk number that a component reports in the member's own health check.",
            "watched",
            "member",
            "component",
            "cursor"),
    FLEET_AGENTS(Type.GAUGE, "fleet_agents", "Live agents known to this agent, including itself."),
    FLEET_JOINED(Type.GAUGE, "fleet_joined", "1 if this agent has joined its fleet, otherwise 0."),
    FLEET_CONFIG_MISMATCHES(
            Type.GAUGE, "fleet_config_mismatches", "Live agents whose configuration differs from this agent's."),
    FLEET_REPLICAS(
            Type.GAUGE,
            "fleet_replicas",
            "Live agents that watch the cluster. Every agent exports it for every cluster.",
            "watched"),
    FLEET_CLUSTER_READY(
            Type.GAUGE, "fleet_cluster_ready", "0 while this agent is taking over the cluster, then 1.", "watched"),
    FLEET_CUT_OFF(
            Type.GAUGE,
            "fleet_cut_off",
            "1 if this agent cannot reach a cluster that another agent can, otherwise 0.",
            "watched"),
    EVENT_LOOP_LAG(Type.HISTOGRAM, "event_loop_lag_seconds", "Timer delay on the agent's event loops."),
    PAUSES(Type.COUNTER, "pauses_total", "Pauses of the agent process that lasted two seconds or longer."),
    DETECTION_DELAY(
            Type.HISTOGRAM,
            "detection_delay_seconds",
            "Time from a condition becoming true until it fired, including the pending period.",
            "condition"),
    NOTIFICATIONS(
            Type.COUNTER,
            "notifications_total",
            "Notification delivery attempts by receiver and result.",
            "receiver",
            "result"),
    ALERTMANAGER_DELIVERING(
            Type.GAUGE,
            "alertmanager_delivering",
            "1 if this agent delivers the cluster's alerts for the audience to an Alertmanager, otherwise 0.",
            "watched",
            "audience"),
    GUARD_DECISIONS(
            Type.COUNTER,
            "guard_decisions_total",
            "Pod deletions and evictions that the Kubernetes guard allowed, refused, warned of or failed to decide, without dry runs.",
            "watched",
            "decision",
            "reason"),
    JOURNAL_WRITES(Type.COUNTER, "journal_writes_total", "Journal writes by result.", "result"),
    CONFIG_RELOADS(Type.COUNTER, "config_reloads_total", "Configuration reloads by result.", "result");

    /** What all names begin with. */
    public static final String PREFIX = "quorumwatch_";

    /**
     * The kinds of families, by the words of the exposition format. The {@code _info} families are gauges, because the OpenTelemetry
     * Collector drops that suffix from a family of OpenMetrics' type {@code info}.
     */
    enum Type {
        GAUGE,
        COUNTER,
        HISTOGRAM
    }

    private final Type type;
    private final String fullName;
    private final String help;
    private final List<String> labels;

    MetricNames(Type type, String name, String help, String... labels) {
        this.type = type;
        this.fullName = PREFIX + name;
        this.help = help;
        this.labels = List.of(labels);
    }

    Type type() {
        return type;
    }

    /** The name as it stands in queries, prefix and {@code _total} included. */
    public String fullName() {
        return fullName;
    }

    /** The name in a registry. The exposition writers append the suffix of a counter. */
    String baseName() {
        return fullName.replaceFirst("_total$", "");
    }

    /** The names of its labels, in the order in which their values are passed. */
    public List<String> labels() {
        return labels;
    }

    /** One sentence for people; without line breaks. */
    public String help() {
        return help;
    }
}
