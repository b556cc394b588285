package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.fleet.AgentFleet;
import io.quorumwatch.testing.fleet.MonitoredEtcd;
import io.quorumwatch.testing.process.Eventually;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Network faults between an agent and etcd, and between the agents. */
class FleetPartitionIT {

    private static final String MEMBERS_CHANGED = "fleet_members_changed";

    @RegisterExtension
    private final MonitoredEtcd kv = new MonitoredEtcd();

    @Test
    void anAgentThatIsCutOffFromEtcdIsReportedAndDoesNotPage() {
        AgentFleet fleet = kv.fleet();
        String notifier = kv.notifier();
        kv.cutOff(notifier);

        Eventually.passes(
                "the agent's own rules page",
                AgentFleet.TIMEOUT,
                () -> assertThat(fleet.agent(notifier).process().output())
                        .anyMatch(line -> line.contains("watcher-blind") && line.contains("\"severity\":\"page\"")));
        fleet.eventually("it is reported", AgentFleet.NAMES, view -> {
            assertThat(AgentFleet.status(view).path("cut_off").findValuesAsText("agent"))
                    .containsExactly(notifier);
            assertThat(view.get("/health/kv").status()).isEqualTo(200);
        });

        kv.reconnect();
        fleet.eventually(
                "it recovers",
                List.of(notifier),
                view -> assertThat(AgentFleet.status(view).path("cut_off")).isEmpty());
        fleet.awaitSettled(AgentFleet.NAMES);
        assertThat(kv.webhooks()).isEmpty();
        assertThat(kv.alertmanagerNotifications()).isEmpty();
    }

    @Test
    void bothSidesOfASplitPageAndThenShareOneIncident() {
        Instant started = Instant.now();
        AgentFleet fleet = kv.fleet();
        String isolated = kv.notifier();
        String survivor = AgentFleet.others(isolated).get(0);
        int changesBefore = fleet.agent(survivor)
                .found(
                        "the changes so far",
                        view -> view.events(MEMBERS_CHANGED).size());
        fleet.isolate(isolated);
        fleet.awaitSettled(List.of(isolated));
        fleet.awaitSettled(AgentFleet.others(isolated));
        fleet.agent(isolated)
                .eventually(
                        "it reports the split",
                        view -> assertThat(
                                        AgentFleet.status(view).path("problems").toString())
                                .contains("watching alone"));

        awaitNewMinute(started);
        kv.loseQuorum();
        kv.awaitPaging();
        Eventually.passes(
                "both sides notify",
                AgentFleet.TIMEOUT,
                () -> assertThat(kv.notified("opened")).hasSize(2));
        fleet.agent(survivor)
                .consistently(
                        "the connected agents stay together",
                        view -> assertThat(view.events(MEMBERS_CHANGED).stream().skip(changesBefore))
                                .extracting(event -> event.path("agents").asText())
                                .containsOnly(String.join(",", AgentFleet.others(isolated))));

        fleet.reconnect();
        fleet.awaitSettled(AgentFleet.NAMES);
        kv.awaitOpen(AgentFleet.NAMES, Collections.min(kv.notified("opened")));
        kv.awaitPaging();

        kv.restoreQuorum();
        kv.awaitResolved();
        assertThat(kv.webhooks())
                .extracting(body -> body.getString("dedup_key"))
                .containsOnly("quorumwatch/kv");
    }

    /**
     * The sides of a split agree on an outage's identity if both see it begin in one minute, and neither started in that minute. This waits for
     * the first half of such a minute.
     */
    private static void awaitNewMinute(Instant agentsStarted) {
        Eventually.passes("a new minute has begun", AgentFleet.TIMEOUT, () -> {
            Instant now = Instant.now();
            Instant minute = now.truncatedTo(ChronoUnit.MINUTES);
            assertThat(minute).isAfter(agentsStarted.plusSeconds(1));
            assertThat(now).isBefore(minute.plusSeconds(30));
        });
    }
}
