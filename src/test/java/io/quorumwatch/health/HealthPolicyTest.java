package io.quorumwatch.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.profile.Profiles;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HealthPolicyTest {

    @Test
    void onEveryProfileOnlyARiskToDataHoldsTheProbeThroughItsRecoveryPeriod() {
        Profiles profiles = Profiles.load();
        Set<String> holding = new TreeSet<>();
        for (String profile : profiles.names()) {
            Catalogue catalogue = profiles.profile(profile).catalogue();
            catalogue.conditions().stream()
                    .filter(catalogue::enables)
                    // It is derived from health, and no input to it.
                    .filter(condition -> condition != Condition.CLUSTER_NOT_READY)
                    .filter(condition -> new HealthPolicy(catalogue, false).addsOutage(recovering(condition)))
                    .forEach(condition -> holding.add(condition.key()));
        }

        assertThat(holding)
                .containsExactly(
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
                        "primary-without-lock",
                        "revision-diverged");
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
