package io.quorumwatch.watcher.registered;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.watcher.rule.ConcernRule;
import java.time.Instant;

/** Reports the latest result of each registered watcher. It keeps no state, so one instance serves all clusters. */
public record RegisteredRules(WatcherRegistry registry) implements ConcernRule {

    @Override
    public Concern concern() {
        return Concern.WATCHER;
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        for (ConditionSpec condition : view.plan().catalogue().registered()) {
            Result result = Result.ofInstances(registry.instances(view.plan().watched(), condition.key()).stream()
                    .map(Registration::result)
                    .toList());
            if (result.unknown() == null) {
                findings.reportSeen(result.holds(), condition, null, now, result::evidence);
            } else {
                findings.reportUnknown(condition, null, result.unknown(), result::evidence);
            }
        }
    }
}
