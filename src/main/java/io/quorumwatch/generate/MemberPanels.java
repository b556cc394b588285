package io.quorumwatch.generate;

import static io.quorumwatch.generate.Panel.Look.BYTES;
import static io.quorumwatch.generate.Panel.Look.COUNTS;
import static io.quorumwatch.generate.Panel.Look.SECONDS;
import static io.quorumwatch.generate.Panel.panel;
import static io.quorumwatch.generate.Panel.trusted;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.generate.Panel.Look;
import io.quorumwatch.generate.Panel.State;
import io.quorumwatch.health.MemberState;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Panels on one cluster's members, consensus and storage. Grafana expands a cluster variable to a regular expression. */
final class MemberPanels {

    private static final Look UP_OR_DOWN = Look.states(new State("down", "red"), new State("up", "green"));

    static final List<Panel> STATUS = List.of(
            panel(Concern.LEADER, "Roles", Look.states(roles()))
                    .query(roleNumber(), "{{member}}")
                    .onlyIf(profile -> !profile.electoralRoles().isEmpty())
                    .wide(),
            panel(Concern.MEMBER, "Member availability", UP_OR_DOWN)
                    .perMember("quorumwatch_member_up")
                    .wide(),
            panel(
                            Concern.MEMBER,
                            "Members serving clients",
                            Look.states(new State("not serving", "red"), new State("serving", "green")))
                    .perMember("quorumwatch_member_serving")
                    .wide());

    static final List<Panel> DETAILS = List.of(
            panel(Concern.RAFT, "Entries behind the leader", COUNTS)
                    .perMember("quorumwatch_raft_lag_entries")
                    .needs(Condition.MEMBER_LAGGING),
            panel(Concern.RAFT, "WAL fsync latency, 99th percentile", SECONDS)
                    .perMember("quorumwatch_wal_fsync_latency_seconds")
                    .needs(Signal.FSYNC_P99),
            panel(Concern.RAFT, "Database size", BYTES)
                    .perMember("quorumwatch_database_size_bytes")
                    .needs(Signal.DATABASE_BYTES),
            panel(Concern.RAFT, "Time behind the leader", SECONDS)
                    .perMember("quorumwatch_raft_lag_seconds")
                    .needs(Condition.MEMBER_LAGGING),
            panel(Concern.RAFT, "Backend commit latency, 99th percentile", SECONDS)
                    .perMember("quorumwatch_backend_commit_latency_seconds")
                    .needs(Signal.BACKEND_COMMIT_P99),
            panel(Concern.RAFT, "Database quota used", Look.lines("percentunit"))
                    .query(
                            "max by (member) (quorumwatch_database_size_bytes{watched=~'$watched'}"
                                    + " / (quorumwatch_database_quota_bytes{watched=~'$watched'} > 0))",
                            "{{member}}")
                    .needs(Signal.DATABASE_QUOTA_BYTES),
            panel(Concern.LEADER, "Leaders", COUNTS)
                    .query("max" + trusted("quorumwatch_leaders{watched=~'$watched'}"), "leaders")
                    .query(
                            "round(max(increase(quorumwatch_leader_changes_total{watched=~'$watched'}[15m])))",
                            "changes in 15 minutes")
                    .needs(Condition.LEADER_ABSENT),
            panel(Concern.BOND, "Connected peers", COUNTS)
                    .query("min by (member) (quorumwatch_bonds{watched=~'$watched'})", "{{member}}")
                    .needs(Signal.BONDS),
            panel(Concern.BOND, "Peer connections", UP_OR_DOWN)
                    .query("min by (member, peer) (quorumwatch_link_up{watched=~'$watched'})", "{{member}} → {{peer}}")
                    .needs(Signal.BONDS)
                    .whenEmpty("No per-peer metrics"),
            panel(Concern.RAFT, "Committed index", Look.POSITIONS)
                    .perMember("quorumwatch_raft_commit_index")
                    .needs(Signal.COMMIT_INDEX),
            panel(Concern.MEMBER, "Time until TLS certificates expire", SECONDS)
                    .query(
                            "min by (member) (quorumwatch_member_certificate_expiry_timestamp_seconds{watched=~'$watched'}) - time()",
                            "{{member}}")
                    .whenEmpty("No TLS certificates observed"),
            panel(Concern.WATCHER, "Oldest signals", SECONDS)
                    .query(
                            "topk(5, min by (signal) (quorumwatch_signal_age_seconds{watched=~'$watched'}))",
                            "{{signal}}"));

    private MemberPanels() {}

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
        List<MemberState> roles = List.of(MemberState.values());
        return "max by (member) "
                + trusted(roles.stream()
                        .map(role -> roles.indexOf(role) + " * quorumwatch_member_role{watched=~'$watched', role='"
                                + role.word() + "'}")
                        .collect(Collectors.joining(" or ")));
    }
}
