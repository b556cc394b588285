package io.quorumwatch.health;

import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.verdict.ServiceFindings;
import io.quorumwatch.state.verdict.TableChange;
import io.vertx.core.eventbus.EventBus;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Returns the {@link ServiceFindings} of each changed verdict table to the state tracker. Not thread-safe. */
final class FindingsPublisher implements Consumer<TableChange> {

    private final Consumer<ServiceFindings.Update> publisher;
    private final ClusterSnapshots clusters;
    private final Set<String> withFindings = new HashSet<>();

    FindingsPublisher(EventBus bus, ClusterSnapshots clusters) {
        this.clusters = clusters;
        publisher = LocalChannel.FINDINGS.publisher(bus);
    }

    @Override
    public void accept(TableChange change) {
        String name = change.update().watched();
        boolean hadFindings = withFindings.remove(name);
        ClusterSnapshot cluster = hadFindings || !change.update().verdicts().isEmpty() ? clusters.cluster(name) : null;
        ServiceFindings findings = cluster == null ? ServiceFindings.NONE : cluster.serviceFindings();
        boolean hasFindings = !findings.equals(ServiceFindings.NONE);
        if (hasFindings) {
            withFindings.add(name);
        }
        if (hasFindings || hadFindings) {
            publisher.accept(new ServiceFindings.Update(name, findings));
        }
    }
}
