package io.quorumwatch.profile.etcd;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * A model of an etcd cluster that never loses data, on disks of random speed. It keeps etcd's order within one iteration of the Raft loop:
 * publish the role, hand commits to the apply loop and the followers, fsync, and only then publish the commit index.
 */
final class SlowDiskCluster {

    static final int TICK_MILLIS = 100;
    private static final int ELECTION_TICKS = 20;
    private static final double[] BUCKETS = {0.008, 0.128, 1.024, 2.048, 4.096, 8.192};

    private static final class Member {
        long known = 100;
        long syncing = 100;
        long published = 100;
        long applied = 100;
        long revision = 100;
        long sent;
        double fsyncSeconds;
        long startedAt;
        boolean claimsLead;
        int fsyncTicks = 1;
        boolean blocksApply;
        int elapsed;
        int duration = 1;
        final long[] fsyncs = new long[BUCKETS.length + 1];
    }

    private final Random random;
    private final List<Member> members = new ArrayList<>();
    private int leader;
    private long committed = 100;
    private long tick;

    SlowDiskCluster(int size, Random random) {
        this.random = random;
        for (int i = 0; i < size; i++) {
            members.add(new Member());
        }
    }

    void tick() {
        tick++;
        if (random.nextInt(150) == 0) {
            changeDisks();
        }
        if (members.get(leader).elapsed > ELECTION_TICKS && random.nextInt(20) == 0) {
            elect();
        } else if (random.nextInt(1000) == 0) {
            restartAll();
        }
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            if (++member.elapsed >= member.duration) {
                finishFsync(member);
                startIteration(member, i == leader);
            }
        }
    }

    private void changeDisks() {
        boolean all = random.nextBoolean();
        int ticks = List.of(1, 1, 8, 30, 60, 300).get(random.nextInt(6));
        for (Member member : members) {
            if (all || random.nextInt(3) == 0) {
                member.fsyncTicks = ticks;
                member.blocksApply = random.nextBoolean();
            }
        }
    }

    /** Acknowledgements that were under way still let the old leader commit once more. */
    private void elect() {
        members.get(leader).known = ++committed;
        leader = (leader + 1 + random.nextInt(members.size() - 1)) % members.size();
    }

    /** The commit index is not synced, so each member comes back with an older one. */
    private void restartAll() {
        for (Member member : members) {
            member.known = member.published - 1 - random.nextInt(5);
            member.syncing = member.known;
            member.published = member.known;
            member.applied = member.known;
            member.revision = member.known;
            member.startedAt = tick;
            member.elapsed = 0;
            member.claimsLead = member.equals(members.get(leader));
            member.sent = 0;
            member.fsyncSeconds = 0;
            Arrays.fill(member.fsyncs, 0);
        }
    }

    private static void finishFsync(Member member) {
        member.published = member.syncing;
        member.applied = member.syncing;
        member.revision = member.syncing;
        double seconds = member.duration == 1 ? 0.001 : member.duration * TICK_MILLIS / 1e3;
        member.fsyncSeconds += seconds;
        for (int i = 0; i <= BUCKETS.length; i++) {
            member.fsyncs[i] += i == BUCKETS.length || seconds <= BUCKETS[i] ? 1 : 0;
        }
    }

    private void startIteration(Member member, boolean leads) {
        member.claimsLead = leads;
        if (leads) {
            committed += 1 + random.nextInt(6);
            members.stream()
                    .filter(each -> each.equals(member) || random.nextInt(4) > 0)
                    .forEach(each -> each.known = committed);
        }
        member.syncing = member.known;
        boolean blocked = member.blocksApply && member.fsyncTicks > 1;
        member.revision = blocked ? (member.applied + member.syncing) / 2 : member.syncing;
        member.applied = blocked ? member.applied : member.syncing;
        member.sent += 400;
        member.elapsed = 0;
        member.duration = member.fsyncTicks == 1 ? 1 : member.fsyncTicks + random.nextInt(member.fsyncTicks);
    }

    /** The metrics of the member with this position; its id is one higher. */
    String metrics(int position) {
        Member member = members.get(position);
        StringBuilder text = new StringBuilder("""
                etcd_server_id{server_id="%d"} 1
                etcd_server_has_leader 1
                etcd_server_is_leader %d
                etcd_server_proposals_pending 1
                etcd_debugging_mvcc_current_revision %d
                etcd_network_peer_sent_bytes_total{To="1"} %d
                process_start_time_seconds %d
                """.formatted(
                position + 1, member.claimsLead ? 1 : 0, member.revision, member.sent, 1000 + member.startedAt));
        text.append(EtcdEvaluation.indexes(member.published, member.applied));
        for (int peer = 1; peer <= members.size(); peer++) {
            if (peer != position + 1) {
                text.append("etcd_network_active_peers{Local=\"" + (position + 1) + "\",Remote=\"" + peer + "\"} 1\n");
            }
        }
        for (String family :
                List.of("etcd_disk_wal_fsync_duration_seconds", "etcd_disk_backend_commit_duration_seconds")) {
            for (int i = 0; i <= BUCKETS.length; i++) {
                text.append(family + "_bucket{le=\"" + (i < BUCKETS.length ? BUCKETS[i] : "+Inf") + "\"} "
                        + member.fsyncs[i] + "\n");
            }
            text.append(family + "_sum " + member.fsyncSeconds + "\n");
            text.append(family + "_count " + member.fsyncs[BUCKETS.length] + "\n");
        }
        return text.toString();
    }
}
