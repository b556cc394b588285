package io.quorumwatch.restart;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.link.Link;
import io.quorumwatch.state.member.Serving;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The replicas that may never be promoted and do not stream, as one that is delayed on purpose after each switchover. A rollout would wait for
 * them in vain. Whether commits or failsafe mode need such a replica is a separate check.
 */
final class DelayedReplicas {

    private final ClusterState state;
    private final Instant now;
    private final List<String> notStreaming;
    private final Set<String> names;

    DelayedReplicas(ClusterState state, RestartConditions conditions, Instant now) {
        this.state = state;
        this.now = now;
        notStreaming = Runbook.of(state.plan().catalogue()).keys(Behaviour.FOLLOWS_DELAY);
        names = state.members().stream()
                .filter(member -> member.up() && member.signals().isTrue(SignalNames.REPLAY_MAY_WAIT))
                .map(ObservedMember::name)
                .filter(name -> notStreaming.stream()
                        .map(condition -> conditions.state(condition, name))
                        .anyMatch(each -> each == VerdictState.FIRING || each == VerdictState.PENDING))
                .collect(Collectors.toSet());
    }

    boolean contains(ObservedMember member) {
        return names.contains(member.name());
    }

    /** Whether the verdict says no more than that such a replica has no replication connection. */
    boolean explain(Verdict verdict) {
        if (names.isEmpty()) {
            return false;
        }
        if (Condition.PARTITION.isOf(verdict) || Condition.BOND_MISSING.isOf(verdict)) {
            return state.picture(now).links().missing().stream().allMatch(this::isTheirs);
        }
        String subject = verdict.subject();
        return subject != null
                && names.contains(subject)
                && (notStreaming.contains(verdict.condition())
                        || (Condition.MEMBER_NOT_SERVING.isOf(verdict)
                                && state.serving(subject, now).reason() == Serving.Reason.CUT_OFF));
    }

    private boolean isTheirs(Link link) {
        return names.contains(link.from()) || names.contains(link.to());
    }
}
