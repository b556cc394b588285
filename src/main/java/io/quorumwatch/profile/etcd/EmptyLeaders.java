package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.source.scrape.reader.Look;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds a leader that is the only voter of its cluster, and has less than half the revision of another running member. A member that has
 * lost its data starts such a cluster if its {@code --initial-cluster} names only itself.
 */
final class EmptyLeaders {

    private static final String CONDITION = "empty-leader";

    /** The revision of a store without writes. */
    private static final double FIRST_REVISION = 1;

    private enum State {
        NOT_SCRAPED,
        RESPONDS,
        /** It accepts connections. A restarted member responds to nothing until it has a quorum. */
        LISTENS,
        GONE
    }

    /** The signals are those of its latest response. */
    private record Member(State state, Signals signals) {}

    private final Map<String, Member> members = new HashMap<>();

    /** These stay empty however much clients write to them. */
    private final Set<String> found = new HashSet<>();

    /** Records a successful scrape, and returns whether its member is such a leader. */
    boolean update(MemberReading reading) {
        String name = reading.member();
        members.put(name, new Member(State.RESPONDS, reading.signals()));
        boolean empty = leadsAsOnlyVoter(reading)
                && members.entrySet().stream()
                        .anyMatch(other -> !other.getKey().equals(name) && hasTheData(other.getValue(), reading));
        if (empty) {
            found.add(name);
        } else {
            found.remove(name);
        }
        return empty;
    }

    void failed(Look scrape) {
        RequestFailure failure = scrape.cause();
        State state = failure != null && failure.kind() == RequestFailure.Kind.TIMEOUT ? State.LISTENS : State.GONE;
        members.computeIfPresent(scrape.member().name(), (name, last) -> new Member(state, last.signals()));
    }

    /** Continues with what an earlier agent has found, because the revision of a silent member cannot be read again. */
    void resume(List<Verdict> active) {
        active.stream()
                .filter(verdict -> verdict.condition().equals(CONDITION) && !verdict.recovering())
                .flatMap(verdict -> Stream.ofNullable(verdict.subject()))
                .forEach(found::add);
    }

    void setMembers(Collection<String> names) {
        members.keySet().retainAll(names);
        found.retainAll(names);
        names.forEach(name -> members.putIfAbsent(name, new Member(State.NOT_SCRAPED, Signals.NONE)));
    }

    private boolean leadsAsOnlyVoter(MemberReading reading) {
        Signals signals = reading.signals();
        if (!signals.isTrue(Signal.LEADS)) {
            return false;
        }
        List<Peer> listed = reading.status().members();
        if (listed != null) {
            return listed.stream().filter(peer -> !peer.learner()).count() == 1;
        }
        return signals.has(Signal.COMMITTEE_SIZE)
                ? signals.get(Signal.COMMITTEE_SIZE) == 1
                : found.contains(reading.member()) && !signals.isTrue(Signal.BONDS);
    }

    private boolean hasTheData(Member other, MemberReading leader) {
        double revision = other.signals().get(Signal.REVISION);
        boolean ahead = leader.signals().get(Signal.REVISION) < revision / 2;
        boolean wasAhead = found.contains(leader.member()) && !(revision <= FIRST_REVISION);
        // A silent member may be a learner that has just been added to a restored cluster.
        boolean grows = leader.signals().get(Signal.COMMITTEE_SIZE) > 1
                || leader.signals().get(Signal.BONDS) > 0;
        return switch (other.state()) {
            case RESPONDS -> !other.signals().isTrue(Signal.LEARNER) && (ahead || wasAhead);
            case LISTENS -> wasAhead || (ahead && !grows);
            case NOT_SCRAPED -> wasAhead;
            case GONE -> false;
        };
    }
}
