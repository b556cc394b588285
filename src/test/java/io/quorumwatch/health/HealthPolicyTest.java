package io.quorumwatch.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.profile.Profiles;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HealthPolicyTest {

    @Test
    void onEveryProfileOnlyARiskToDataHoldsTheProbeThroughItsRecoveryPeriod() {
        Profiles profiles = Profiles.load();
        Set<String> risks = Set.of(
                "corruption-alarm",
                "cross-safety-violated",
                "data-diverged",
                "finality-violated",
                "history-diverging",
                "history-rewritten",
                "leader-multiple",
                "message-invalid",
                "message-undeclared",
                "own-cluster",
                "empty-leader",
                "primary-without-lock",
                "revision-diverged");
        for (String profile : profiles.names()) {
            Catalogue catalogue = profiles.profile(profile).catalogue();
            HealthPolicy policy = new HealthPolicy(catalogue, false);
            assertThat(catalogue.conditions())
                    .filteredOn(condition -> catalogue.enables(condition) && policy.meansOutage(condition.key()))
                    .allSatisfy(condition -> assertThat(policy.addsOutage(recovering(condition)))
                            .as("%s of %s", condition.key(), profile)
                            .isEqualTo(risks.contains(condition.key())));
        }
    }

    private static Verdict recovering(ConditionSpec condition) {
        return new Verdict(
                "kv",
                condition.concern(),
                condition.key(),
                null,
                VerdictState.FIRING,
                VerdictState.FIRING,
                Severity.PAGE,
                Instant.EPOCH,
                Instant.EPOCH,
                condition.key(),
                Map.of(Figures.RECOVERING, true));
    }
}
