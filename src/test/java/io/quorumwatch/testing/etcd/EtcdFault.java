package io.quorumwatch.testing.etcd;

import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.FreePorts;
import java.io.Closeable;

/** Faults that integration tests inject through etcd's API. */
public enum EtcdFault {
    NOSPACE_ALARM,
    CORRUPT_ALARM,
    UNSTARTED_VOTER;

    /** Injects the fault. Closing the result repairs it. */
    public Closeable inject(EtcdCluster etcd, int leader, int follower) {
        return switch (this) {
            case NOSPACE_ALARM -> arm(etcd, follower, "NOSPACE");
            case CORRUPT_ALARM -> arm(etcd, follower, "CORRUPT");
            case UNSTARTED_VOTER -> addVoter(etcd, leader);
        };
    }

    private static Closeable arm(EtcdCluster etcd, int member, String type) {
        String alarm = "\"memberID\":\"%s\",\"alarm\":\"%s\"}".formatted(etcd.id(member), type);
        etcd.call(member, "/v3/maintenance/alarm", "{\"action\":\"ACTIVATE\"," + alarm);
        return () -> etcd.call(member, "/v3/maintenance/alarm", "{\"action\":\"DEACTIVATE\"," + alarm);
    }

    private static Closeable addVoter(EtcdCluster etcd, int through) {
        String request = "{\"peerURLs\":[\"http://127.0.0.1:%d\"]}"
                .formatted(FreePorts.takeStable(1).get(0));
        String id = etcd.call(through, "/v3/cluster/member/add", request)
                .at("/member/ID")
                .asText();
        return () -> {
            // A linearizable read waits for a quorum; without one, the removal could time out and still be applied.
            etcd.call(through, "/v3/kv/range", "{\"key\":\"aw==\"}");
            etcd.call(through, "/v3/cluster/member/remove", "{\"ID\":\"" + id + "\"}");
        };
    }
}
