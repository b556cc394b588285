package io.quorumwatch.profile.concern;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.profile.interop.MessageRules;
import io.quorumwatch.profile.mosaik.attestation.AttestationRules;
import io.quorumwatch.profile.mosaik.discovery.DiscoveryRules;
import io.quorumwatch.profile.mosaik.escalation.EscalationRules;
import io.quorumwatch.profile.mosaik.universe.UniversePanel;
import io.quorumwatch.watcher.CrossClusterEvaluator;
import io.quorumwatch.watcher.rule.ConcernRule;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** The registry of those rules. They are found by concern, so that any profile can turn one of their conditions on. */
public final class ConcernRules {

    /** In evaluation order. */
    public static final List<Function<WatchPlan, ConcernRule>> ALL =
            List.of(DiscoveryRules::new, AttestationRules::new, EscalationRules::new, plan -> new MessageRules());

    private ConcernRules() {}

    /** A new evaluator of the universes that these clusters share. */
    public static CrossClusterEvaluator universes(Collection<WatchPlan> plans) {
        return new UniversePanel(plans);
    }
}
