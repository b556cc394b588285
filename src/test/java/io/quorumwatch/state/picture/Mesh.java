package io.quorumwatch.state.picture;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.health.Committee;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.member.DiskSync;
import io.quorumwatch.testing.Records;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** A fully linked group that is scraped every second. Tests change its public fields, which are the ground truth. */
final class Mesh {

    static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    final Set<Integer> stopped = new HashSet<>();
    final Set<Integer> poweredOff = new HashSet<>();

    /** These run, but refuse the agent's connections. */
    final Set<Integer> portClosed = new HashSet<>();

    /** These run, but the agent's scrapes time out. */
    final Set<Integer> filtered = new HashSet<>();

    /** These complete no writes, and keep reporting the links of their last scrape before that. */
    final Set<Integer> stalled = new HashSet<>();

    final Set<Set<Integer>> cut = new HashSet<>();
    /** The first member of each pair reports its link to the second as down, and the second reports it as up. */
    final Set<List<Integer>> oneSided = new HashSet<>();

    final Set<Integer> restarting = new HashSet<>();
    int leader = 1;
    boolean commits;
    boolean namesPeers = true;
    Boolean healthy;
    ClusterState state;
    Instant now = START;

    private final int size;
    private int index = 100;

    Mesh(int size) {
        this.size = size;
        state = ClusterState.initial(Committee.named(
                "acme",
                IntStream.rangeClosed(1, size)
                        .mapToObj(member -> Committee.member(name(member), "committee"))
                        .toList()));
    }

    static String name(int member) {
        return "server-" + member;
    }

    Picture after(int seconds) {
        run(seconds);
        return state.picture(now);
    }

    void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            index += commits ? 1 : 0;
            for (int member = 1; member <= size; member++) {
                state = state.with(reading(member));
            }
        }
    }

    boolean runs(int member) {
        return !stopped.contains(member) && !poweredOff.contains(member);
    }

    boolean linked(int one, int other) {
        return one != other && runs(one) && runs(other) && !cut.contains(Set.of(one, other));
    }

    private MemberReading reading(int member) {
        boolean silent = poweredOff.contains(member) || filtered.contains(member);
        if (silent || stopped.contains(member) || portClosed.contains(member)) {
            return MemberReading.failed(
                    "acme",
                    name(member),
                    "committee",
                    now,
                    now,
                    silent ? ScrapeFailure.TIMEOUT : ScrapeFailure.REFUSED,
                    false);
        }
        Map<String, Boolean> links = new HashMap<>();
        IntStream.rangeClosed(1, size)
                .filter(peer -> peer != member)
                .forEach(peer ->
                        links.put(name(peer), linked(member, peer) && !oneSided.contains(List.of(member, peer))));
        Signals.Builder signals = new Signals.Builder();
        if (stalled.contains(member)) {
            links.putAll(state.member(name(member)).links());
            signals.set(DiskSync.WAIT_SIGNAL, DiskSync.STALL_SECONDS);
        }
        signals.set(Signal.IN_GROUP, 1);
        signals.set(Signal.LEADS, member == leader ? 1 : 0);
        signals.set(Signal.HEARS_LEADER, leader > 0 && (member == leader || linked(member, leader)) ? 1 : 0);
        signals.set(Signal.BONDS, Collections.frequency(links.values(), true));
        signals.set(Signal.COMMIT_INDEX, index);
        signals.set(Signal.MAJORITY_INDEX, index);
        return Records.reading(
                        "acme",
                        name(member),
                        "committee",
                        now,
                        now,
                        null,
                        false,
                        restarting.remove(member),
                        Signals.NONE,
                        namesPeers ? links : Map.of(),
                        null,
                        null,
                        null)
                .with(signals.build(), Records.memberStatus(null, healthy, null, null, List.of(), false, null, null));
    }
}
