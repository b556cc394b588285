package io.quorumwatch.cli.replay;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.testing.CustomProfiles;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A model of a cluster whose followers connect to the leader only and publish their state as JSON, watched in virtual time. */
final class StarCluster {

    static final String PROFILE = """
            extends: raft
            topology: leader
            pages: {format: none}
            requests: {self: {path: /self}}
            parameters: {election-timeout: {type: duration, default: 2s}}
            identity: [{request: self, field: /id}]
            signals:
              in-group: [{request: self, field: /id, how: present}]
              leads: [{request: self, field: /state, equals: Leader}]
              hears-leader: [{request: self, field: /leader, how: present}]
              commit-index: [{request: self, field: /index}]
            peers: {request: self, list: /peers, id: /id, voter: true, healthy: /healthy, only-when-leading: true}
            """;

    enum Fault {
        NONE,
        KILLED,
        FROZEN,
        ISOLATED
    }

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final int ELECTION_SECONDS = 3;
    static final int WRITES_PER_SECOND = 50;

    final VirtualWatch watch;
    final List<Member> members = new ArrayList<>();
    private final Random random;
    private final boolean needsMajority;

    /** How long a member takes to notice that it has lost its leader, or a leader its followers. */
    int noticeSeconds = 2;

    @Nullable
    Member leader;

    private int second;
    private int electing;
    private long term = 1;
    private long committed = 100;

    final class Member {

        final String name;
        Fault fault = Fault.NONE;

        /** Whether it follows its leader but takes no entries. */
        boolean stuck;
        /** The entries that its link carries in a second. */
        int bandwidth = Integer.MAX_VALUE;

        private long index = committed;
        private long ownTerm = 1;
        private int lastContact;
        private int lastLed = -1000;
        private long slowIndex = committed;
        private final int phase = random.nextInt(10);

        Member(String name) {
            this.name = name;
        }

        private boolean hadContact() {
            return second - lastContact <= noticeSeconds;
        }

        private ObjectNode json() {
            boolean leads = equals(leader) || (fault != Fault.NONE && lastLed == lastContact && hadContact());
            ObjectNode json = JsonNodeFactory.instance
                    .objectNode()
                    .put("id", "id-" + name)
                    .put("state", leads ? "Leader" : "Follower")
                    .put("leader", hadContact() ? "somewhere" : "")
                    .put("silence", second - lastContact)
                    .put("term", ownTerm)
                    .put("index", Long.toString(index))
                    // A gauge that expires a minute after its last update, and one that is refreshed every 10 s.
                    .put("led_lately", second - lastLed < 60)
                    .put("slow_index", slowIndex);
            ArrayNode peers = json.putArray("peers");
            members.forEach(peer -> peers.addObject()
                    .put("id", "id-" + peer.name)
                    .put("healthy", peer.hadContact())
                    .put("index", peer.slowIndex));
            return json;
        }
    }

    StarCluster(String profile, int size, int watched, long seed) {
        random = new Random(seed);
        needsMajority = !profile.contains("topology: external");
        IntStream.rangeClosed(1, size).forEach(i -> members.add(new Member("m" + i)));
        leader = members.get(0);
        String configured = members.stream()
                .limit(watched)
                .map(member -> "{name: %s, metrics: 'http://%s:1'}".formatted(member.name, member.name))
                .collect(Collectors.joining(", "));
        watch = new VirtualWatch(
                CustomProfiles.cluster(profile, "members: [" + configured + "]"), START, any -> FamilyFilter.NONE);
    }

    Member anyFollower() {
        List<Member> followers =
                working().stream().filter(member -> !member.equals(leader)).toList();
        return followers.get(random.nextInt(followers.size()));
    }

    List<Member> working() {
        return members.stream().filter(member -> member.fault == Fault.NONE).toList();
    }

    void transferLeadership() {
        leader = anyFollower();
        term++;
    }

    Instant now() {
        return START.plusSeconds(second);
    }

    boolean serves(Member member) {
        return watch.clusterState().serving(member.name, now()).serves();
    }

    RestartAdvice advice(Member member) {
        return RestartAdvice.of(watch.snapshot(), member.name, now());
    }

    /** The first cause of the latest incident, with its subject. */
    String cause() {
        RankedCause first =
                watch.incidents().get(watch.incidents().size() - 1).causes().get(0);
        return (first.cause() + " " + String.join(" ", first.subjects())).strip();
    }

    void run(int seconds) {
        for (int end = second + seconds; second < end; second++) {
            step();
            List<Member> order = new ArrayList<>(members);
            Collections.shuffle(order, random);
            order.sort(Comparator.comparing(member -> member.fault == Fault.FROZEN));
            order.forEach(member -> watch.look(scrape(member, now().plusMillis(order.indexOf(member)))));
        }
    }

    private void step() {
        List<Member> working = working();
        if (working.size() < (needsMajority ? members.size() / 2 + 1 : 1)) {
            leader = null;
        } else if (!working.contains(leader)) {
            leader = null;
            if (++electing > noticeSeconds + ELECTION_SECONDS) {
                electing = 0;
                transferLeadership();
            }
        }
        if (leader != null) {
            committed += WRITES_PER_SECOND;
            leader.lastLed = second;
            for (Member member : working) {
                member.lastContact = second;
                member.ownTerm = term;
                member.index = member.stuck ? member.index : Math.min(committed, member.index + member.bandwidth);
            }
        }
        members.stream()
                .filter(member -> second % 10 == member.phase)
                .forEach(member -> member.slowIndex = member.index);
    }

    private RecordedLook scrape(Member member, Instant at) {
        return switch (member.fault) {
            case KILLED -> RecordedLooks.of(1, at, at, member.name, ScrapeFailure.REFUSED, 0, "", false);
            case FROZEN ->
                RecordedLooks.of(1, at, at.plusMillis(900), member.name, ScrapeFailure.TIMEOUT, 0, "", false);
            case NONE, ISOLATED ->
                RecordedLooks.of(
                        1,
                        at,
                        at.plusMillis(1),
                        member.name,
                        null,
                        200,
                        "",
                        false,
                        null,
                        Map.of("self", new JsonResponse(200, member.json(), null)));
        };
    }
}
