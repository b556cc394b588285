package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.ScrapeFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Three etcd members, and a client that writes once a second. */
public final class EtcdModel {

    public static final int MEMBERS = 3;

    private static final int ELECTION_SECONDS = 2;
    private static final int NO_LEADER = -1;

    private final Set<Integer> stopped = new TreeSet<>();
    private final int[] startedAt = new int[MEMBERS];
    private final BitSet failedWrites = new BitSet();
    private boolean partitioned;
    private boolean hidden;
    private boolean powerLost;
    private boolean countsLeaderChanges;
    private int leaderChanges;
    private int leader;
    private int electingFor;
    private int second;

    public void stop(int member) {
        stopped.add(member);
    }

    public void start(int member) {
        stopped.remove(member);
        startedAt[member] = second;
    }

    /** Makes the scrapes of stopped members time out until the repair, as when their hosts are gone. */
    public void losePower() {
        powerLost = true;
    }

    public void stopLeader() {
        stop(leader);
    }

    /** Makes the leader step down, as a brief stall does. */
    public void depose() {
        leader = NO_LEADER;
        electingFor = 0;
    }

    /** Makes the members report their leader changes, which the rules on elections count. */
    public void countLeaderChanges() {
        countsLeaderChanges = true;
    }

    /** Drops all traffic between the members. */
    public void partition() {
        partitioned = true;
    }

    /** Sets whether scrapes time out. The client is not affected. */
    public void hide(boolean fromAgents) {
        hidden = fromAgents;
    }

    public void repair() {
        stopped.forEach(member -> startedAt[member] = second);
        stopped.clear();
        partitioned = false;
        powerLost = false;
    }

    /** Lets one second pass. */
    public void tick() {
        second++;
        if (partitioned || stopped.size() > 1 || stopped.contains(leader)) {
            leader = NO_LEADER;
            electingFor = 0;
        } else if (leader == NO_LEADER && ++electingFor >= ELECTION_SECONDS) {
            leader = stopped.contains(second % MEMBERS) ? (second + 1) % MEMBERS : second % MEMBERS;
            leaderChanges++;
        }
        failedWrites.set(second, leader == NO_LEADER);
    }

    public boolean isHidden() {
        return hidden;
    }

    public int failedWrites() {
        return failedWrites.cardinality();
    }

    /** For how many seconds every write has succeeded. */
    public int servingFor() {
        return second - failedWrites.previousSetBit(second);
    }

    /** For how many seconds every write has failed. */
    public int downFor() {
        return second - failedWrites.previousClearBit(second);
    }

    RecordedLook scrape(int member, Instant now, boolean extra) {
        if (hidden || stopped.contains(member)) {
            ScrapeFailure failure = hidden || powerLost ? ScrapeFailure.TIMEOUT : ScrapeFailure.REFUSED;
            return RecordedLooks.of(1, now, now, "m" + member, failure, 0, "", extra);
        }
        return RecordedLooks.of(1, now, now, "m" + member, null, 200, metrics(member), extra);
    }

    private String metrics(int member) {
        List<String> lines = new ArrayList<>(List.of(
                "process_start_time_seconds " + (1_767_225_600L + startedAt[member]),
                "etcd_server_id{server_id=\"a" + member + "\"} 1",
                "etcd_server_has_leader " + (leader == NO_LEADER ? 0 : 1),
                "etcd_server_is_leader " + (leader == member ? 1 : 0),
                "etcd_server_proposals_committed_total " + (1000 + second - failedWrites()),
                "etcd_network_peer_sent_bytes_total " + (second - startedAt[member])));
        if (countsLeaderChanges) {
            lines.add("etcd_server_leader_changes_seen_total " + leaderChanges);
        }
        for (int peer = 0; peer < MEMBERS; peer++) {
            if (peer != member) {
                int linked = partitioned || stopped.contains(peer) ? 0 : 1;
                lines.add("etcd_network_active_peers{Local=\"a" + member + "\",Remote=\"a" + peer + "\"} " + linked);
            }
        }
        return String.join("\n", lines) + "\n";
    }
}
