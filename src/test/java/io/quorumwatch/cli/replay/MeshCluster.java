package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.state.link.Link;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** A model of an etcd cluster that {@code m0} leads, whose links can be cut and whose disks can be slow, watched in virtual time. */
final class MeshCluster {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    final VirtualWatch watch;
    final Set<Link> cut = new HashSet<>();
    final Set<String> slowDisks = new HashSet<>();

    private final List<String> members = new ArrayList<>();
    private final Random random;
    private int second;

    MeshCluster(int size, Random random) {
        this.random = random;
        for (int member = 0; member < size; member++) {
            members.add("m" + member);
        }
        String configured = members.stream()
                .map(name -> "{name: %s, metrics: 'http://%s:2379'}".formatted(name, name))
                .collect(Collectors.joining(", "));
        watch = new VirtualWatch(
                "clusters: [{name: kv, profile: etcd, members: [" + configured + "]}]",
                START,
                profile -> FamilyFilter.NONE);
    }

    /** The links that can fail without stopping replication, in random order. */
    List<Link> followerLinks() {
        List<Link> links = new ArrayList<>();
        for (int from = 1; from < members.size(); from++) {
            for (int to = from + 1; to < members.size(); to++) {
                links.add(new Link(members.get(from), members.get(to)));
            }
        }
        Collections.shuffle(links, random);
        return links;
    }

    /** The causes of the latest incident that have not ended. */
    List<RankedCause> activeCauses() {
        return watch.incidents().get(watch.incidents().size() - 1).causes().stream()
                .filter(cause -> !cause.recovered())
                .toList();
    }

    void run(int seconds) {
        for (int end = second + seconds; second < end; second++) {
            List<String> order = new ArrayList<>(members);
            Collections.shuffle(order, random);
            for (String member : order) {
                Instant at = START.plusSeconds(second).plusMillis(10L * order.indexOf(member));
                watch.look(RecordedLooks.of(1, at, at.plusMillis(2), member, null, 200, metrics(member), false));
            }
        }
    }

    private String metrics(String member) {
        boolean slow = slowDisks.contains(member);
        StringBuilder text = new StringBuilder("""
                etcd_server_id{server_id="id-%1$s"} 1
                etcd_server_has_leader 1
                etcd_server_is_leader %2$d
                etcd_server_proposals_committed_total %3$d
                etcd_network_peer_sent_bytes_total %3$d
                # TYPE etcd_disk_wal_fsync_duration_seconds histogram
                etcd_disk_wal_fsync_duration_seconds_bucket{le="0.008"} %5$d
                etcd_disk_wal_fsync_duration_seconds_bucket{le="0.512"} %5$d
                etcd_disk_wal_fsync_duration_seconds_bucket{le="1.024"} %4$d
                etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} %4$d
                etcd_disk_wal_fsync_duration_seconds_count %4$d
                etcd_disk_wal_fsync_duration_seconds_sum %6$s
                """.formatted(
                        member,
                        member.equals("m0") ? 1 : 0,
                        1000 + 10 * second,
                        second,
                        slow ? 0 : second,
                        second * (slow ? 0.6 : 0.004)));
        for (String peer : members) {
            if (!peer.equals(member)) {
                boolean down = cut.stream().anyMatch(new Link(member, peer)::hasSameEnds);
                text.append("etcd_network_active_peers{Local=\"id-%s\",Remote=\"id-%s\"} %d\n"
                        .formatted(member, peer, down ? 0 : 1));
            }
        }
        return text.toString();
    }
}
