package io.quorumwatch.question;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.question.Answer.State;
import io.quorumwatch.state.verdict.VerdictEntry;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the answers promise at every moment of every recording. */
public final class AnswerPromises {

    /** By question, the conditions whose text a reader would take for the opposite of a yes. Written apart from the profiles. */
    private static final Map<String, String> CONTRADICTIONS = Map.of(
            "service",
                    "no-serving-member|cluster-not-ready|chain-(stalled|unavailable)|round-stall|commit-frozen|backup-.*",
            "members",
                    "member-.*|crash-loop|node-(behind|catching-up|forked|rolled-back)|.*-head-stale|clock-skewed|recovery-stalled",
            "leader", "leader-.*|elect.*|split-brain-risk",
            "replication",
                    "member-(lagging|hung)|catch-up-stuck|partition|commit-frozen|history-.*|replica.*|apply-stalled|replay-.*|revision-diverged",
            "clients", "participants-.*|clients-missing",
            "storage", "object-storage-.*|flushes-failing|storage-retry-pressure",
            "compaction", "compaction-.*",
            "sync", "sync-behind|data-diverged|blocks-stopped|block-too-old",
            "chains", "chain-stalled|.*-head-stale|node-forked|finality-violated",
            "messages", "message-.*|cross-safety-violated|nodes-disagree|safe-message-unverified");

    private final Map<String, Instant> checkedAt = new HashMap<>();

    /** Checks each cluster once a second. */
    public void check(ClusterSnapshot cluster) {
        Instant now = cluster.at();
        if (now.isBefore(checkedAt.getOrDefault(cluster.name(), Instant.MIN).plusSeconds(1))) {
            return;
        }
        checkedAt.put(cluster.name(), now);
        List<String> firing = cluster.table().entries().stream()
                .filter(entry -> entry.hurts() && entry.verdict().firing())
                // zipnet's question is about its committee.
                .filter(entry -> !Set.of("aggregator", "client")
                        .contains(String.valueOf(entry.verdict().text("role"))))
                .map(VerdictEntry::condition)
                .toList();
        if (firing.isEmpty() && cluster.state().service(now).serves()) {
            return;
        }
        for (Answer answer : new Answers(cluster, now).all()) {
            String key = answer.question().key();
            String where = key + " of " + cluster.name() + " at " + now;
            assertThat(answer.reasons().isEmpty())
                    .as("only a yes lacks a reason: " + where)
                    .isEqualTo(answer.state() == State.YES);
            if (answer.state() == State.YES) {
                assertThat(firing)
                        .as("yes to " + where)
                        .noneMatch(each -> each.matches(CONTRADICTIONS.getOrDefault(key, "")));
            }
            if (key.equals("leader")
                    && cluster.state().plan().needsQuorum()
                    && cluster.state().picture(now).quorum().isLost()) {
                assertThat(answer.state()).as("without a quorum: " + where).isEqualTo(State.NO);
            }
        }
    }
}
