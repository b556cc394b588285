package io.quorumwatch.catalogue;

import java.util.List;
import java.util.stream.Stream;

/**
 * What is true when a condition is, in full sentences for people who read them in an alert or in the runbook. Limits stand in the text by
 * their keys, so that no sentence can name another number than the one that is judged by.
 */
public final class Explanation {

    private Explanation() {}

    /** The description with default limits and terms. {@link WatchPlan#text()} renders it for a configured cluster. */
    public static String of(Condition condition) {
        return ConditionText.withDefaults(template(condition));
    }

    /** The limits that the description quotes, in order. */
    public static List<Limit> limits(Condition condition) {
        return ConditionText.placeholders(template(condition)).stream()
                .flatMap(name -> Stream.ofNullable(Limit.ofKey(name)))
                .toList();
    }

    static String template(Condition condition) {
        return switch (condition) {
            case LEADER_ABSENT ->
                "A majority of the committee is seen, none of it leads, and nothing else proves a leader: neither "
                        + "the log nor the rounds go on.";
            case LEADER_MULTIPLE ->
                "Two or more members say that they lead. Rivals that can reach one another settle it within one "
                        + "election time-out.";
            case LEADER_CHURN ->
                "The leader has changed more than {leader-changes} times in 15 minutes, which is more than a rolling "
                        + "restart needs.";
            case ELECTION_FRUITLESS ->
                "At least {fruitless-elections} elections were held, and for three election time-outs nobody has led.";
            case ELECTOR_ABSENT ->
                "No member is the Elector. Whoever leads goes on, but if it fails nobody takes over, and no node can join.";
            case ELECTOR_MULTIPLE ->
                "Two or more members say that they are the Elector, and each may choose a leader of its own.";
            case BOND_MISSING -> "A member that answers has fewer bonds than there are other members that run.";
            case PARTITION ->
                "The bonds form two or more fragments, or the link between two members that both answer is missing.";
            case BOND_FLAPPING -> "A member has lost bonds more than {bond-losses} times in 10 minutes.";
            case QUORUM_LOST ->
                "The largest group of members that are connected with one another is smaller than a majority: "
                        + "nothing can be committed, or where storage stands in for the others, nobody else elected. "
                        + "Members that answer neither this agent nor any peer that it sees count as lost, and so do those that "
                        + "answer and do not come back to their group after a restart.";
            case QUORUM_MARGIN ->
                "The committee works, but one more member that fails takes its majority away. Restart nobody who runs.";
            case HISTORY_REWRITTEN ->
                "A member's committed index fell without a restart, or followers were ahead of their leader in "
                        + "{raft-readings} readings in a row.";
            case HISTORY_DIVERGING ->
                "Since two leaders parted, the committed index has moved on both sides. When they find each other "
                        + "again, what one side has committed is thrown away.";
            case HISTORY_LOST ->
                "After a restart the leader and a majority have committed less than they had before: they were started "
                        + "over empty directories, or restored from a snapshot. It is said until the old index is reached, "
                        + "for 15 minutes at most; its end does not mean that the data are back.";
            case MEMBER_LAGGING ->
                "A member was more than {raft-lag-entries} entries behind its leader in {raft-readings} readings in "
                        + "a row, corrected for the time between the looks. It pages when the distance grows.";
            case CATCH_UP_STUCK ->
                "A member is more than {raft-lag-entries} entries behind, and its log does not move.";
            case COMMIT_FROZEN -> "There is a leader and there is work, but no member's committed index moves.";
            case PROPOSALS_FAILING -> "More than {proposals-failed-per-second} proposals fail in a second.";
            case FSYNC_SLOW ->
                "One in a hundred syncs of the write-ahead log takes longer than {fsync-seconds} s. Elections follow "
                        + "when heartbeats wait for the disk.";
            case BACKEND_COMMIT_SLOW ->
                "One in a hundred commits of the backend takes longer than {backend-commit-seconds} s.";
            case PEER_ROUND_TRIP_SLOW ->
                "One in a hundred round trips between two members takes longer than {peer-round-trip-seconds} s.";
            case DATABASE_QUOTA_LOW ->
                "The database fills more than {database-share} of its quota. At the quota it refuses writes, until "
                        + "somebody makes room.";
            case DATABASE_FULL ->
                "The database was at its quota in {raft-readings} readings in a row. It refuses writes until there "
                        + "is room and the alarm is disarmed; the first write that succeeds shows that.";
            case CORRUPTION_ALARM ->
                "A consistency check found different data on one member. Writes fail until the alarm is disarmed.";
            case REVISION_DIVERGED ->
                "In {raft-readings} comparisons in a row, a member's revision did not match that of its peers for "
                        + "the entries it had applied. Reads return different results depending on the member.";
            case APPLY_STALLED ->
                "A member's applied index is below its commit index and does not advance. Requests to it time out.";
            case NO_SERVING_MEMBER ->
                "Every running voter is stalled, fails its health check or does not accept new connections.";
            case CONNECTIONS_FAILING -> "A member responds on the agent's existing connection, but not on a new one.";
            case CERTIFICATE_EXPIRING ->
                "A member's TLS certificate expires in less than {certificate-warning-hours} hours. It pages "
                        + "below {certificate-page-hours} hours. After expiry, new connections fail.";
            case QUORUM_WRITES_LOST ->
                "Too few followers confirm what the leader writes, so that every write waits for object storage.";
            case OBJECT_STORAGE_BEHIND ->
                "A committed entry has waited for object storage for more than {storage-delay-seconds} s. Until it is "
                        + "there, only the members have it; when their buffer is full, the leader stops.";
            case ROUND_STALL -> "No round was finalized for 3 × round-period + round-deadline.";
            case ROUND_SLOW ->
                "For {slow-rounds} rounds in a row, the 95th percentile of the time between rounds was longer than "
                        + "round-period + fold-deadline.";
            case PARTICIPANTS_ZERO ->
                "{empty-rounds} rounds in a row were finalized with nobody in them, although clients are expected.";
            case CLIENTS_MISSING ->
                "The client registry of a member holds another number of clients than expected-clients says.";
            case SERVER_REGISTRY_INCOMPLETE ->
                "The server registry of a member holds another number of servers than the committee has. Where it holds "
                        + "more, a server is missing from the configuration, or a stranger has registered.";
            case CATALOG_SHIFT ->
                "The gossip catalogue is more than {catalog-tolerance} peers away from its usual size. It holds the "
                        + "peers of every service in the universe, so its size as such says nothing.";
            case DISCOVERY_SLOW ->
                "A member has found no peer 2 minutes after its start, or its log says that it could not bootstrap "
                        + "the routing table.";
            case ATTESTATION_EXPIRING ->
                "A member's ticket expires in less than {attestation-info-hours} hours. It pages below "
                        + "{attestation-page-hours} hours, says that it is urgent below {attestation-urgent-hours}, and is "
                        + "critical below {attestation-critical-minutes} minutes.";
            case ATTESTATION_REFUSED ->
                "A member's peers have refused it at least {refusal-bursts} times since it last had all its bonds.";
            case MEMBER_DOWN -> "{failed-scrapes} looks at a member in a row have failed.";
            case MEMBER_BOOTING ->
                "A member answers, but without its group: it waits for its relay or its peers, or is not meant to be here.";
            case MEMBER_HUNG -> "A member answers and has bonds, but no counter of its group moves.";
            case MEMBER_DEGRADED ->
                "A member says that it does not work as it should. One that has said so of itself stays so until it is "
                        + "started anew, and still counts when a majority is needed.";
            case COMPONENT_AFFECTED ->
                "A component of a member says that it is affected: it goes on, and so does the member. What is merely on its way "
                        + "to the head of the chain is left out.";
            case MEMBER_UNREADY ->
                "A member's own health check fails: a component of it is not ready, has panicked or has shut down. What it "
                        + "says of which stands with the incident.";
            case DATA_DIVERGED ->
                "A member has found batches that do not match its own, or a reorganisation that it does not get over. It goes on "
                        + "answering, and calls itself healthy; do not rely on what it answers.";
            case SYNC_BEHIND ->
                "A member lacks more than {sync-gap-blocks} blocks to the head of its chain. It answers all the same, with "
                        + "what was true before.";
            case LEAD_CHANGE_STUCK ->
                "A member takes the lead over or hands it on, and does not get done. Nobody writes meanwhile.";
            case CRASH_LOOP ->
                "A member has started {crash-loop-starts-warning} times in 10 minutes. It pages from "
                        + "{crash-loop-starts-page} starts in 30 minutes on.";
            case RESOURCES_OUTSIDE_BASELINE ->
                "A member uses more of a core than its role should ({committee-cpu-share} for a committee server, "
                        + "{client-cpu-share} for a client), or its memory is outside of what is usual: "
                        + "{committee-memory-least-mb} to {committee-memory-most-mb} MB for a committee server, "
                        + "{aggregator-memory-least-mb} to {aggregator-memory-most-mb} MB for an aggregator, "
                        + "{client-memory-least-mb} to {client-memory-most-mb} MB for a client.";
            case TRAFFIC_OUTSIDE_BASELINE ->
                "A member moves more than {traffic-factor} times the bytes per round that the formula of its role "
                        + "allows, with {traffic-heartbeat-bytes} bytes a second for each peer on top. Compare broadcast-bytes "
                        + "and expected-clients with what really runs.";
            case MESSAGE_INVALID ->
                "A block executes a message that refers to a log which is not there, is another one, or is too old. The block is "
                        + "invalid, and so are all above it until it has been replaced by one without the message. Messages to "
                        + "and from that chain should be stopped until then. The incident names the message.";
            case CROSS_SAFETY_VIOLATED ->
                "The chain's own rules should have replaced the block before it became safe, and have not. What depends on it, "
                        + "such as withdrawals, may be paid out wrongly.";
            case MESSAGE_UNDECLARED ->
                "Every transaction has to declare the messages that it executes, which nodes rely on to check them beforehand. "
                        + "The inbox should have refused this one.";
            case MESSAGE_UNVERIFIED ->
                "For more than {message-undecided-seconds} seconds it has not been known whether a message is valid: the node of the "
                        + "chain that it refers to is behind, does not answer, or does not hold that block any more.";
            case MESSAGES_UNREAD ->
                "The messages of blocks that are older than {messages-unread-seconds} seconds are not known. That is so while the "
                        + "chain's node is gone, and for a while after the agent was away for long; else the node is too slow, or "
                        + "refuses to answer.";
            case FINALITY_VIOLATED ->
                "A block that the node called final has another hash now. Either the node was begun anew with other data, or the "
                        + "chain's rules have failed.";
            case CHAIN_STALLED ->
                "The newest block that the node shows is more than {head-age-seconds} seconds old: the chain makes no blocks, or the "
                        + "node does not hear of them.";
            case UNIVERSE_INCIDENT ->
                "Two or more clusters of one universe were hit within 60 seconds. Look at what they share first "
                        + "(relays, discovery, network); their own pages are held back meanwhile.";
            case ESCALATION ->
                "In the last 30 minutes a log told of a commit that no known line explains, of a record with a wrong "
                        + "number of servers, of two clients with one id, or of a wrong universe. Keep the logs, and hand them "
                        + "on.";
            case WATCHER_BLIND ->
                "More than {blind-share} of the members, or a majority of the committee, do not answer this agent, and "
                        + "their peers have not lost them: it may be the agent that is cut off.";
            case WATCHER_PAUSED ->
                "The agent stood still or its clock jumped, by two seconds or more. It pages on nothing until it has "
                        + "watched calmly again for a while.";
            case JOURNAL_UNWRITABLE ->
                "The agent cannot write to its agent.journal-directory. After a restart it would not know what was "
                        + "wrong before. Make room there, or let the agent's user write.";
            case NOTIFIER_FAILING ->
                "Several attempts in a row to reach an Alertmanager or a webhook have failed. /health says which one, and why.";
            case CONFIG_RELOAD_FAILED ->
                "SIGHUP was received, but the configuration has an error, so the one before is still in force. "
                        + "quorumwatch check names the line.";
        };
    }
}
