package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.state.verdict.WaitResult.Delay;
import io.quorumwatch.state.verdict.WaitResult.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Longer periods for {@code cluster-not-ready} and {@code member-down}, from a model etcd's responses to the incident. */
@Tag("slow")
class LongerWaitsTest {

    private static final String OUTAGE = "cluster-not-ready: {page: 3m}";
    private static final String ABSENCE = "member-down: 5m";

    private final EtcdModel etcd = new EtcdModel();
    private final List<Incident> changes = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private WatchPlan plan;
    private ModelEvaluation evaluation;

    @ParameterizedTest
    @ValueSource(strings = {"stopped", "partitioned", "hidden"})
    void anOutageWarnsUntilThePeriodHasPassed(String fault) {
        watch(OUTAGE);
        inject(fault);
        run(175);
        assertThat(changes).isNotEmpty();
        assertThat(hasPaged()).isFalse();

        run(20);
        assertThat(hasPaged()).isTrue();
        assertThat(changes).filteredOn(each -> each.severity().pages()).allMatch(each -> each.outage() != null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopped", "partitioned", "hidden"})
    void aShorterOutageDoesNotPageWhileItsSymptomsEnd(String fault) {
        watch(OUTAGE);
        outage(fault, 150, 120);

        assertThat(hasPaged()).isFalse();
        assertThat(evaluation.incident().resolved()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"stopped, 70, 150, 2", "partitioned, 70, 20, 2", "hidden, 80, 100, 2", "stopped, 14, 20, 10"})
    void downtimesAddUp(String fault, int down, int up, int tolerated) {
        watch(OUTAGE);
        IntStream.range(0, tolerated).forEach(each -> outage(fault, down, up));
        assertThat(hasPaged()).isFalse();

        IntStream.range(0, tolerated / 2).forEach(each -> outage(fault, down, up));
        assertThat(hasPaged()).isTrue();
    }

    @Test
    void servingForThePeriodRenewsIt() {
        watch(OUTAGE);
        outage("stopped", 150, 200);
        outage("stopped", 150, 60);

        assertThat(hasPaged()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopped", "partitioned"})
    void aRestartedAgentContinuesTheWaitOfAnOutage(String fault) {
        watch(OUTAGE);
        inject(fault);
        run(100);
        restart();
        run(70);
        assertThat(hasPaged()).isFalse();

        run(30);
        assertThat(hasPaged()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"cluster-not-ready: 60s", "cluster-not-ready: off", ABSENCE, OUTAGE + ", member-down: {page: 5s}"
            })
    void otherSettingsDelayNoPage(String thresholds) {
        watch(thresholds);
        inject("stopped");
        run(22);

        assertThat(hasPaged()).isTrue();
    }

    @Test
    void aRestartOfTheAgentReleasesNoWarningOfAnAbsence() {
        watch(ABSENCE);
        etcd.stop(2);
        run(100);
        restart();
        run(190);
        assertThat(changes).isEmpty();

        run(120);
        assertThat(changes).isNotEmpty();
    }

    @Test
    void anAbsenceOpensItsIncidentAfterThePeriod() {
        watch(ABSENCE);
        etcd.stop(2);
        run(295);
        assertThat(changes).isEmpty();

        run(10);
        assertThat(changes.get(0).conditions())
                .map(IncidentCondition::condition)
                .containsExactlyInAnyOrder("member-down", "quorum-margin");
    }

    @Test
    void aMemberThatStaysAbsentAfterAnOutageKeepsItsIncidentOpen() {
        watch(ABSENCE);
        inject("stopped");
        run(60);
        etcd.repair();
        etcd.stop(2);
        run(120);
        assertThat(changes).noneMatch(Incident::resolved);
        assertThat(evaluation.incident().conditions())
                .filteredOn(each -> each.firing() && each.condition().equals("member-down"))
                .map(IncidentCondition::subject)
                .containsExactly("m2");

        etcd.repair();
        run(60);
        assertThat(evaluation.incident().resolved()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"'member-down: 5m', false", "'member-down: {warning: 5m, clear-after: 1m}', true"})
    void onlyClearAfterLengthensTheRecoveryOfAnAbsence(String thresholds, boolean stillFires) {
        watch(thresholds);
        etcd.stop(2);
        run(310);
        assertThat(isMemberDown()).isTrue();
        etcd.repair();
        run(7);

        assertThat(isMemberDown()).isEqualTo(stillFires);
    }

    @ParameterizedTest
    @CsvSource({"100, true", "140, false"})
    void aFailureSoonAfterARecoveryDoesNotWait(int upSeconds, boolean fires) {
        watch(ABSENCE);
        etcd.stop(2);
        run(310);
        etcd.repair();
        run(upSeconds);
        assertThat(isMemberDown()).isFalse();
        etcd.stop(2);
        run(4);

        assertThat(isMemberDown()).isEqualTo(fires);
    }

    @Test
    void eachWaitHasItsReasonAndItsEnd() {
        watch(OUTAGE + ", " + ABSENCE);
        Instant stoppedAt = now.plusSeconds(1);
        etcd.stop(2);
        run(60);
        assertThat(delay("member-down")).isEqualTo(new Delay(Reason.ABSENCE, stoppedAt.plusSeconds(300)));
        assertThat(delay("quorum-margin").reason()).isEqualTo(Reason.ABSENCE);

        etcd.stop(1);
        run(60);
        Delay outage = delay("quorum-lost");
        assertThat(outage.reason()).isEqualTo(Reason.OUTAGE);
        run((int) Duration.between(now, outage.until()).toSeconds() - 1);
        assertThat(hasPaged()).isFalse();
        run(3);
        assertThat(hasPaged()).isTrue();
    }

    private Delay delay(String condition) {
        return evaluation.agent().waitResults("kv").results().stream()
                .filter(each -> each.verdict().condition().equals(condition))
                .findFirst()
                .orElseThrow()
                .delay();
    }

    private boolean isMemberDown() {
        return evaluation
                .agent()
                .snapshots()
                .verdicts("kv")
                .verdict("member-down", "m2")
                .firing();
    }

    @Test
    void slowRebootsOfOneMemberAfterAnotherOpenNoIncident() {
        watch(ABSENCE);
        for (int member : List.of(2, 1, 0)) {
            etcd.stop(member);
            run(280);
            etcd.repair();
            run(15);
        }
        run(200);

        assertThat(changes).isEmpty();
    }

    private void watch(String thresholds) {
        ClusterConfig config = VirtualWatch.config("""
                clusters:
                  - name: kv
                    profile: etcd
                    thresholds: {%s}
                    members:
                      - {name: m0, metrics: 'http://m0.test'}
                      - {name: m1, metrics: 'http://m1.test'}
                      - {name: m2, metrics: 'http://m2.test'}
                """.formatted(thresholds));
        plan = Profiles.load().profile(config).plan(config);
        evaluation = new ModelEvaluation(plan, ClusterMemory.of(plan, now, null, List.of()), null, changes::add, now);
        run(20);
    }

    private void restart() {
        evaluation = new ModelEvaluation(plan, evaluation.memory(now), null, changes::add, now);
    }

    private void inject(String fault) {
        switch (fault) {
            case "partitioned" -> etcd.partition();
            case "hidden" -> etcd.hide(true);
            default -> List.of(1, 2).forEach(etcd::stop);
        }
    }

    private void outage(String fault, int downSeconds, int upSeconds) {
        inject(fault);
        run(downSeconds);
        etcd.hide(false);
        etcd.repair();
        run(upSeconds);
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            etcd.tick();
            IntStream.range(0, EtcdModel.MEMBERS).forEach(member -> evaluation.scrape(etcd, member, now));
        }
    }

    private boolean hasPaged() {
        return changes.stream().anyMatch(each -> each.severity().pages());
    }
}
