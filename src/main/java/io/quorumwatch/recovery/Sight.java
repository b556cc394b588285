package io.quorumwatch.recovery;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.recovery.LastKnownMembers.Entry;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Presence;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a member shows of its data. */
enum Sight {
    /** It responds with the cluster's data. */
    DATA,
    /** It responds without. */
    EMPTY,
    /** It responds, and differs from what the agent remembers. */
    CHANGED,
    /** It responds, and does not show what data it has. */
    UNCLEAR,
    /** It accepts connections or may otherwise run, but the agent cannot read it. */
    UNREADABLE,
    /** It has started at an address that the agent does not scrape. */
    MOVED,
    SILENT;

    static Sight of(Entry entry, DataCheck check, ClusterState state, Instant now) {
        ObservedMember member = state.member(entry.member());
        if (member != null && member.reachable(now)) {
            // The members of a load balancer respond in turn, so a response says nothing about one of them.
            return switch (member.loadBalanced() ? DataCheck.Result.UNKNOWN : check.of(member)) {
                case DATA -> check.isShortOfData(member) ? CHANGED : DATA;
                case EMPTY -> EMPTY;
                case CHANGED -> CHANGED;
                case UNKNOWN -> UNCLEAR;
            };
        }
        if (entry.movedFrom() != null && entry.movedFrom().equals(scrapedOrigin(member))) {
            return MOVED;
        }
        Presence presence = state.picture(now).presence(entry.member());
        return runs(presence, check)
                        || isLinkedUnscraped(entry, member, check)
                        || (member != null && mayAccept(member, presence))
                ? UNREADABLE
                : SILENT;
    }

    /** Without a leader a learner sends nothing, so its links to hosts that are gone stay up for many minutes. */
    private static boolean runs(Presence presence, DataCheck check) {
        List<ObservedMember> linked = check.responding().stream()
                .filter(peer -> peer.links().getOrDefault(presence.member(), false))
                .toList();
        boolean onlyLearners = !linked.isEmpty()
                && linked.stream().allMatch(peer -> peer.signals().isTrue(Signal.LEARNER));
        return presence.has(Presence.Witness.CHECK_PASSES) || (presence.runs() && !onlyLearners);
    }

    /** Whether the leader has a link to a member that the agent has never scraped under this identity. */
    private static boolean isLinkedUnscraped(Entry entry, @Nullable ObservedMember member, DataCheck check) {
        String identity = entry.identity();
        return identity != null
                && (member == null || !identity.equals(member.identity()))
                && check.leaders().stream().anyMatch(leader -> leader.links().getOrDefault(identity, false));
    }

    /** Whether the member itself accepts connections, or the agent's own fault hides whether it does. */
    private static boolean mayAccept(ObservedMember member, Presence presence) {
        RequestFailure failure = presence.failure();
        if (failure == null) {
            return false;
        }
        return switch (failure.kind()) {
            case STATUS, TLS, BAD_RESPONSE -> !presence.has(Presence.Witness.STAND_IN);
            case TIMEOUT -> member.config().access().client().proxy() == null;
            default -> failure.kind().isLocal();
        };
    }

    /** The scheme, host and port that the agent scrapes. */
    static @Nullable String scrapedOrigin(@Nullable ObservedMember member) {
        return Optional.ofNullable(member)
                .map(observed -> observed.config().metrics())
                .flatMap(url -> UrlHost.origin(url.toString()))
                .map(URI::toString)
                .orElse(null);
    }
}
