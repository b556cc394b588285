package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.RuleValue;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.incident.diagnosis.CauseGuide;
import java.time.Duration;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An alert on an error rate ends with the repair: no later because of its window, and no earlier for lack of attempts. */
@Tag("slow")
class ErrorRatesTest {

    private static final String NODE =
            "netsy_state_health{state=\"healthy\"} 1;netsy_state_elector{state=\"leader\"} 0;"
                    + "netsy_primary_replication_streams 1;netsy_committed_revision 7;";
    private static final String PRIMARY =
            "netsy_state_primary{state=\"active\"} 1;netsy_state_primary{state=\"replica\"} 0;";
    private static final String REPLICA =
            "netsy_state_primary{state=\"active\"} 0;netsy_state_primary{state=\"replica\"} 1;";

    /** Netsy's counters of one operation, whose attempts are 10 s apart. */
    private static final class Operation {
        private final RuleLab lab;
        private final String errors;
        private final String successes;
        private String role;
        private int failed;
        private int succeeded;

        Operation(String role, String errors, String successes) throws InvalidConfigException {
            lab = new RuleLab("extends: netsy", "");
            this.role = role;
            this.errors = errors;
            this.successes = successes;
            idle(3);
        }

        void attempt(int times, IntPredicate fails) {
            for (int attempt = 0; attempt < times; attempt++) {
                failed += fails.test(attempt) ? 5 : 0;
                succeeded += fails.test(attempt) ? 0 : 1;
                idle(10);
            }
        }

        void idle(int seconds) {
            lab.scrape(seconds, second -> NODE + role + errors + " " + failed + ";" + successes + " " + succeeded);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            snapshot-failing | netsy_primary_snapshot_creations_total{result="error"} | netsy_primary_snapshot_creations_total{result="success"}
            compaction-failing | netsy_primary_compaction_confirmation_failures_total | netsy_primary_compactions_total{result="success"}
            quorum-rollbacks | netsy_primary_quorum_rollbacks_total | netsy_primary_write_duration_seconds_count{path="quorum",result="success"}
            flushes-failing | netsy_primary_chunk_buffer_flushes_total{result="error"} | netsy_primary_chunk_buffer_flushes_total{result="success"}
            proposals-failing | netsy_client_requests_total{result="error"} | netsy_client_requests_total{result="success"}
            proxy-requests-failing | netsy_replica_proxy_requests_total{result="error"} | netsy_replica_proxy_requests_total{result="success"}
            """)
    void onlyARepairEndsTheAlert(String condition, String errors, String successes) throws InvalidConfigException {
        Operation operation = new Operation(condition.startsWith("proxy") ? REPLICA : PRIMARY, errors, successes);
        RuleLab lab = operation.lab;
        Timing timing =
                Objects.requireNonNull(lab.plan().timing(lab.plan().catalogue().require(condition)));
        int recovery = (int) timing.clearAfter().toSeconds();

        operation.attempt(
                (int) Objects.requireNonNull(timing.warningAfter()).toSeconds() / 10 + 5, attempt -> attempt % 2 == 0);
        operation.attempt(1, attempt -> true);
        assertThat(lab.verdict(condition).firing())
                .as("every other attempt fails")
                .isTrue();

        operation.attempt(1, attempt -> false);
        assertThat(lab.verdict(condition).firing()).as("one success").isTrue();

        operation.attempt(3, attempt -> true);
        operation.idle(2400);
        assertThat(lab.verdict(condition).firing()).as("no attempts").isTrue();
        assertThat(lab.verdict(condition).evidence()).containsKey(Figures.AWAITS_SUCCESS);

        operation.attempt((int) timing.warningAfter().toSeconds() / 10 + 5, attempt -> true);
        operation.attempt(1, attempt -> false);
        operation.idle(recovery - 8);
        assertThat(lab.verdict(condition).firing()).as("repaired").isFalse();
    }

    /** A Primary forwards no writes, and a Replica that has loaded its data does not use object storage. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            proxy-requests-failing | true | netsy_replica_proxy_requests_total{result="error"} | netsy_replica_proxy_requests_total{result="success"}
            storage-retry-pressure | false | netsy_retries_total{operation="object_storage_write"} | netsy_object_storage_writes_total{kind="chunk",result="success"}
            object-storage-reads-failing | false | netsy_object_storage_reads_total{result="error"} | netsy_object_storage_reads_total{result="success"}
            """)
    void itEndsWhenTheNodesNewRoleLacksTheOperation(String condition, boolean promoted, String errors, String successes)
            throws InvalidConfigException {
        Operation operation = new Operation(promoted ? REPLICA : PRIMARY, errors, successes);
        operation.attempt(24, attempt -> true);
        assertThat(operation.lab.status(condition)).isEqualTo("warning");

        operation.role = promoted ? PRIMARY : REPLICA;
        operation.idle(120);

        assertThat(operation.lab.status(condition)).isEqualTo("ok");
    }

    @Test
    void aRestartOfTheAgentDoesNotEndIt() throws InvalidConfigException {
        String metric = "netsy_client_requests_total";
        Operation requests = new Operation(PRIMARY, metric + "{result=\"error\"}", metric + "{result=\"success\"}");
        requests.attempt(9, attempt -> true);

        requests.lab.restartAgent();
        requests.idle(200);

        assertThat(requests.lab.status("proposals-failing")).isEqualTo("warning");
    }

    /** Without a counter of successes, the window is part of the recovery period. The last deregistration ends with its guard. */
    @ParameterizedTest
    @ValueSource(strings = {"zipnet", "netsy", "zksync", "interop"})
    void everyOtherCountOfErrorsEndsWithinAboutAMinute(String profile) {
        WatchPlan plan = CauseGuide.examplePlan(Profiles.load().profile(profile).catalogue(), "acme");

        assertThat(plan.enabled())
                .filteredOn(condition -> outlastsRepairBy(plan, condition).toSeconds() > 65)
                .extracting(ConditionSpec::key)
                .isSubsetOf("node-deregistered");
    }

    private static Duration outlastsRepairBy(WatchPlan plan, ConditionSpec condition) {
        ThresholdRule rule = plan.catalogue().rule(condition.key());
        if (rule == null || rule.success() != null) {
            return Duration.ZERO;
        }
        // A ratio of seconds to a count is a mean duration.
        return Stream.of(rule.comparison().value())
                .map(value -> value instanceof RuleValue.Ratio ratio ? ratio.dividend() : value)
                .flatMap(value -> value instanceof RuleValue.Rate rate
                                && !rate.of().signal().endsWith("-seconds")
                        ? Stream.of(rate.window())
                        : value instanceof RuleValue.Count count ? Stream.of(count.window()) : Stream.empty())
                .map(window -> window.plus(
                        Objects.requireNonNull(plan.timing(condition)).clearAfter()))
                .findFirst()
                .orElse(Duration.ZERO);
    }
}
