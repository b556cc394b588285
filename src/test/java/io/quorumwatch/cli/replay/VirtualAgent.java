package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.state.channel.Approval;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The agent's rules and incidents in virtual time, for simulations that react to them. */
public final class VirtualAgent {

    private final List<Incident> incidents = new ArrayList<>();
    private final ReplayedAgent agent;
    private final String cluster;

    public VirtualAgent(WatchPlan plan, Instant start) {
        cluster = plan.watched();
        Consumer<BusMessage> messages = message -> {
            if (message instanceof Incident incident) {
                incidents.add(incident);
            }
        };
        agent = new ReplayedAgent(
                List.of(plan), List.of(), new ReplayedAgent.Listeners(messages, null, null, null, fold -> {}), start);
    }

    public void scraped(
            WatchPlan plan,
            List<Maintenance> windows,
            List<Approval> approvals,
            List<MemberReading> readings,
            Instant now) {
        agent.useWindows(windows);
        agent.advanceTo(now);
        if (!plan.equals(agent.state(cluster).plan())) {
            agent.change(List.of(plan));
        }
        readings.forEach(reading -> agent.accept(reading, approvals));
    }

    public ClusterSnapshot snapshot() {
        return agent.snapshot(cluster);
    }

    /** Every version of an incident that had a condition for receivers. */
    public List<Incident> unsilenced() {
        return incidents.stream()
                .filter(each -> each.conditions().stream().anyMatch(IncidentCondition::unplanned))
                .toList();
    }
}
