package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.Prerequisite;
import io.quorumwatch.restart.RestartApprovals;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The choice of a step in modelled clusters. */
@Tag("slow")
class StepOrderTest {

    @Test
    void aKilledLeaderOutranksRepeatedOutages() {
        Case cluster = Case.etcd(3)
                .passes(30)
                .fires("outages-repeated", null, Severity.PAGE, Map.of())
                .refuses("m1")
                .leads("m2")
                .bonds(1, "m2", "m3")
                .passes(10)
                .firesFor("m1", "member-down");

        assertThat(step(cluster).actions()).containsExactly(Action.of(Action.Kind.START, List.of("m1")));
    }

    @Test
    void aFlappingLinkOutranksRepeatedOutages() {
        Case cluster = Case.etcd(3).cuts().passes(60);
        for (int flap = 0; flap < 3; flap++) {
            cluster.link("m1", "m3", true).link("m3", "m1", true).passes(10);
            cluster.link("m1", "m3", false).link("m3", "m1", false).passes(5);
        }
        cluster.fires("outages-repeated");

        assertThat(step(cluster).actions())
                .containsExactly(Action.of(Action.Kind.INSPECT, List.of("m1", "m3"), Aspect.NETWORK));
    }

    @Test
    void lateResponsesLeadToTheNetworkBeforeTheCpu() {
        Case cluster = Case.etcd(3);

        assertThat(new StepRenderer(cluster.file(), cluster.now())
                        .render(Step.of(Cause.MEMBER_STARVED))
                        .actions())
                .flatExtracting(Action::aspects)
                .startsWith(Aspect.NETWORK, Aspect.CPU);
    }

    @Test
    void theLastPrimaryStartsFirst() {
        Case cluster = Case.of("patroni", 3)
                .leads("m2")
                .passes(30)
                .refuses("m1", "m2", "m3")
                .passes(60)
                .firesFor("m1", "member-down")
                .firesFor("m2", "member-down")
                .firesFor("m3", "member-down")
                .fires("quorum-lost");

        assertThat(step(cluster).actions()).startsWith(Action.of(Action.Kind.START, List.of("m2")));
    }

    @Test
    void aFencedServerStaysStoppedAfterItsConditionHasCleared() {
        assertThat(step(withFencedServer()).actions())
                .extracting(Action::command)
                .containsExactly("backup");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFencedServerIsNoChoiceForTheQuorum(boolean agentRestarts) {
        Case cluster = withFencedServer();
        if (agentRestarts) {
            cluster.agentRestarts().passes(30);
        }
        cluster.refuses("m2")
                .leads()
                .bonds(0, "m1")
                .passes(30)
                .firesFor("m2", "member-down")
                .fires("quorum-lost");

        assertThat(cluster.ledger.evaluate(cluster.now()).situations().stream()
                        .flatMap(each -> each.firstStep().actions().stream()))
                .filteredOn(action -> action.kind() == Action.Kind.START)
                .flatExtracting(Action::members)
                .containsOnly("m2");
    }

    @Test
    void aRefusedRestartDoesNotWaitForAFencedServer() {
        Case cluster = withFencedServer();
        RestartApprovals approvals = new RestartApprovals(
                cluster.state(),
                cluster.file().verdicts()::all,
                cluster.ledger.evaluate(cluster.now()).situations(),
                DcsHealth.UNKNOWN,
                cluster.now());

        Prerequisite obstacle = approvals.prerequisite(List.of("m2")).orElseThrow();

        assertThat(obstacle.text()).doesNotContain("m3");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aFenceOutlastsEverythingButARejoin(long seed) {
        Random random = new Random(seed);
        Case cluster = withFencedServer();
        assertThat(evaluate(cluster).situations().get(0).row()).isEqualTo("fenced");
        for (int event = 0; event < 6; event++) {
            Case disturbed = switch (random.nextInt(4)) {
                case 0 -> cluster.respondsWithStatus(404, "m3");
                case 1 -> cluster.isSilent("m3");
                case 2 -> cluster.answers("m3").isOutside("m3");
                default -> cluster.agentRestarts();
            };
            Incident during = evaluate(disturbed.passes(1 + random.nextInt(30)));
            assertThat(during.facts()).extracting(IncidentFact::kind).contains(IncidentFact.Kind.FENCED);
            cluster.refuses("m3").passes(30).firesFor("m3", "member-down");

            assertThat(step(cluster).actions())
                    .as("%s", evaluate(cluster).situations())
                    .extracting(Action::command)
                    .containsExactly("backup");
        }

        cluster.answers("m3").joins(2, "m3").passes(30);
        assertThat(evaluate(cluster).facts()).extracting(IncidentFact::kind).doesNotContain(IncidentFact.Kind.FENCED);
    }

    private static Case withFencedServer() {
        Case cluster = Case.of("consul", 3).fires("own-cluster", "m3", Severity.PAGE, Map.of());
        assertThat(step(cluster).actions()).containsExactly(Action.of(Action.Kind.STOP, List.of("m3")));
        return cluster.refuses("m3")
                .passes(5)
                .firesFor("m3", "member-down")
                .calms("own-cluster", "m3")
                .passes(120);
    }

    private static FirstStep step(Case cluster) {
        return new IncidentSummary(evaluate(cluster), cluster.plan()).leading().firstStep();
    }

    private static Incident evaluate(Case cluster) {
        var unused = cluster.ledger.evaluate(cluster.now());
        return cluster.ledger.open();
    }
}
