package io.quorumwatch.profile.mosaik.discovery;

import static io.quorumwatch.catalogue.Condition.CLIENTS_MISSING;
import static io.quorumwatch.catalogue.Condition.DISCOVERY_SLOW;
import static io.quorumwatch.catalogue.Condition.SERVER_REGISTRY_INCOMPLETE;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.ConcernRule;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/** Whether the registries are complete, the catalogue is as usual, and every member finds its peers. */
public final class DiscoveryRules implements ConcernRule {

    private final RegistryPart clients;
    private final RegistryPart servers;
    private final CatalogPart catalog;
    private final BootstrapPart bootstrap;

    public DiscoveryRules(WatchPlan plan) {
        clients = new RegistryPart(CLIENTS_MISSING, Signal.CLIENTS_REGISTERED, plan.expectedClients());
        servers = new RegistryPart(
                SERVER_REGISTRY_INCOMPLETE,
                Signal.SERVERS_REGISTERED,
                plan.terms().committeeSize());
        catalog = new CatalogPart(plan);
        bootstrap = new BootstrapPart();
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        servers.expect(changed.terms().committeeSize());
        bootstrap.change(members);
    }

    @Override
    public Concern concern() {
        return Concern.DISCOVERY;
    }

    @Override
    public void restore(Verdict before, Instant now) {
        catalog.resume(before);
    }

    @Override
    public Duration timeToDetect(Verdict fired) {
        return DISCOVERY_SLOW.isOf(fired) ? BootstrapPart.PATIENCE : Duration.ZERO;
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        catalog.read(view, reading);
        bootstrap.read(view, reading);
    }

    @Override
    public boolean readsLogEvents() {
        return true;
    }

    @Override
    public void onLogEvent(ClusterView view, LogEvent event) {
        bootstrap.hear(event);
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        clients.assess(now, view, findings);
        servers.assess(now, view, findings);
        catalog.assess(now, view, findings);
        bootstrap.assess(now, view, findings);
    }

    @Override
    public Instant nextDeadline(Instant now) {
        return bootstrap.nextDeadline(now);
    }
}
