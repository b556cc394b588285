package io.quorumwatch.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.RuleValue;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.incident.diagnosis.Headlines;
import io.quorumwatch.profile.Profiles;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnconfirmedEndTest {

    private static final Profiles PROFILES = Profiles.load();

    /** Their rates describe the cluster's own work, which does not stop with its clients. */
    private static final Set<String> NOT_OF_ATTEMPTS = Set.of("leaders-falling", "database-growing");

    private record Case(String key, ThresholdRule rule, Catalogue catalogue) {

        boolean lacksSuccess(double value, double threshold) {
            return UnconfirmedEnd.lacksSuccess(key, rule, value, threshold, Signals.NONE)
                    || Headlines.of(catalogue).resolution(key) != null;
        }

        @Override
        public String toString() {
            return key;
        }
    }

    @Test
    void noRuleOfAnyProfileRecoversBecauseItsAttemptsStop() {
        List<Case> measured = rules().filter(
                        each -> each.rule().success() == null && !NOT_OF_ATTEMPTS.contains(each.key()))
                .filter(each -> readsAttempts(each.rule().comparison().value()))
                .toList();

        assertThat(measured).hasSizeGreaterThan(15).allMatch(each -> {
            boolean ratio = each.rule().comparison().value() instanceof RuleValue.Ratio;
            return each.lacksSuccess(ratio ? Double.NaN : 0, 1);
        });
    }

    @Test
    void noRuleRecoversBecauseOnlyTheTrafficInItsGuardStops() {
        List<Case> guarded = rules().filter(
                        each -> each.rule().success() == null && !NOT_OF_ATTEMPTS.contains(each.key()))
                .filter(each -> each.rule().guards().stream()
                        .anyMatch(guard -> guard.above() && guard.value() instanceof RuleValue.Rate))
                .toList();

        assertThat(guarded)
                .isNotEmpty()
                .allMatch(each -> each.lacksSuccess(each.rule().comparison().above() ? 2 : 0, 1));
    }

    @Test
    void noLatencyRecoversWithoutAMeasurement() {
        List<Case> latencies = rules().filter(
                        each -> each.rule().comparison().value() instanceof RuleValue.Current current
                                && current.signal().matches(".*-(p99|milliseconds)"))
                .toList();

        assertThat(latencies).isNotEmpty().allMatch(each -> each.lacksSuccess(0, 1));
    }

    @Test
    void aMeasuredValueWithinItsLimitIsASuccess() {
        List<Case> measured = rules().filter(each -> !(each.rule().comparison().value() instanceof RuleValue.Rate
                        || each.rule().comparison().value() instanceof RuleValue.Count))
                .toList();

        assertThat(measured)
                .hasSizeGreaterThan(100)
                .noneMatch(each -> UnconfirmedEnd.lacksSuccess(
                        each.key(), each.rule(), each.rule().comparison().above() ? 0.5 : 2, 1, Signals.NONE));
    }

    private static boolean readsAttempts(RuleValue value) {
        return value.flatten().anyMatch(each -> each instanceof RuleValue.Rate || each instanceof RuleValue.Count);
    }

    private static Stream<Case> rules() {
        return PROFILES.names().stream()
                .map(name -> PROFILES.profile(name).catalogue())
                .flatMap(catalogue -> catalogue.conditions().stream()
                        .map(ConditionSpec::key)
                        .filter(key -> catalogue.rule(key) != null)
                        .map(key -> new Case(key, Objects.requireNonNull(catalogue.rule(key)), catalogue)));
    }
}
