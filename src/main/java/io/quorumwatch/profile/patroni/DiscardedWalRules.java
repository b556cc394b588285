package io.quorumwatch.profile.patroni;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.state.DiscardedWal;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.watcher.rule.ConcernRule;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** Evaluates {@code wal-left-behind}: a former primary had written WAL that its successor never received. */
public final class DiscardedWalRules implements ConcernRule {

    /** A node can rejoin before the fork is published, and the warning must still last long enough to be sent. */
    private static final Duration MIN_DURATION = Duration.ofSeconds(45);

    private final ConditionSpec condition;

    public DiscardedWalRules(WatchPlan plan) {
        condition = plan.catalogue().require("wal-left-behind");
    }

    @Override
    public Concern concern() {
        return condition.concern();
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        for (ObservedMember member : view.state().members()) {
            DiscardedWal wal = DiscardedWal.of(view.state(), member.name());
            if (wal == null || (wal.rejoined() && now.isAfter(wal.noticedAt().plus(MIN_DURATION)))) {
                findings.reportFalse(condition, member.name(), Map::of);
            } else {
                findings.reportTrue(condition, member.name(), wal.noticedAt(), () -> evidence(member.name(), wal));
            }
        }
    }

    private static Map<String, Object> evidence(String member, DiscardedWal wal) {
        return new Evidence()
                .with("bytes", wal.bytes())
                .with("rejoined", wal.rejoined())
                .with(
                        Figures.OUTCOME,
                        "the failover from " + member + " left at least " + wal.bytes()
                                + " bytes of WAL behind, which may hold acknowledged writes")
                .get();
    }
}
