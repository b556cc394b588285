package io.quorumwatch.catalogue;

import io.quorumwatch.config.profile.ThresholdOverride;
import io.quorumwatch.watcher.rule.ConcernRule;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Catalogues for tests that do not load a profile. */
public final class TestCatalogues {

    private TestCatalogues() {}

    /** The built-in conditions with these settings and one class of Java rules. */
    public static Catalogue withJavaRules(Map<String, ThresholdOverride> settings, Class<? extends ConcernRule> rules) {
        Catalogue.Traits traits = new Catalogue.Traits(
                Terminology.DEFAULT, Set.of(), Map.of(), List.of(rules.getName()), null, Topology.MESH, null);
        return new Catalogue(
                Arrays.stream(Condition.values()).map(CatalogueEntry::of).toList(), settings, traits);
    }
}
