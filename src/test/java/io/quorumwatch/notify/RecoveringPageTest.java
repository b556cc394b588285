package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.cli.replay.EtcdModel;
import io.quorumwatch.cli.replay.ModelEvaluation;
import io.quorumwatch.notify.ModelReceiver.Mode;
import io.quorumwatch.testing.Records;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A trigger reopens an alert that a person has resolved, so PagerDuty gets none that only says that the page is recovering. */
class RecoveringPageTest {

    private static final RankedCause STOPPED = stopped("m2", false);

    private Simulation world;
    private OnCallPerson person;
    private IncidentDraft incident;

    private static RankedCause stopped(String member, boolean destructive) {
        return Records.rankedCause(
                        "member-stopped",
                        Likelihood.VERY_LIKELY,
                        List.of(member),
                        List.of("its port refuses connections"),
                        List.of(),
                        List.of(),
                        destructive ? "rebuild the cluster from m0" : "start " + member,
                        List.of(Outage.CONDITION),
                        false,
                        member + " has stopped",
                        destructive,
                        false,
                        List.of())
                .asProven();
    }

    private void begin(int agents) {
        world = new Simulation(agents, "kv");
        person = new OnCallPerson(world);
        incident = new IncidentDraft(world);
        incident.outage = Outage.starting(incident.openedAt, true);
    }

    private void page(int agents) {
        begin(agents);
        publish(false, STOPPED);
        world.settle();
    }

    /** Publishes an outage that stays open in its recovery, as a relapse does. */
    private void publish(boolean recovering, RankedCause cause) {
        IncidentCondition outage = new IncidentCondition(
                Outage.CONDITION, null, Severity.PAGE, incident.openedAt, true, null, false, recovering);
        Impact impact = new Impact(recovering ? Impact.Service.SERVING : Impact.Service.NOT_SERVING, Map.of());
        incident.publish(Severity.PAGE, List.of(outage), List.of(cause), impact);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void onlyTheRelapseWakesAPersonWhoHasResolvedThePage(int agents) {
        page(agents);
        publish(true, STOPPED);
        world.advance(10);
        world.pagerDuty.closeByHand(world.pagerDuty.last());
        world.advance(100);
        assertThat(person.byPagerDuty).hasSize(1);
        assertThat(world.webhook.news()).containsExactly("kv page");

        publish(false, STOPPED);
        world.advance(1);
        assertThat(person.byPagerDuty).hasSize(2);

        world.advance(50);
        assertThat(world.pagerDuty.news()).containsExactly("kv page");
    }

    @Test
    void aRelapseSendsATriggerAlthoughTheAgentHasAcknowledgedThePage() {
        page(1);
        world.advance(60);
        world.agent().activity.acknowledge(world.open.get("kv"), "", "", world.time.wall());
        publish(true, STOPPED);
        world.advance(40);
        assertThat(world.pagerDuty.news()).isEmpty();

        publish(false, STOPPED);
        world.advance(1);

        assertThat(world.pagerDuty.news()).containsExactly("kv page");
    }

    @Test
    void aFurtherFailedMemberIsSent() {
        page(1);
        publish(true, STOPPED);
        world.advance(40);
        world.pagerDuty.skipNews();

        publish(true, stopped("m1", false));
        world.advance(11);

        assertThat(world.pagerDuty.news()).containsExactly("kv page");
    }

    @Test
    void theWithdrawalOfADestructiveStepIsSent() {
        begin(1);
        publish(false, stopped("m2", true));
        world.settle();

        publish(true, STOPPED);
        world.advance(5);

        assertThat(world.pagerDuty.news()).containsExactly("kv page");
    }

    @Test
    void anUpdateThatFailedBeforeTheRecoveryIsRetried() {
        page(1);
        world.pagerDuty.mode = Mode.UNAVAILABLE;
        publish(false, Trouble.cause("disk-stalled", "check the disk"));
        world.advance(15);
        publish(true, STOPPED);
        world.pagerDuty.mode = Mode.WORKS;
        world.advance(20);

        assertThat(world.pagerDuty.news()).containsExactly("kv page");
    }

    @Test
    void aRepairedRelapseOfEtcdThatWasResolvedByHandWakesNobody() {
        EtcdModel etcd = new EtcdModel();
        world = new Simulation(1);
        person = new OnCallPerson(world);
        world.watch(ModelEvaluation.plan(1));
        var unused = new ScrapingAgent(world, world.agent(), etcd, null, 1, new Random(1));
        run(etcd, 30);
        for (int servingSeconds : List.of(50, 10)) {
            List.of(1, 2).forEach(etcd::stop);
            run(etcd, 40);
            etcd.repair();
            run(etcd, servingSeconds);
        }
        assertThat(world.pagerDuty.open()).hasSize(1);
        world.pagerDuty.open().forEach(world.pagerDuty::closeByHand);

        run(etcd, 180);

        assertThat(person.byPagerDuty).hasSize(2);
    }

    private void run(EtcdModel etcd, int seconds) {
        for (int i = 0; i < seconds; i++) {
            etcd.tick();
            world.advance(1);
        }
    }
}
