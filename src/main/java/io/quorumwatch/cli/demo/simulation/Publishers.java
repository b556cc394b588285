package io.quorumwatch.cli.demo.simulation;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.cli.demo.simulation.CommitteeEvent.Kind;
import java.time.Instant;
import java.util.Map;
import java.util.Random;

/** The clients and their aggregator. In each round every active client seals an envelope, and the aggregator forwards the aggregate. */
final class Publishers {

    private final Universe universe;
    private Instant aggregatorStartedAt = Instant.EPOCH;

    Publishers(Universe universe) {
        this.universe = universe;
    }

    void startAggregator() {
        aggregatorStartedAt = universe.time();
        for (String client : universe.options.clientNames()) {
            universe.tell(
                    CommitteeOptions.AGGREGATOR, Kind.CLIENT_REGISTERED, "", Map.of("client", Identities.peer(client)));
        }
    }

    /** Whether aggregates reach the committee. */
    boolean forwarding() {
        return running(CommitteeOptions.AGGREGATOR) && !universe.faults.isOn(Fault.MUTE_AGGREGATOR);
    }

    boolean running(String node) {
        return !node.equals(CommitteeOptions.AGGREGATOR) || !universe.faults.isOn(Fault.KILL_AGGREGATOR);
    }

    void roundOpened(String leader, long round, int participants) {
        for (String client : universe.options.clientNames().subList(0, participants)) {
            universe.tell(client, Kind.ENVELOPE_SEALED, "", Map.of("round", round));
        }
        if (forwarding()) {
            universe.tell(
                    CommitteeOptions.AGGREGATOR,
                    Kind.AGGREGATE_FORWARDED,
                    "",
                    Map.of("round", round, "participants", participants));
            universe.tell(leader, Kind.AGGREGATE_SUBMITTED, "", Map.of("round", round));
        }
    }

    /** These nodes join no group, so they export no Raft or bond metrics. */
    PageAnswer scrape(String node) {
        if (!running(node)) {
            return new PageAnswer(null, ScrapeFailure.REFUSED, PageAnswer.PROMPT);
        }
        PageWriter metrics = new PageWriter();
        metrics.gauge("mosaik_discovery_catalog_size", universe.options.members() + CommitteeOptions.CLIENTS);
        metrics.gauge("mosaik_discovery_gossip_neighbors", universe.options.members());
        if (node.equals(CommitteeOptions.AGGREGATOR)) {
            metrics.gauge("process_start_time_seconds", (double) aggregatorStartedAt.getEpochSecond());
        }
        return new PageAnswer(metrics.write(new Random(universe.timeline.now())), null, PageAnswer.PROMPT);
    }
}
