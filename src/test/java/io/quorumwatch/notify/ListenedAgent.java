package io.quorumwatch.notify;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.metrics.DeliveryCollector;
import io.quorumwatch.notify.agent.DeliveryListener;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A dispatcher in a simulated world, and what it reports about its deliveries. The world's own agent only lends it a network and a clock. */
final class ListenedAgent implements DeliveryListener {

    final Simulation world;
    final Dispatcher dispatcher;
    Supplier<List<DeliveryCollector.Route>> routes = List::of;
    Set<List<String>> undeliveredRisks = Set.of();

    ListenedAgent(String... clusters) {
        world = new Simulation(1, clusters);
        SimulatedAgent host = world.agent();
        dispatcher =
                new Dispatcher("listened", host, DeliveryStore.NONE, host, host, () -> null, this, host::after, host);
        dispatcher.configure(world.settings());
        dispatcher.watch(world.plans());
        host.dispatcher().configure(ReceiverConfig.settings(List.of(), null));
    }

    void fire(String cluster, IncidentCondition... conditions) {
        world.fire(cluster, conditions);
        dispatcher.update(world.open.get(cluster));
    }

    void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            dispatcher.tick();
            world.advance(1);
        }
    }

    @Override
    public void alertmanagerRoutes(Supplier<List<DeliveryCollector.Route>> source) {
        routes = source;
    }

    @Override
    public void undeliveredRisks(Set<List<String>> members) {
        undeliveredRisks = members;
    }

    @Override
    public void receiverAdded(String receiver) {}

    @Override
    public void receiverRemoved(String receiver) {}

    @Override
    public void attempted(String receiver, boolean accepted) {}

    @Override
    public void failing(SortedMap<String, String> receivers) {}

    @Override
    public void storeFailing(@Nullable String error) {}
}
