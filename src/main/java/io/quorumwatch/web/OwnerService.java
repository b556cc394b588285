package io.quorumwatch.web;

import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;

/** Serves this agent's clusters to the HTTP servers of other agents. It also runs on an agent that has no HTTP server. */
public final class OwnerService extends VerticleBase {

    private final WebSources sources;
    private final FleetTransport transport;
    private final AgentClock clock;

    public OwnerService(WebSources sources, FleetTransport transport, AgentClock clock) {
        this.sources = sources;
        this.transport = transport;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        LocalClusters local = new LocalClusters(vertx, sources, clock);
        transport.respond(
                ClusterRequest.TOPIC,
                (sender, request) -> local.get(ClusterRequest.decode(request)).map(ClusterRequest::encodeResponse));
        AdviceBatches batches = new AdviceBatches(vertx, sources, clock);
        transport.respond(AdviceBatches.TOPIC, (sender, request) -> batches.serve(request));
        transport.respond(BridgeFeeds.TOPIC, new BridgeFeeds(vertx, clock)::poll);
        return Future.succeededFuture();
    }
}
