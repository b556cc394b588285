package io.quorumwatch.lab.etcd;

import static io.quorumwatch.lab.Fault.Target.ALL;
import static io.quorumwatch.lab.Fault.Target.FOLLOWER;
import static io.quorumwatch.lab.Fault.Target.LEADER;
import static io.quorumwatch.lab.Fault.Trait.BRIEF;
import static io.quorumwatch.lab.Fault.Trait.PAIRS;

import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.Fault;
import io.quorumwatch.lab.Fault.Injector;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Faults that need etcd's API or flags. */
final class EtcdFaults {

    /** Kinds with this prefix run with mutual TLS between peers. */
    static final String CERTIFICATE = "peer-certificate-";

    static final String SNAPSHOT = "snapshot-transfer";

    /** Before {@code --snapshot-catchup-entries}, a leader always kept this many entries. */
    private static final int FIXED_CATCH_UP_ENTRIES = 5000;

    private static final List<String> JOIN = List.of("--initial-cluster-state=existing");

    private EtcdFaults() {}

    static List<Fault> all() {
        return List.of(
                Fault.of("leader-transfer", LEADER, each(EtcdFaults::transferLeadership), BRIEF),
                Fault.of("nospace-alarm", ALL, alarm("NOSPACE")),
                Fault.of("corrupt-alarm", ALL, alarm("CORRUPT")),
                Fault.of("unstarted-learner", ALL, unstarted(true), BRIEF),
                Fault.of("unstarted-voter", ALL, unstarted(false)),
                Fault.of("exhausted-listener", FOLLOWER, each(EtcdFaults::exhaustListener), PAIRS),
                Fault.of("exhausted-listeners", ALL, each(EtcdFaults::exhaustListener)),
                Fault.of(CERTIFICATE + "expired", ALL, each(EtcdFaults::expire)),
                Fault.of(CERTIFICATE + "expired-restart", FOLLOWER, each(restartedWith(EtcdFaults::expire)), PAIRS),
                Fault.of(CERTIFICATE + "wrong-san", FOLLOWER, each(restartedWith(EtcdFaults::misname)), PAIRS),
                Fault.of("wiped-member", FOLLOWER, each(EtcdFaults::wipe)),
                Fault.of("cluster-id-mismatch", FOLLOWER, each(EtcdFaults::mismatchClusterId)),
                Fault.of(SNAPSHOT, FOLLOWER, each(EtcdFaults::sendSnapshot)));
    }

    private static Injector each(BiFunction<EtcdMembers, Host, Undo> fault) {
        return CommonFaults.each((cluster, host) -> fault.apply((EtcdMembers) cluster, host));
    }

    private static Host other(EtcdMembers etcd, Host member) {
        return etcd.testbed().others(List.of(member)).get(0);
    }

    private static Undo transferLeadership(EtcdMembers etcd, Host leader) {
        String target = etcd.id(other(etcd, leader), leader);
        etcd.call(leader, "/v3/maintenance/transfer-leadership", "{\"targetID\":\"" + target + "\"}");
        return Undo.NOTHING;
    }

    private static Injector alarm(String type) {
        return (cluster, members) -> {
            EtcdMembers etcd = (EtcdMembers) cluster;
            Host host = members.get(members.size() - 1);
            String alarm = "\"memberID\":\"%s\",\"alarm\":\"%s\"}".formatted(etcd.id(host, host), type);
            etcd.call(host, "/v3/maintenance/alarm", "{\"action\":\"ACTIVATE\"," + alarm);
            return () -> etcd.call(host, "/v3/maintenance/alarm", "{\"action\":\"DEACTIVATE\"," + alarm);
        };
    }

    private static Injector unstarted(boolean learner) {
        return (cluster, members) -> {
            EtcdMembers etcd = (EtcdMembers) cluster;
            Host through = members.get(0);
            String request =
                    "{\"peerURLs\":[\"http://%s:2390\"],\"isLearner\":%b}".formatted(through.address(), learner);
            String id = etcd.call(through, "/v3/cluster/member/add", request)
                    .at("/member/ID")
                    .asText();
            return () -> remove(etcd, id, through);
        };
    }

    private static void remove(EtcdMembers etcd, String id, Host through) {
        // A linearizable read waits for a quorum; without one, the removal could time out and still be applied.
        etcd.call(through, "/v3/kv/range", "{\"key\":\"eA==\"}");
        etcd.call(through, "/v3/cluster/member/remove", "{\"ID\":\"" + id + "\"}");
    }

    private static Undo exhaustListener(EtcdMembers etcd, Host member) {
        List<Undo> connections = new ArrayList<>();
        // etcd accepts 150 connections fewer than its limit; the rest wait in the backlog.
        for (int count = 0; count < EtcdMembers.MAX_OPEN_FILES - 130; count++) {
            connections.add(connect(member));
        }
        return Undo.all(connections);
    }

    private static Undo connect(Host member) {
        try {
            Socket socket = new Socket(member.address(), EtcdMembers.CLIENT_PORT);
            return () -> {
                try {
                    socket.close();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** etcd reads its certificate at each handshake, so open connections keep working. */
    private static Undo expire(EtcdMembers etcd, Host member) {
        Undo renewal = etcd.certificates().expire(member);
        Time.sleep(Duration.ofSeconds(1));
        return renewal;
    }

    private static Undo misname(EtcdMembers etcd, Host member) {
        return etcd.certificates().misname(member);
    }

    private static BiFunction<EtcdMembers, Host, Undo> restartedWith(BiFunction<EtcdMembers, Host, Undo> fault) {
        return (etcd, member) -> {
            Undo repair = fault.apply(etcd, member);
            member.kill();
            etcd.start(member);
            return repair;
        };
    }

    private static Undo wipe(EtcdMembers etcd, Host member) {
        member.kill();
        member.wipeDisk();
        return Undo.all(List.of(CommonFaults.supervise(etcd, member), () -> {
            addAgain(etcd, member);
            etcd.start(member, JOIN);
        }));
    }

    private static Undo mismatchClusterId(EtcdMembers etcd, Host member) {
        addAgain(etcd, member);
        etcd.start(member, List.of("--initial-cluster-token=another"));
        return () -> {
            member.kill();
            member.wipeDisk();
            etcd.start(member, JOIN);
        };
    }

    /** Leaves the member stopped and empty, with a new id. */
    private static void addAgain(EtcdMembers etcd, Host member) {
        Host through = other(etcd, member);
        member.kill();
        member.wipeDisk();
        remove(etcd, etcd.id(member, through), through);
        etcd.call(through, "/v3/cluster/member/add", "{\"peerURLs\":[\"" + etcd.peerUrl(member) + "\"]}");
    }

    /** The snapshot of 4 MB needs 80 s over the throttled link. */
    private static Undo sendSnapshot(EtcdMembers etcd, Host member) {
        Host through = other(etcd, member);
        member.kill();
        int entries = etcd.keepsFewEntries() ? 100 : FIXED_CATCH_UP_ENTRIES + 100;
        for (int entry = 0; entry < entries; entry++) {
            int bytes = entry < 4 ? 1 << 20 : 1;
            Time.require("a write succeeds", Duration.ofSeconds(20), () -> etcd.write(through, bytes));
        }
        Undo limit = etcd.testbed().throttle(member, 400);
        etcd.start(member);
        return limit;
    }
}
