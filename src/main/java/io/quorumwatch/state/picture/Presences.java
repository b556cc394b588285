package io.quorumwatch.state.picture;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Lifecycle;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.state.picture.Presence.Kind;
import io.quorumwatch.state.picture.Presence.Witness;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Weighs the witnesses of each member's {@link Presence}. */
final class Presences {

    private final Map<String, Presence> byName = new HashMap<>();
    private final List<Presence> all;
    private final List<Presence> group;
    private final int unidentified;
    private final @Nullable String own;

    private final Set<String> stalled;

    Presences(ClusterState state, CommitProof proof, Set<String> stalled, Instant now) {
        this.stalled = stalled;
        own = findOwnMember(state);
        PeerWitnesses peers = new PeerWitnesses(state, stalled, now);
        PeerWitnesses withStalled = stalled.isEmpty() ? peers : new PeerWitnesses(state, Set.of(), now);
        unidentified = Math.max(peers.unidentified(), withStalled.unidentified());
        List<Presence> weighed = new ArrayList<>();
        for (ObservedMember member : state.members()) {
            if (own != null && !own.equals(member.name())) {
                weighed.add(new Presence(
                        member.name(), Kind.OUT_OF_VIEW, member.failingSince(), Set.of(), Claim.NONE, null, null));
            } else {
                weighed.add(member.reachable(now) ? responding(member) : missing(state, member, peers, withStalled));
            }
        }
        List<Presence> outlasted = weighed.stream()
                .filter(each -> each.isGone() && state.membership().voters().contains(each.member()))
                .filter(each -> proof.outlasts(each, state, now))
                .toList();
        if (state.membership().votes() - outlasted.size() < state.membership().majority()) {
            weighed.replaceAll(each -> outlasted.contains(each) ? contradicted(each) : each);
        }
        all = List.copyOf(weighed);
        group = all.stream()
                .filter(each -> state.membership().group().contains(each.member()))
                .toList();
        all.forEach(each -> byName.put(each.member(), each));
    }

    private static @Nullable String findOwnMember(ClusterState state) {
        if (!ReportedPeers.areRequired(state.plan().catalogue())
                || state.membership().size() < 2) {
            return null;
        }
        List<ObservedMember> visible = state.members().stream()
                .filter(each -> !hasNeverBeenOnTheBus(each))
                .toList();
        return visible.size() == 1 && visible.get(0).lastSuccess() != null
                ? visible.get(0).name()
                : null;
    }

    /** JVMs that share a configuration list each other's addresses, although their event buses are separate. */
    private static boolean hasNeverBeenOnTheBus(ObservedMember member) {
        RequestFailure failure = member.scrapeFailure();
        return member.lastSuccess() == null
                && failure != null
                && failure.kind() == RequestFailure.Kind.UNREACHABLE
                && EventBusAddress.of(member.config()) != null;
    }

    private static Presence responding(ObservedMember member) {
        Claim claim = Claim.of(member.signals());
        // A member that finalizes rounds takes part, even if its metrics do not show the group.
        boolean outside = claim.isOutsideGroup() && !(member.signals().get(Signal.ROUNDS_FINALIZED) > 0);
        Kind kind = claim.isInGroup() ? Kind.JOINED : outside ? Kind.OUTSIDE : Kind.RESPONDING;
        Lifecycle lifecycle = member.lifecycle();
        Instant since = Instants.later(lifecycle.startedAt(), lifecycle.reachableSince());
        since = Instants.later(kind == Kind.JOINED ? lifecycle.joinedAt() : lifecycle.leftAt(), since);
        return new Presence(
                member.name(),
                kind,
                since,
                Set.of(Witness.SCRAPED),
                claim,
                null,
                member.config().pod());
    }

    private static Presence missing(
            ClusterState state, ObservedMember member, PeerWitnesses peers, PeerWitnesses withStalled) {
        Set<Witness> evidence = EnumSet.noneOf(Witness.class);
        Instant since = member.failingSince();
        if (since == null) {
            evidence.add(Witness.NOT_SCRAPED);
            since = member.latest() == null ? null : member.staleAt();
        } else {
            evidence.add(member.stopped() ? Witness.REFUSES : Witness.SCRAPE_FAILS);
            if (member.lastSuccess() == null) {
                evidence.add(Witness.NEVER_RESPONDED);
            }
            if (mayHaveStandIn(state, member)) {
                evidence.add(Witness.STAND_IN);
            }
            if (passedCheckAfter(member, since)) {
                evidence.add(Witness.CHECK_PASSES);
            }
            testimony(peers.about(member), withStalled.about(member)).ifPresent(evidence::add);
        }
        Pod pod = member.config().pod();
        if (pod != null && pod.state() != Pod.State.RUNNING && pod.state() != Pod.State.UNKNOWN) {
            evidence.add(Witness.POD_NOT_RUNNING);
        }
        if (pod != null && pod.lostNode() != null) {
            evidence.add(Witness.NODE_LOST);
        }
        return new Presence(
                member.name(),
                conclude(evidence, peers),
                since,
                evidence,
                Claim.of(member.signals()),
                member.scrapeFailure(),
                pod);
    }

    /** A stalled peer proves nothing. Leaving it out must not prove a loss either, because restart advice builds on losses. */
    private static Optional<Witness> testimony(Optional<Witness> sound, Optional<Witness> withStalled) {
        if (sound.equals(withStalled) || sound.equals(Optional.of(Witness.PEERS_LINKED))) {
            return sound;
        }
        return withStalled
                .filter(each -> each == Witness.PEERS_LINKED || each == Witness.PEERS_LINKED_TO_SOME)
                .map(each -> each == Witness.PEERS_LINKED ? Witness.STALLED_PEERS_LINKED : each)
                .or(() -> sound.filter(each -> each != Witness.PEERS_LOST));
    }

    private static boolean mayHaveStandIn(ClusterState state, ObservedMember member) {
        RequestFailure failure = member.scrapeFailure();
        if (failure == null) {
            return false;
        }
        // etcd's grpc-proxy responds with 500. Only in a mesh can the peers show that it is not the member itself.
        boolean inMesh =
                state.topology() == Topology.MESH && state.membership().group().contains(member.name());
        return failure.mayComeFromProxy() || (failure.status() == 500 && inMesh) || member.lostItsName();
    }

    private static boolean passedCheckAfter(ObservedMember member, Instant time) {
        return member.checks().stream()
                .anyMatch(check -> check.passed() && check.at().isAfter(time));
    }

    private static Kind conclude(Set<Witness> evidence, PeerWitnesses peers) {
        if (evidence.contains(Witness.PEERS_LINKED) || evidence.contains(Witness.CHECK_PASSES)) {
            return Kind.HIDDEN;
        }
        if (evidence.contains(Witness.NOT_SCRAPED)
                || evidence.contains(Witness.PEERS_LINKED_TO_SOME)
                || evidence.contains(Witness.STALLED_PEERS_LINKED)) {
            return Kind.UNKNOWN;
        }
        if (evidence.contains(Witness.NODE_LOST)) {
            // The deletion of its pod counts as a refusal, but does not prove that a node which is only cut off has
            // stopped it.
            return Kind.LOST;
        }
        if (evidence.contains(Witness.REFUSES)) {
            // A port that never accepted a connection may be the wrong one.
            boolean confirmed = !evidence.contains(Witness.NEVER_RESPONDED)
                    || evidence.contains(Witness.POD_NOT_RUNNING)
                    || peers.missAnyone();
            return confirmed ? Kind.STOPPED : Kind.UNKNOWN;
        }
        return evidence.contains(Witness.PEERS_LOST) ? Kind.LOST : Kind.UNKNOWN;
    }

    /** Either some of these members run, or they have no vote any more. Kubernetes knows better, member by member. */
    private static Presence contradicted(Presence presence) {
        Set<Witness> evidence = EnumSet.of(Witness.MAJORITY_COMMITS);
        evidence.addAll(presence.evidence());
        return new Presence(
                presence.member(),
                presence.has(Witness.POD_NOT_RUNNING) ? presence.kind() : Kind.UNKNOWN,
                presence.since(),
                evidence,
                presence.claim(),
                presence.failure(),
                presence.pod());
    }

    @Nullable
    Presence own() {
        return byName.get(own);
    }

    /** The members that are no witnesses of others. */
    Set<String> stalled() {
        return stalled;
    }

    List<Presence> all() {
        return all;
    }

    List<Presence> group() {
        return group;
    }

    Set<String> names() {
        return byName.keySet();
    }

    Presence of(String member) {
        Presence known = byName.get(member);
        return known != null
                ? known
                : new Presence(member, Kind.UNKNOWN, null, Set.of(Witness.NOT_SCRAPED), Claim.NONE, null, null);
    }

    /** How many of these members certainly take no part in the group. */
    int absentAmong(List<Presence> members) {
        return Math.max(0, (int) members.stream().filter(Presence::isAbsent).count() - unidentified);
    }

    /** Whether the scrapes of a member of the group show nothing. */
    boolean anySilent() {
        return group.stream().anyMatch(Presence::isSilent);
    }
}
