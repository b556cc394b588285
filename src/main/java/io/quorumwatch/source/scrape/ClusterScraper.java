package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.source.check.Runner;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.quorumwatch.source.scrape.reader.Inquiry;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.ScrapeObserver;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Owns the {@link MemberLoop} of each member of one cluster. It starts all of them at every tick, and at once when a member closes its
 * connection unexpectedly. A slow member misses the next tick, and delays no other.
 */
final class ClusterScraper extends VerticleBase {

    private ClusterConfig cluster;
    private final LookReader reader;
    private final Consumer<MemberReading> publisher;
    private final ScrapeObserver observer;
    private @Nullable RpcFollower follower;
    private final CheckpointExchange checkpoints;
    private final @Nullable StateDirectory state;
    private final IntakePools pools;
    private final ScrapeSettings settings;
    private final ScrapeSchedule schedule;
    private final List<MemberLoop> members = new ArrayList<>();
    private @Nullable Running running;

    /** What exists between start and stop. */
    private record Running(IntakePools.Kind pages, ScrapeLoop.Shared shared, PollLoop loop) {}

    ClusterScraper(
            ClusterConfig cluster,
            LookReader reader,
            Consumer<MemberReading> publisher,
            ScrapeObserver observer,
            IntakePools pools,
            CheckpointExchange checkpoints,
            @Nullable StateDirectory state,
            ScrapeSettings settings,
            ScrapeSchedule schedule) {
        this.checkpoints = checkpoints;
        this.state = state;
        this.cluster = cluster;
        this.reader = reader;
        this.publisher = publisher;
        this.observer = observer;
        this.pools = pools;
        this.settings = settings;
        this.schedule = schedule;
    }

    @Override
    public Future<?> start() {
        follower = RpcFollower.of(
                vertx,
                cluster,
                reader,
                state,
                settings,
                schedule.requests(context).clock());
        if (follower == null) {
            return startScraping();
        }
        return follower.start(context, checkpoints).compose(restored -> startScraping());
    }

    private Future<?> startScraping() {
        IntakePools.Kind pages = IntakePools.Kind.of(reader);
        Runner.Settings requests = schedule.requests(context);
        MemberFetcher.Shared fetching =
                MemberFetcher.Shared.create(vertx, cluster, reader, pools.join(pages), settings, requests);
        PeerCertificates peers = new PeerCertificates(
                (url, onChain) -> PeerHandshake.run(vertx, url, PeerCertificates.TIMEOUT, onChain),
                () -> cluster.members(),
                Objects.requireNonNullElse(cluster.options().probeEvery(), PeerCertificates.QUIET_INTERVAL));
        ClusterChecks checks = new ClusterChecks(vertx, cluster, reader, settings, requests);
        UnaryOperator<Look> filter = follower == null ? UnaryOperator.identity() : follower::scraped;
        ScrapeLoop.Shared shared = new ScrapeLoop.Shared(
                fetching, checks, peers, filter, observer, publisher, requests, this::isLostByPeers);
        addMembers(shared);
        PollLoop loop = schedule.start(
                cluster,
                () -> members.stream().allMatch(MemberLoop::responds),
                () -> members.forEach(MemberLoop::tick));
        running = new Running(pages, shared, loop);
        return vertx.eventBus()
                .localConsumer(Addresses.refresh(cluster.name()), this::refresh)
                .completion();
    }

    private boolean isLostByPeers(String member) {
        List<MemberReading> readings = members.stream()
                .map(MemberLoop::latest)
                .filter(Objects::nonNull)
                .toList();
        MemberReading own = readings.stream()
                .filter(each -> each.member().equals(member))
                .findFirst()
                .orElse(null);
        return readings.stream().anyMatch(peer -> peer.seen() && Objects.equals(peer.linkTo(member, own), false));
    }

    private void refresh(Message<Object> request) {
        boolean urgent = request.replyAddress() != null;
        Future.join(members.stream().map(member -> member.refresh(urgent)).toList())
                .onComplete(done -> request.reply(null));
    }

    /**
     * The cluster has these members from now on, all else being the same. Those that stay keep their connections; those that are new
     * are looked at with the next tick. May be called from any thread.
     *
     * @return when nothing is published any more of those that left
     */
    Future<Void> change(ClusterConfig changed) {
        return OnContext.run(context, () -> {
            takeOver(changed);
            return Future.succeededFuture();
        });
    }

    private void takeOver(ClusterConfig changed) {
        Running present = running;
        if (present == null) {
            return;
        }
        cluster = changed;
        if (follower != null) {
            follower.retain(changed.members());
        }
        reader.change(changed);
        members.removeIf(member -> {
            boolean leaves = changed.members().stream().noneMatch(member::scrapes);
            if (leaves) {
                member.stop();
            }
            return leaves;
        });
        addMembers(present.shared());
    }

    private void addMembers(ScrapeLoop.Shared shared) {
        for (MemberConfig member : cluster.members()) {
            boolean known = members.stream().anyMatch(watched -> watched.scrapes(member));
            String address = EventBusAddress.of(member);
            if (address != null && !known) {
                members.add(new EventBusLoop(
                        shared, member, new EventBusFetcher(vertx.eventBus(), shared.fetching(), member, address)));
            } else if (member.metrics() != null && !known) {
                Inquiry inquiry = reader.inquiry(member);
                if (follower != null && inquiry != null) {
                    inquiry = follower.add(member, Endpoint.of(member), inquiry);
                }
                members.add(new ScrapeLoop(shared, member, inquiry, this::scrapeAllExtra));
            }
        }
    }

    @Override
    public Future<?> stop() {
        Running stopping = running;
        if (stopping == null) {
            return Future.succeededFuture();
        }
        stopping.loop().stop();
        members.forEach(MemberLoop::stop);
        pools.leave(stopping.pages());
        Future<Void> closed = stopping.shared()
                .fetching()
                .close()
                .eventually(stopping.shared().checks()::close);
        return follower == null ? closed : Future.join(closed, follower.stop(checkpoints));
    }

    /** When one member may have died, the others show what that means for the cluster. */
    private void scrapeAllExtra() {
        members.forEach(MemberLoop::scrapeExtra);
    }
}
