package io.quorumwatch.bus;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The vocabulary in which every profile speaks of a member, whatever the watched system calls it. Each signal is one number per
 * member and look; counters are as the member exports them and may begin anew when it restarts.
 */
public enum Signal implements Word {
    /** 1 when the member leads its group, 0 when it does not. Absent: cannot be told yet. */
    LEADS,
    /** Epoch seconds since when {@link #LEADS} has been what it is, as far as the looks show; derived with the leader. */
    LEADS_SINCE,
    /** 1 when the member hears a leader (itself included), 0 when it does not. */
    HEARS_LEADER,
    /** Elections that the member has started; a counter. */
    ELECTIONS,
    /** Leader changes that the member has seen; a counter, only where the watched system really counts changes. */
    LEADER_CHANGES,
    /** Living bonds (links) to other members of the group, the member itself not counted. */
    BONDS,
    /** Highest index that the member knows to be committed. */
    COMMIT_INDEX,
    /**
     * An index that a leader can move only when a majority of all who vote agrees; absent where the quorum is not fixed, as with mosaik
     * (facts/mosaik.md 3.4), whose lone leaders commit.
     */
    MAJORITY_INDEX,
    /** Highest index that the member has applied. */
    APPLIED_INDEX,
    /** The member's term. */
    TERM,
    /** 1 when the page shows the member's group at all, 0 when the process answers without it (still booting). */
    IN_GROUP,
    /** Sum of the counters of the member's group; stands still when the group is hung. */
    GROUP_ACTIVITY,
    /** Sum of the counters of the process; stands still when the process was frozen between two looks. */
    PROCESS_ACTIVITY,
    /** Rounds finalized, as this member counts them; a counter. */
    ROUNDS_FINALIZED,
    /** Participants of the last finalized round. */
    PARTICIPANTS,
    /** Partials submitted by this member; a counter. */
    PARTIALS_SUBMITTED,
    /** Clients in the client registry. */
    CLIENTS_REGISTERED,
    /** Servers in the server registry. */
    SERVERS_REGISTERED,
    /** Peers in the gossip catalogue, the member itself not counted. */
    CATALOG_SIZE,
    /** Neighbours in the gossip swarm. */
    GOSSIP_NEIGHBORS,
    /** Size of the committee, learners included, as a leader last counted it; stale on members that do not lead. */
    COMMITTEE_SIZE,
    /** Start of the process, epoch seconds. */
    START_TIME,
    /** Processor time used, seconds; a counter. */
    CPU_SECONDS,
    /** Resident memory, bytes. */
    RESIDENT_BYTES,
    /** Bytes received from the network; a counter. */
    INGRESS_BYTES,
    /** Bytes sent to the network; a counter. */
    EGRESS_BYTES,
    /** When the member's ticket expires, epoch seconds. */
    ATTESTATION_EXPIRY,
    /** Proposals waiting to be committed. */
    PROPOSALS_PENDING,
    /** Proposals that failed; a counter. */
    PROPOSALS_FAILED,
    /** 99th percentile of the write-ahead log's fsync time since the last looks, seconds. */
    FSYNC_P99,
    /** 99th percentile of the backend's commit time since the last looks, seconds. */
    BACKEND_COMMIT_P99,
    /** 99th percentile of the round trip to the slowest peer since the last looks, seconds. */
    PEER_ROUND_TRIP_P99,
    /** Size of the member's database, bytes. */
    DATABASE_BYTES,
    /** Limit of the member's database, bytes. */
    DATABASE_QUOTA_BYTES,
    /** Keys that the member's database has taken in; a counter. One that refuses writes takes none, although they are committed. */
    DATABASE_WRITES,
    /** 1 when the member is a learner: it follows, but does not vote. */
    LEARNER,
    /** 1 when the member itself says that it does not work as it should. */
    DEGRADED,
    /** 1 when the member itself says that it is not ready to serve. */
    UNREADY,
    /** 1 when the member itself says that its data differ from those of its chain. */
    DIVERGED,
    /** How many blocks the member lacks to the head of its chain, as far as any member tells of it. */
    SYNC_GAP,
    /** 1 while the member takes the lead over or hands it on. */
    CHANGES_LEAD,
    /** 1 when the member runs the elections for its whole cluster; absent where members elect among themselves. */
    ELECTOR,
    /** 1 when followers confirm what the leader writes, or are not meant to; 0 when slower storage has to. A leader's last word on it. */
    QUORUM_WRITES,
    /** For how long the oldest entry that is committed has waited for lasting storage, seconds; 0 when none waits. A leader's word. */
    STORAGE_DELAY,
    /** Age of the newest block of the member's chain, seconds. */
    HEAD_AGE,
    /** For how long the newest block that was not searched for messages has been on its chain, seconds; 0 when all were. */
    MESSAGES_UNREAD,
    /** Messages from other chains that the member's chain has executed and that are not settled. */
    MESSAGES_OPEN,
    /** Those of them that refer to something that is not there. */
    MESSAGES_INVALID,
    /** Those of these that are in blocks which the chain calls safe. */
    MESSAGES_INVALID_SAFE,
    /** Messages that their transactions do not declare. */
    MESSAGES_UNDECLARED,
    /** For how long the oldest message has waited to be checked, seconds; 0 when none waits. */
    MESSAGES_UNDECIDED,
    /** 1 when the member's chain has replaced a block that was final. */
    FINALITY_BROKEN,
    /** Revision of the member's data. Members that have applied the same entries have the same revision. */
    REVISION,
    /** 1 while the member defragments its database and serves no requests. */
    DEFRAGMENTING,
    /** Estimate of how many more client connections the member accepts. */
    CONNECTION_HEADROOM,
    /** 0 if the member is not eligible to take over as the leader. */
    CAN_LEAD,
    /** How many followers must confirm a commit, where a setting decides that. */
    CONFIRMATIONS_NEEDED,
    /** 0 if the member's confirmations do not count towards a commit. */
    CAN_CONFIRM,
    /** The leader's own count of its connected voting followers. */
    FOLLOWERS,
    /** How many configured voters must serve for a certain quorum. A leader has it only if some of them may not really vote. */
    MEMBERS_NEEDED;

    private static final Map<String, Signal> BY_NAME =
            Arrays.stream(values()).collect(Collectors.toMap(Signal::word, each -> each));

    private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** The built-in signal with this name, or null. */
    public static @Nullable Signal named(String name) {
        return BY_NAME.get(name);
    }

    /** The signal's name in JSON and labels, in kebab-case. */
    @Override
    public String word() {
        return word;
    }
}
