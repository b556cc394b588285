package io.quorumwatch.testing.etcd;

import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.FreePorts;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Faults of a three-member cluster. */
public enum EtcdFault {
    KILL_FOLLOWER,
    KILL_LEADER,
    KILL_MAJORITY,
    KILL_ALL,
    PAUSE_FOLLOWER,
    PAUSE_LEADER,
    PAUSE_MAJORITY,
    CRASH_LOOP,
    NOSPACE_ALARM,
    CORRUPT_ALARM,
    UNSTARTED_LEARNER,
    UNSTARTED_VOTER,
    UNSTARTED_VOTER_AND_KILL,
    EXHAUST_ONE_LISTENER,
    EXHAUST_ALL_LISTENERS;

    /** Injects the fault. Closing the result repairs it. */
    public Closeable inject(EtcdCluster etcd, int leader, int follower) throws IOException {
        return switch (this) {
            case KILL_FOLLOWER -> kill(etcd, follower);
            case KILL_LEADER -> kill(etcd, leader);
            case KILL_MAJORITY -> kill(etcd, leader, follower);
            case KILL_ALL -> kill(etcd, 0, 1, 2);
            case PAUSE_FOLLOWER -> pause(etcd, follower);
            case PAUSE_LEADER -> pause(etcd, leader);
            case PAUSE_MAJORITY -> pause(etcd, (leader + 1) % 3, (leader + 2) % 3);
            case CRASH_LOOP -> crashLoop(etcd, follower);
            case NOSPACE_ALARM -> arm(etcd, follower, "NOSPACE");
            case CORRUPT_ALARM -> arm(etcd, follower, "CORRUPT");
            case UNSTARTED_LEARNER -> addMember(etcd, leader, true);
            case UNSTARTED_VOTER -> addMember(etcd, leader, false);
            case UNSTARTED_VOTER_AND_KILL -> {
                Closeable added = addMember(etcd, leader, false);
                yield all(List.of(kill(etcd, follower), added));
            }
            case EXHAUST_ONE_LISTENER -> exhaust(etcd, follower);
            case EXHAUST_ALL_LISTENERS -> exhaust(etcd, 0, 1, 2);
        };
    }

    private static Closeable kill(EtcdCluster etcd, int... members) {
        Arrays.stream(members).forEach(etcd::kill);
        return () -> Arrays.stream(members).forEach(etcd::restart);
    }

    private static Closeable pause(EtcdCluster etcd, int... members) {
        Arrays.stream(members).forEach(etcd::pause);
        return () -> Arrays.stream(members).forEach(etcd::resume);
    }

    private static Closeable crashLoop(EtcdCluster etcd, int member) throws IOException {
        for (int crash = 0; crash < 3; crash++) {
            kill(etcd, member).close();
            etcd.call(member, "/v3/maintenance/status", "{}");
        }
        return () -> {};
    }

    private static Closeable arm(EtcdCluster etcd, int member, String type) {
        String alarm = "\"memberID\":\"%s\",\"alarm\":\"%s\"}".formatted(etcd.id(member), type);
        etcd.call(member, "/v3/maintenance/alarm", "{\"action\":\"ACTIVATE\"," + alarm);
        return () -> etcd.call(member, "/v3/maintenance/alarm", "{\"action\":\"DEACTIVATE\"," + alarm);
    }

    private static Closeable addMember(EtcdCluster etcd, int through, boolean learner) {
        String request = "{\"peerURLs\":[\"http://127.0.0.1:%d\"],\"isLearner\":%b}"
                .formatted(FreePorts.takeStable(1).get(0), learner);
        String id = etcd.call(through, "/v3/cluster/member/add", request)
                .at("/member/ID")
                .asText();
        return () -> {
            // A linearizable read waits for a quorum; without one, the removal could time out and still be applied.
            etcd.call(through, "/v3/kv/range", "{\"key\":\"aw==\"}");
            etcd.call(through, "/v3/cluster/member/remove", "{\"ID\":\"" + id + "\"}");
        };
    }

    private static Closeable exhaust(EtcdCluster etcd, int... members) throws IOException {
        List<Closeable> sockets = new ArrayList<>();
        for (int member : members) {
            URI address = etcd.member(member).clients();
            // etcd accepts 150 connections fewer than its limit; the rest wait in the backlog.
            for (int count = 0; count < EtcdCluster.MAX_OPEN_FILES - 130; count++) {
                sockets.add(new Socket(address.getHost(), address.getPort()));
            }
        }
        return all(sockets);
    }

    private static Closeable all(List<Closeable> repairs) {
        return () -> {
            for (Closeable repair : repairs) {
                repair.close();
            }
        };
    }
}
