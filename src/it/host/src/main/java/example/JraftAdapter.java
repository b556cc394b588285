package example;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.PeerId;
import io.quorumwatch.raft.RaftLifecycle;
import io.quorumwatch.raft.RaftReply;
import io.quorumwatch.raft.RaftRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Reads the state of a SOFAJRaft member. Its getters take a lock. */
final class JraftAdapter {

    private final NodeImpl node;
    private final AtomicLong proposals = new AtomicLong();
    private final NavigableMap<Long, Long> proposedAt = new ConcurrentSkipListMap<>();
    private long previousLastIndex = Long.MAX_VALUE;
    private boolean caughtUp;

    JraftAdapter(NodeImpl node) {
        this.node = node;
    }

    /** Takes the future that a task's closure completes, and returns the one for the client. */
    CompletableFuture<Status> track(CompletableFuture<Status> proposal) {
        long number = proposals.incrementAndGet();
        proposedAt.put(number, System.nanoTime());
        // The client may cancel the copy or let it time out, while the proposal still waits.
        return proposal.whenComplete((status, failure) -> finish(number, status))
                .copy();
    }

    private void finish(long number, @Nullable Status status) {
        proposedAt.remove(number);
        if (status != null && status.isOk()) {
            // Entries apply in order, so no older one still waits, even if its closure never ran.
            proposedAt.headMap(number).clear();
        }
    }

    synchronized RaftReply reply() {
        RaftReply reply = new RaftReply().setId(node.getServerId().toString());
        State state = node.getNodeState();
        PeerId leader = node.getLeaderId();
        return switch (state) {
            case STATE_LEADER -> {
                List<PeerId> peers = new ArrayList<>(node.listAlivePeers());
                peers.addAll(node.listAliveLearners());
                yield withProgress(reply, leader)
                        .setRole(RaftRole.LEADER)
                        .setPeers(ids(peers))
                        .setVoters(ids(node.listPeers()));
            }
            case STATE_FOLLOWER -> {
                proposedAt.clear();
                boolean learns = node.getCurrentConf().getLearners().contains(node.getServerId());
                yield withProgress(reply, leader)
                        .setRole(learns ? RaftRole.LEARNER : RaftRole.FOLLOWER)
                        .setPeers(leader == null ? List.of() : List.of(leader.toString()));
            }
            case STATE_CANDIDATE, STATE_TRANSFERRING ->
                withProgress(reply, null).setRole(RaftRole.CANDIDATE).setPeers(List.of());
            case STATE_UNINITIALIZED -> reply.setLifecycle(RaftLifecycle.STARTING);
            case STATE_SHUTTING, STATE_SHUTDOWN -> reply.setLifecycle(RaftLifecycle.STOPPING);
            default -> reply.setError("SOFAJRaft is in " + state);
        };
    }

    private RaftReply withProgress(RaftReply reply, @Nullable PeerId leader) {
        long applied = node.getLastAppliedLogIndex();
        long committed = Math.max(applied, node.getLastCommittedIndex());
        long last = Math.max(committed, node.getLastLogIndex());
        caughtUp |= leader != null && applied > 0 && applied >= Math.min(last, previousLastIndex);
        previousLastIndex = leader == null ? Long.MAX_VALUE : last;
        long now = System.nanoTime();
        long waited = proposedAt.values().stream().mapToLong(at -> now - at).reduce(0, Math::max);
        return reply.setLifecycle(caughtUp ? RaftLifecycle.RUNNING : RaftLifecycle.STARTING)
                .setLeader(leader == null ? null : leader.toString())
                .setCommitIndex(committed)
                .setAppliedIndex(applied)
                .setPendingProposals(last - committed)
                .setOldestWait(Duration.ofNanos(waited));
    }

    private static List<String> ids(List<PeerId> peers) {
        return peers.stream().map(PeerId::toString).toList();
    }
}
