package io.quorumwatch.profile.zookeeper;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.StoredPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a quorum of servers that have lost their data. A leader has every committed transaction, so its zxid is never below one that it or
 * another server has reported before.
 */
final class EmptyQuorum {

    private static final Set<String> CONDITIONS = Set.of("empty-leader", "zxid-regressed");

    /** The loss may have been intended, and no server that could prove it is left. */
    private static final Duration REPORTED_FOR = Duration.ofMinutes(15);

    private static final long UNKNOWN_ZXID = Long.MAX_VALUE;

    /** The zxid that the ensemble had, after all servers have joined a leader with less. */
    private record Fall(long from, Instant until) {}

    private enum State {
        SERVES,
        RUNS,
        ABSENT
    }

    private static final class Server {
        private State state = State.ABSENT;

        /** 0 until this agent has seen it serve. */
        private long lastZxid;

        private long highestZxid;

        /** It has not served since a leader with less data was elected. */
        private boolean hasTheData;

        /** When it last served, another server had the data. */
        private boolean servedWithoutData;

        /** It has responded ever since it last served, so nobody has replaced its data. */
        private boolean keptRunning;
    }

    private final Map<String, Server> servers = new HashMap<>();
    private @Nullable Fall fall;
    private StoredPosition stored = StoredPosition.NONE;

    /** The verdicts to resume from, while discovery has found no server yet. */
    private @Nullable List<Verdict> awaitingMembers;

    /** Records the zxid of a server that leads or follows. */
    void serves(String name, long zxid, boolean leads, Instant now) {
        if (fall != null && ((leads && zxid >= fall.from()) || now.isAfter(fall.until()))) {
            fall = null;
        }
        Server server = server(name);
        if (server.hasTheData && leads && server.lastZxid > 0 && zxid >= server.lastZxid) {
            // The data is back, and what the others reported without it no longer counts.
            servers.replaceAll((other, known) -> other.equals(name) ? known : new Server());
            fall = null;
        }
        if (server.highestZxid == 0) {
            // A replacement under a new name has no earlier zxid of its own to fall below. One that serves may be in
            // another ensemble.
            server.highestZxid = servers.values().stream()
                    .filter(each -> each.state != State.SERVES)
                    .mapToLong(each -> each.highestZxid)
                    .max()
                    .orElse(0);
        }
        server.hasTheData = false;
        server.state = State.SERVES;
        server.keptRunning = true;
        server.lastZxid = zxid;
        server.highestZxid = Math.max(server.highestZxid, zxid);
        if (leads && zxid < server.highestZxid) {
            findTheData(zxid, new Fall(server.highestZxid, now.plus(REPORTED_FOR)));
        }
        server.servedWithoutData = hasCopy();
    }

    /** Records that this leader lacks writes, although its new epoch hides that. Call it before {@link #serves}. */
    void leadsWithOlderData(String name, long zxid, Instant now) {
        Server leader = server(name);
        // During a known loss, the server that missed writes is the one with the original data.
        if (!lacksData() && zxid >= leader.highestZxid) {
            fall = new Fall(UNKNOWN_ZXID, now.plus(REPORTED_FOR));
            findTheData(leader.lastZxid, fall);
        }
    }

    private void findTheData(long leaderZxid, Fall found) {
        List<Server> ahead = servers.values().stream()
                .filter(each -> each.lastZxid > leaderZxid)
                .toList();
        ahead.forEach(each -> each.hasTheData = each.state != State.SERVES);
        if (ahead.isEmpty()) {
            // All have joined the new ensemble.
            fall = fall == null ? found : fall;
            servers.values().forEach(each -> each.highestZxid = each.lastZxid);
        }
    }

    void doesNotServe(String name, boolean responds) {
        Server server = server(name);
        server.state = responds ? State.RUNS : State.ABSENT;
        server.keptRunning &= responds;
    }

    /** Whether the leader lacks data that the ensemble had. */
    boolean lacksData() {
        return fall != null || hasCopy();
    }

    /** Whether only its absence suggests that the leader lacks data. It may have been given a current copy meanwhile. */
    boolean isLossUnproven() {
        return fall != null && fall.from() == UNKNOWN_ZXID;
    }

    /** Whether the server could help to overwrite the data that another still has. That outlasts the loss of its quorum. */
    boolean servedWithoutData(String name) {
        return server(name).servedWithoutData && hasCopy();
    }

    /** Whether such a server waits for an election, which its newer epoch can win against the server with the data. */
    boolean wouldWinWithoutData(String name) {
        return servedWithoutData(name)
                && server(name).keptRunning
                && servers.values().stream().noneMatch(each -> each.state == State.SERVES);
    }

    private boolean hasCopy() {
        return servers.values().stream().anyMatch(each -> each.hasTheData);
    }

    /** Whether such a server runs, which it would not after a deliberate restore. */
    boolean excludesRunningServer() {
        return servers.values().stream().anyMatch(each -> each.hasTheData && each.state == State.RUNS);
    }

    /** Whether a server with the data does not respond, and would lose that data if it joined. */
    boolean excludesAbsentServer() {
        return servers.values().stream().anyMatch(each -> each.hasTheData && each.state == State.ABSENT);
    }

    void restore(StoredPosition position) {
        stored = position;
    }

    /** Continues with what an earlier agent has found, because a server that does not serve reports no zxid. */
    void resume(List<Verdict> active) {
        if (servers.isEmpty()) {
            awaitingMembers = active;
            return;
        }
        List<Verdict> losses = active.stream()
                .filter(verdict -> CONDITIONS.contains(verdict.condition()) && !verdict.recovering())
                .toList();
        List<String> empty = losses.stream()
                .flatMap(verdict -> Stream.ofNullable(verdict.subject()))
                .toList();
        if (!empty.isEmpty()) {
            // The stored zxid is the last one before the loss.
            fall = new Fall(stored.position(), losses.get(0).since().plus(REPORTED_FOR));
            servers.forEach((name, server) -> {
                server.hasTheData = !empty.contains(name) && !stored.lacking().contains(name);
                server.servedWithoutData = !server.hasTheData;
                server.keptRunning = empty.contains(name);
            });
            return;
        }
        servers.forEach((name, server) -> {
            server.lastZxid = stored.lacking().contains(name) ? 0 : stored.position();
            server.highestZxid = stored.position();
        });
    }

    void setMembers(Collection<String> names) {
        servers.keySet().retainAll(names);
        names.forEach(name -> servers.putIfAbsent(name, new Server()));
        List<Verdict> active = awaitingMembers;
        if (active != null) {
            awaitingMembers = null;
            resume(active);
        }
    }

    private Server server(String name) {
        return servers.computeIfAbsent(name, added -> new Server());
    }
}
