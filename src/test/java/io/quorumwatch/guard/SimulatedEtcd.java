package io.quorumwatch.guard;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.guard.ClusterModel.Behaviour;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.testing.Records;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Produces the readings of an etcd cluster whose members behave as a test says. The members after the voters are learners. */
final class SimulatedEtcd {

    private static final Profile ETCD = Profiles.load().profile("etcd");

    final List<MemberStatus.Alarm> alarms = new ArrayList<>();

    private final int voters;
    private final List<Server> servers = new ArrayList<>();
    private final List<MemberStatus.Peer> list = new ArrayList<>();
    private Server leader;
    private long committed = 1000;
    private int leaderChanges;

    static final class Server {
        final String name;
        Behaviour behaviour = Behaviour.SOUND;
        /** Whether a dead server's port refuses connections, instead of timing out. */
        boolean refuses;

        /** Whether it is connected, but does not know the leader. */
        boolean lostLeader;

        private Instant followsFrom = Instant.MIN;
        private double startTime = 1;
        private boolean restarted;
        private boolean heardLeader;

        Server(String name) {
            this.name = name;
        }

        void loseLeaderUntil(Instant end) {
            followsFrom = end;
        }

        void stop() {
            behaviour = Behaviour.DEAD;
            refuses = true;
        }

        void start(Behaviour next, Instant now) {
            behaviour = next;
            refuses = false;
            startTime = (double) now.getEpochSecond();
            restarted = true;
            heardLeader = false;
        }
    }

    SimulatedEtcd(String prefix, int voters, int learners) {
        this.voters = voters;
        for (int i = 0; i < voters + learners; i++) {
            servers.add(new Server(prefix + i));
            list.add(new MemberStatus.Peer(prefix + i, prefix + i, i >= voters));
        }
        leader = servers.get(0);
    }

    Server server(int index) {
        return servers.get(index);
    }

    /** Takes it off the member list. */
    void remove(int index) {
        list.removeIf(peer -> peer.name().equals(server(index).name));
    }

    int leader() {
        return servers.indexOf(leader);
    }

    void transferLeadership(int index) {
        leader = server(index);
        leaderChanges++;
    }

    boolean hasQuorum() {
        return voting().size() > voters / 2;
    }

    WatchPlan plan(Duration interval, Function<String, Pod> pods) {
        List<MemberConfig> members = servers.stream()
                .map(each -> new MemberConfig(
                        each.name,
                        "member",
                        URI.create("http://m" + each.name + ".invalid:2379/metrics"),
                        MemberConfig.Access.PLAIN,
                        null,
                        pods.apply(each.name),
                        null))
                .toList();
        ClusterConfig cluster = new ClusterConfig(
                "kv", "etcd", interval, Duration.ofMillis(900), true, Parameters.NONE, Map.of(), members, null);
        return WatchPlan.of(cluster, ETCD.voters(), ETCD.thresholds());
    }

    List<MemberReading> scrape(Instant now) {
        if (hasQuorum()) {
            committed++;
            if (!leader.behaviour.votes()) {
                leader = voting().get(0);
                leaderChanges++;
            }
        }
        return servers.stream().map(server -> read(server, now)).toList();
    }

    private List<Server> voting() {
        return servers.stream()
                .limit(voters)
                .filter(each -> each.behaviour.votes())
                .toList();
    }

    private MemberReading read(Server server, Instant now) {
        if (server.behaviour == Behaviour.DEAD || server.behaviour == Behaviour.HIDDEN) {
            return MemberReading.failed(
                    "kv",
                    server.name,
                    "member",
                    now,
                    now,
                    server.refuses ? ScrapeFailure.REFUSED : ScrapeFailure.TIMEOUT,
                    false);
        }
        boolean follows =
                hasQuorum() && !server.lostLeader && !now.isBefore(server.followsFrom) && server.behaviour.votes();
        server.heardLeader |= follows;
        Map<String, Boolean> links = new HashMap<>();
        servers.forEach(peer -> links.put(peer.name, server.behaviour.votes() && peer.behaviour.votes()));
        links.remove(server.name);
        Signals.Builder signals = Signals.NONE.toBuilder();
        signals.set(Signal.START_TIME, server.startTime);
        signals.set(Signal.IN_GROUP, server.behaviour.votes() ? 1 : 0);
        if (server.behaviour.votes()) {
            signals.set(Signal.LEADS, follows && server.equals(leader) ? 1 : 0);
            signals.set("follower-links-unproven", signals.get(Signal.LEADS));
            signals.set(Signal.HEARS_LEADER, follows ? 1 : 0);
            signals.set(Signal.LEARNER, servers.indexOf(server) >= voters ? 1 : 0);
            signals.set(Signal.UNREADY, server.behaviour == Behaviour.FAILS_CHECKS ? 1 : 0);
            signals.set(Signal.LEADER_CHANGES, server.heardLeader ? leaderChanges + 1 : 0);
            signals.set(Signal.BONDS, Collections.frequency(links.values(), true));
            signals.set(Signal.COMMIT_INDEX, (double) committed);
            signals.set(Signal.APPLIED_INDEX, (double) committed);
        }
        MemberStatus status = Records.memberStatus(
                Records.connection(now, null, null, null), follows, "kv", list, List.of(), false, alarms, null);
        boolean restarted = server.restarted;
        server.restarted = false;
        return new MemberReading(
                "kv",
                server.name,
                "member",
                now,
                now,
                null,
                false,
                restarted,
                signals.build(),
                links,
                server.name,
                null,
                null,
                null,
                null,
                status,
                null);
    }
}
