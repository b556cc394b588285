package io.quorumwatch.cli.demo.simulation;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;

/**
 * Writes what happens to simulated members as the lines that real ones write, as text without colour (facts, section 4). A kill writes nothing,
 * as {@code kill -9} does. Safe for any thread.
 */
public final class MemberLog {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** The name that zipnet prints for the universe, and its whole id, which some of mosaik's lines carry. */
    private static final String USUAL_NAME = "mosaik.universe";

    private static final String USUAL_ID = "b82b6f3b4a1e53d2d56523f5a7b1974e3842ac37a068cc302286065a8853cf43";

    private static final String SERVER = "zipnet_node::roles::server";
    private static final String AGGREGATOR = "zipnet_node::roles::aggregator";
    private static final String CLIENT = "zipnet_node::roles::client";
    private static final String WORKER = "mosaik::groups::group::worker";
    private static final String BOND = "mosaik::groups::bond";
    private static final String BOND_WORKER = "mosaik::groups::bond::worker";
    private static final String CANDIDATE = "mosaik::groups::raft::candidate";
    private static final String ROLE = "mosaik::groups::raft::role";
    private static final String FOLLOWER = "mosaik::groups::raft::follower";

    private MemberLog() {}

    /** How a line of one kind is made; the names of its fields, separated by spaces, in mosaik's own order, which differs from line to line. */
    private record Form(String level, String target, String message, String fields) {}

    /** The line that the event's member writes, without its end. */
    public static String line(CommitteeEvent event) {
        Form form = form(event);
        StringBuilder line = new StringBuilder(TIME.format(event.at()))
                .append(" ".repeat(6 - form.level().length()))
                .append(form.level() + " " + form.target() + ": " + form.message());
        for (String field : form.fields().split(" ", -1)) {
            line.append(' ').append(field.split(":", 2)[0]).append('=').append(value(field, event));
        }
        return line.toString();
    }

    private static Form form(CommitteeEvent event) {
        return switch (event.kind()) {
            case NODE_UP ->
                new Form("INFO", "zipnet_node::roles::common", "zipnet up:", "network:name instance peer:cut role");
            case GROUPS_JOINED ->
                new Form(
                        "INFO",
                        SERVER,
                        "joined groups",
                        "instance committee_group broadcasts_group servers_group clients_group");
            case JOINING -> new Form("INFO", WORKER, "joining", "group network");
            case BOND_ESTABLISHED -> new Form("DEBUG", WORKER, "bond established", "id peer group network");
            case BOND_TERMINATED -> new Form("DEBUG", WORKER, "bond terminated", "id group peer network reason");
            case HEARTBEAT_FAILED ->
                new Form(
                        "WARN", BOND_WORKER, "heartbeat failed: too many missed heartbeats", "network:full peer group");
            case REFUSED_AS_UNAUTHORIZED ->
                new Form("WARN", BOND, "remote peer rejected: unauthorized", "network peer group");
            case PEER_REJECTED -> new Form("DEBUG", BOND, "rejecting bond: unauthorized", "network peer group");
            case TICKET_EXPIRED -> new Form("DEBUG", BOND_WORKER, "ticket expired", "peer network:full group");
            case ELECTION_STARTED ->
                new Form("DEBUG", CANDIDATE, "starting new leader elections", "term log group network");
            case ELECTION_WON ->
                new Form("DEBUG", CANDIDATE, "quorum reached, becoming leader", "term group network votes");
            case QUORUM_NOT_REACHED ->
                new Form("DEBUG", CANDIDATE, "quorum not reached", "term group network committee_size votes");
            case STEPPING_DOWN ->
                new Form("DEBUG", ROLE, "stepping down to follower", "group network old_term new_term");
            case FOLLOWING ->
                Objects.equals(event.fields().get("old_term"), event.fields().get("new_term"))
                        ? new Form("DEBUG", ROLE, "stepping down and following", "leader term:new group network")
                        : new Form("DEBUG", ROLE, "following", "leader old_term new_term group network");
            case RIVAL_LEADER ->
                new Form(
                        "WARN",
                        ROLE,
                        "rival group leader detected",
                        "term other_leader other_leader_log local_log group network");
            case SYNC_STARTED ->
                new Form("INFO", FOLLOWER, "starting state sync", "leader_pos local_pos term group network");
            case SYNC_COMPLETED ->
                new Form("INFO", FOLLOWER, "state sync complete, back online", "log_at term group network");
            case ROUND_OPENED -> new Form("INFO", SERVER, "opening round", "instance round participants");
            case PARTIAL_SUBMITTED -> new Form("INFO", SERVER, "submitted partial", "instance round");
            case ROUND_FINALIZED -> new Form("INFO", SERVER, "round finalized", "instance round participants servers");
            case AGGREGATE_SUBMITTED -> new Form("INFO", SERVER, "SubmitAggregate", "instance round");
            case AGGREGATE_FORWARDED ->
                new Form("INFO", AGGREGATOR, "forwarded aggregate", "instance round participants");
            case CLIENT_REGISTERED -> new Form("INFO", AGGREGATOR, "registering client bundle", "instance client");
            case ENVELOPE_SEALED -> new Form("INFO", CLIENT, "sealed envelope", "instance round");
        };
    }

    /** A suffix after a colon selects another value for a field of the same name. */
    private static String value(String field, CommitteeEvent event) {
        return switch (field) {
            case "instance" -> CommitteeOptions.INSTANCE;
            case "network" -> CommitteeOptions.NETWORK;
            case "network:full" -> USUAL_ID;
            case "network:name" -> USUAL_NAME;
            case "peer:cut" -> event.fields().get("peer") + "...";
            case "term:new" -> String.valueOf(event.fields().get("new_term"));
            case "role" -> "server";
            case "group" -> event.group();
            case "votes" -> "\"" + event.fields().get(field) + "\"";
            default -> String.valueOf(event.fields().get(field));
        };
    }
}
