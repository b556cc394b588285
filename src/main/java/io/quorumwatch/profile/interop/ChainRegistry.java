package io.quorumwatch.profile.interop;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The followers of a cluster, by member and by chain ID. A chain's state outlives the renaming or removal of its member. */
final class ChainRegistry {

    static final String OTHER = "other";

    private static final int MAX_DETACHED = 16;

    /** Another node of a chain becomes its source when the current one trails it by more than this. */
    private static final long FAILOVER_SECONDS = 10;

    private final Map<String, ChainFollower> followers = new TreeMap<>();
    private final Map<String, ChainFollower> sources = new HashMap<>();
    private final Map<String, ChainFollower.State> detached = new RecentMap<>(MAX_DETACHED);
    private final Set<String> configured;
    private final BiConsumer<ChainFollower, Long> onReorg;

    ChainRegistry(Set<String> configured, BiConsumer<ChainFollower, Long> onReorg) {
        this.configured = configured;
        this.onReorg = onReorg;
    }

    Collection<ChainFollower> all() {
        return followers.values();
    }

    ChainFollower get(String member) {
        return Objects.requireNonNull(followers.get(member), member);
    }

    boolean has(String member) {
        return followers.containsKey(member);
    }

    /** The IDs of the watched chains. */
    Set<String> ids() {
        return sources.keySet();
    }

    /** The lowest configured chain ID that no member serves; NaN if there is none, or while a member has yet to name its chain. */
    double firstUnwatched() {
        return all().stream().anyMatch(follower -> follower.chainId() == null)
                ? Double.NaN
                : configured.stream()
                        .filter(id -> !sources.containsKey(id))
                        .mapToDouble(id -> Double.parseDouble(Hex.decimal(id)))
                        .min()
                        .orElse(Double.NaN);
    }

    /** The node against which messages from a chain are checked. */
    @Nullable
    ChainFollower source(String chainId) {
        return sources.get(chainId);
    }

    /** The other nodes that serve the same chain. */
    Stream<ChainFollower> peers(ChainFollower node) {
        return all().stream()
                .filter(other ->
                        !other.equals(node) && other.isIdentified() && Objects.equals(other.chainId(), node.chainId()));
    }

    /** The newest head that any node of the same chain has reported. */
    Block bestHead(ChainFollower node, Block own) {
        return newest(node, own, ChainFollower::latest);
    }

    /** Like {@link #bestHead}, but includes the heads that the nodes returned before their latest response. */
    Block bestRecentHead(ChainFollower node, Block own) {
        return newest(
                node, Objects.requireNonNullElse(node.recentHeads.newest(), own), other -> other.recentHeads.newest());
    }

    /** Whether a node of the same chain is catching up, so that old heads do not show that the chain has stopped. */
    boolean isCatchingUp(ChainFollower node) {
        return all().stream()
                .filter(other -> other.equals(node)
                        || (node.chainId() != null && Objects.equals(other.chainId(), node.chainId())))
                .anyMatch(other -> other.catchUp.hidesChain());
    }

    private Block newest(ChainFollower node, Block own, Function<ChainFollower, @Nullable Block> head) {
        return all().stream()
                .filter(other -> other.isIdentified() && Objects.equals(other.chainId(), node.chainId()))
                .flatMap(other -> Stream.ofNullable(head.apply(other)))
                .reduce(own, (best, other) -> other.timestamp() > best.timestamp() ? other : best);
    }

    /** Another up-to-date node of the same chain that is on a different fork, unless the fork is known to begin above this block. */
    Optional<ChainFollower> rival(ChainFollower node, long block) {
        return all().stream()
                .filter(other -> !other.equals(node)
                        && Objects.equals(other.chainId(), node.chainId())
                        && other.heads.time() + FAILOVER_SECONDS >= node.heads.time()
                        && node.heads.conflictsWith(other.heads)
                        && !node.heads.agreesWith(other.heads, block))
                .findFirst();
    }

    /** Compares the finalized blocks of all nodes of this one's chain. */
    void updateDisputes(ChainFollower node) {
        for (ChainFollower each : all()) {
            if (Objects.equals(each.chainId(), node.chainId())) {
                Optional<ChainFollower> rival = rival(each, each.heads.finalizedHeight());
                each.dispute.update(each.heads, rival.map(other -> other.heads).orElse(null));
            }
        }
    }

    /** The metric label for a message's source chain. Senders choose the ID, so unknown ones share a label. */
    String label(@Nullable Identifier id) {
        return id != null && (sources.containsKey(id.chain()) || configured.contains(id.chain()))
                ? Hex.decimal(id.chain())
                : OTHER;
    }

    List<String> labels() {
        return Stream.concat(Stream.concat(ids().stream(), configured.stream()).map(Hex::decimal), Stream.of(OTHER))
                .distinct()
                .sorted()
                .toList();
    }

    /** Sets the members. New ones are monitored from the given time. */
    void setMembers(Set<String> members, long startTime) {
        all().stream()
                .filter(follower -> !members.contains(follower.member))
                .forEach(follower -> detach(follower.state()));
        followers.keySet().retainAll(members);
        members.forEach(
                member -> followers.computeIfAbsent(member, name -> new ChainFollower(name, startTime, onReorg)));
        electSources();
    }

    /** Applies the chain ID that a member reported, and switches to that chain's state if it is another one. */
    void identify(String member, String chainId, long now) {
        ChainFollower follower = get(member);
        Block latest = follower.latest();
        if (!chainId.equals(follower.chainId())) {
            ChainFollower.State earlier = detached.remove(chainId);
            if (follower.chainId() != null) {
                detach(follower.state());
                follower = new ChainFollower(member, now, onReorg);
                followers.put(member, follower);
            }
            if (earlier != null) {
                follower.restore(earlier, now);
            }
        }
        follower.identify(chainId, latest, now);
        electSources();
    }

    void electSources() {
        sources.values().removeIf(source -> !source.equals(followers.get(source.member)));
        for (ChainFollower follower : all()) {
            String id = follower.chainId();
            if (id != null) {
                sources.merge(
                        id,
                        follower,
                        (current, other) ->
                                other.heads.time() > current.heads.time() + FAILOVER_SECONDS ? other : current);
            }
        }
    }

    Checkpoint checkpoint() {
        return new Checkpoint(
                Checkpoint.VERSION, all().stream().map(ChainFollower::state).toList(), List.copyOf(detached.values()));
    }

    void restore(Checkpoint checkpoint, long now) {
        checkpoint.detached().forEach(this::detach);
        for (ChainFollower.State state : checkpoint.chains()) {
            if (has(state.member())) {
                get(state.member()).restore(state, now);
            } else {
                detach(state);
            }
        }
        electSources();
    }

    private void detach(ChainFollower.State state) {
        if (state.chainId() != null) {
            detached.put(state.chainId(), state);
        }
    }
}
