package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import java.time.Instant;

/** Stands for a profile's class that could not be created. It fails every assessment, so that its results are unknown. */
record FailedRules(String name, Concern concern, Throwable cause) implements ConcernRule {

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        throw new IllegalStateException(
                "cannot create " + name + " for cluster " + view.plan().watched(), cause);
    }
}
