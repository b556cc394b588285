package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.ServiceNeeds;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.picture.Presence;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** The members that provide a cluster's service, where it {@linkplain ServiceNeeds needs} every one or any one of them. */
public record Providers(ClusterState state, Instant now) {

    /** The members with a counted role, each once. */
    public List<ObservedMember> all() {
        return state.members().stream()
                .filter(member -> needs().roles().contains(member.config().role()))
                .filter(member -> !state.membership().duplicates().containsKey(member.name()))
                .toList();
    }

    /** Those that serve, and whose latest scrape showed no symptom. */
    public List<ObservedMember> serving() {
        return all().stream().filter(this::serves).toList();
    }

    /** Whether the member serves, and its latest scrape showed no symptom. */
    public boolean serves(ObservedMember member) {
        return member.up()
                && state.serving(member.name(), now).serves()
                && state.servingHistory(member.name()).isSound();
    }

    /** Whether service stops without this member, however healthy the others are. */
    public boolean isIndispensable(ObservedMember member) {
        List<ObservedMember> all = all();
        return all.contains(member) && (needs().everyMember() || all.size() == 1);
    }

    /**
     * How many more members can fail where any one is enough; empty for other clusters, and while no member is known to serve or fail. If
     * there are voters, only they count, because the others merely copy their data.
     */
    public OptionalInt spare() {
        Service service = state.service(now);
        if (!needs().anyMember() || !state.allScraped() || !(service.serves() || service.fails())) {
            return OptionalInt.empty();
        }
        long serving = serving().stream()
                .filter(member -> state.membership().votes() == 0
                        || state.membership().voters().contains(member.name()))
                .count();
        return OptionalInt.of((int) Math.max(0, serving - 1));
    }

    /** Where every member is needed: those that are gone or cut off, unless rounds have finalized since. */
    public List<Presence> awaited() {
        if (!needs().everyMember()) {
            return List.of();
        }
        return all().stream()
                .map(member -> state.picture(now).presence(member.name()))
                .filter(this::isAwaited)
                .toList();
    }

    /** Whether the cluster serves or, where every member is needed, at least has a leader that can commit. */
    public boolean consensusWorks() {
        return state.service(now).serves()
                || (needs().everyMember()
                        && new ServiceEvidence(state, now).consensus() == ServiceEvidence.Proof.PROVEN);
    }

    /** Whether consensus works, and the member's restart would not prolong a pause that only others cause. */
    public boolean allowRestartOf(String member) {
        List<String> awaited = awaited().stream().map(Presence::member).toList();
        return consensusWorks() && (awaited.isEmpty() || awaited.contains(member));
    }

    private boolean isAwaited(Presence member) {
        Instant since = member.isGone() ? member.since() : cutOffSince(member.member());
        if (since == null) {
            return false;
        }
        List<ObservedMember> witnesses = state.members().stream()
                .filter(peer -> !peer.name().equals(member.member()) && peer.reachable(now))
                .filter(peer -> state.membership().group().contains(peer.name())
                        && peer.signals().has(Signal.ROUNDS_FINALIZED))
                .toList();
        if (witnesses.isEmpty()) {
            return member.isGone();
        }
        // One rising counter is not enough, because a server that catches up counts old rounds.
        Instant recently = now.minus(state.plan().terms().roundStallLimit())
                .minus(state.plan().staleAfter());
        Instant oldest = Instants.later(since, recently);
        return witnesses.stream().anyMatch(peer -> peer.lastRoundAfter().isBefore(oldest));
    }

    /** Only a confirmed cut counts, because members lose their leader for a moment in every election. */
    private @Nullable Instant cutOffSince(String name) {
        ServingHistory history = state.servingHistory(name);
        return history.serving().reason() == Serving.Reason.CUT_OFF ? history.detachedSince() : null;
    }

    private ServiceNeeds needs() {
        return state.plan().serviceNeeds();
    }
}
