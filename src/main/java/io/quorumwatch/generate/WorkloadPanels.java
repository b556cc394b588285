package io.quorumwatch.generate;

import static io.quorumwatch.generate.Panel.Look.COUNTS;
import static io.quorumwatch.generate.Panel.Look.NUMBERS;
import static io.quorumwatch.generate.Panel.Look.SECONDS;
import static io.quorumwatch.generate.Panel.Look.TABLE;
import static io.quorumwatch.generate.Panel.panel;
import static io.quorumwatch.generate.Panel.trusted;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.generate.Panel.Look;
import io.quorumwatch.source.scrape.PageFormat;
import java.util.List;

/** Panels on the work of one cluster: rounds, node components or cross-chain messages. */
final class WorkloadPanels {

    static final List<Panel> ALL = List.of(
            rounds("Rounds per minute", NUMBERS)
                    .query(
                            "60 * max(rate(quorumwatch_rounds_finalized_total{watched=~'$watched'}[$__rate_interval]))",
                            "rounds"),
            // The gauge keeps its value during a stall, which must show as a gap.
            rounds("Participants of the last round", COUNTS)
                    .query(
                            "max(quorumwatch_round_participants{watched=~'$watched'} unless on (job, instance, watched)"
                                    + " quorumwatch_condition_firing{condition='round-stall'} == 1)",
                            "participants"),
            rounds("Time between rounds", SECONDS)
                    .query(
                            "max(histogram_quantile(0.95,"
                                    + " rate(quorumwatch_round_interval_seconds_bucket{watched=~'$watched'}[$__rate_interval])))",
                            "95th percentile")
                    .query("min(quorumwatch_round_age_seconds{watched=~'$watched'})", "since the last round"),
            panel(Concern.ATTESTATION, "Time until tickets expire", SECONDS)
                    .query(
                            "min by (member) (quorumwatch_attestation_expiry_timestamp_seconds{watched=~'$watched'}) - time()",
                            "{{member}}")
                    .needs(Signal.ATTESTATION_EXPIRY)
                    .whenEmpty("No ticket expiry reported"),
            components("Node components that are not ready", TABLE)
                    .query(
                            "max by (member, component, status) (quorumwatch_node_component_status{watched=~'$watched', status!='ready'})",
                            "")
                    .whenEmpty("None reported"),
            components("Node component cursors", Look.POSITIONS)
                    .query(
                            "max by (member, component, cursor) (quorumwatch_node_component_cursor{watched=~'$watched'})",
                            "{{member}} {{component}} {{cursor}}"),
            messages("Messages per second by chain pair", NUMBERS)
                    .query(
                            "max by (source_chain, chain, status) (rate(quorumwatch_messages_total{watched=~'$watched'}[$__rate_interval]))",
                            "{{source_chain}} to {{chain}}: {{status}}")
                    .whenEmpty("No messages observed"),
            messages("Messages between chains", COUNTS)
                    .query("max by (member) (quorumwatch_messages_open{watched=~'$watched'})", "open on {{member}}")
                    .query(
                            "max by (member) (quorumwatch_messages_invalid{watched=~'$watched'})",
                            "invalid on {{member}}"),
            messages("Message scan lag", SECONDS)
                    .query(
                            "max by (member) " + trusted("quorumwatch_chain_scan_lag_seconds{watched=~'$watched'}"),
                            "{{member}}"),
            messages("Scan backlog", COUNTS)
                    .query(
                            "max by (member) (quorumwatch_chain_queued_blocks{watched=~'$watched'})",
                            "queued blocks on {{member}}")
                    .query(
                            "max by (member, reason) (quorumwatch_chain_unchecked_blocks{watched=~'$watched'})",
                            "{{reason}} blocks on {{member}}")
                    .query(
                            "max by (member) (quorumwatch_messages_pending{watched=~'$watched'})",
                            "pending messages on {{member}}"),
            messages("Checked blocks", COUNTS).perMember("quorumwatch_chain_checked_blocks"),
            messages("Chain heads", Look.POSITIONS)
                    .query(
                            "max by (member, tag) (quorumwatch_chain_head_block{watched=~'$watched'})",
                            "{{member}} {{tag}}"),
            messages("Age of a chain's newest block", SECONDS).perMember("quorumwatch_chain_head_age_seconds"));

    private WorkloadPanels() {}

    private static Panel rounds(String title, Look look) {
        return panel(Concern.ROUND, title, look).needs(Condition.ROUND_STALL);
    }

    private static Panel components(String title, Look look) {
        return panel(Concern.MEMBER, title, look).onlyIf(profile -> profile.format() == PageFormat.HEALTH);
    }

    private static Panel messages(String title, Look look) {
        return panel(Concern.MESSAGE, title, look).needs(Signal.MESSAGES_OPEN);
    }
}
