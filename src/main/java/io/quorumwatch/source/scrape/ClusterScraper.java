package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.check.Runner;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.OnContext;
import io.quorumwatch.time.PollLoop;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Looks at the members of one cluster: all of them at every tick, and at once when one of them closes its connection unexpectedly. A
 * member that has not answered by the next tick is left out there; its look ends by its own deadline and delays nobody.
 */
final class ClusterScraper extends VerticleBase {

    /**
     * Clusters whose phases lie in the same step are looked at together, because every wake-up costs: with 334 clusters, of which
     * each had its own millisecond, a look took a fifth more.
     */
    private static final Duration STEP = Duration.ofMillis(10);

    /** A shorter backlog never skips a scrape, however short the interval. */
    private static final long MIN_BACKLOG_MILLIS = 500;

    /** Stays below the lag that counts as a pause, because a pause makes every cluster re-evaluate. */
    private static final long MAX_BACKLOG_MILLIS = 1000;

    private ClusterConfig cluster;
    private ReadingOutlet outlet;
    private @Nullable RpcFollower follower;
    private final CheckpointExchange checkpoints;
    private final IntakePools pools;
    private final ScrapeSettings settings;
    private final AgentClock clock;
    private final List<WatchedMember> members = new ArrayList<>();
    private @Nullable Running running;

    /** What exists between start and stop. */
    private record Running(
            Connector connector, IntakePools.Kind pages, WatchedMember.Shared shared, PollLoop loop, Alarm deadline) {}

    ClusterScraper(
            ClusterConfig cluster,
            ReadingOutlet outlet,
            IntakePools pools,
            CheckpointExchange checkpoints,
            ScrapeSettings settings,
            AgentClock clock) {
        this.checkpoints = checkpoints;
        this.cluster = cluster;
        this.outlet = outlet;
        this.pools = pools;
        this.settings = settings;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        follower = RpcFollower.of(vertx, cluster, outlet.reader(), settings, clock);
        if (follower == null) {
            return startScraping();
        }
        outlet = outlet.filtered(follower::scraped);
        return follower.start(context, checkpoints).compose(restored -> startScraping());
    }

    private Future<?> startScraping() {
        Connector connector = new Connector(vertx, cluster.scrapeTimeout(), settings);
        IntakePools.Kind pages = IntakePools.Kind.of(outlet.reader());
        ScrapeClient.Factory clients = new ScrapeClient.Factory(
                cluster.name(), outlet.reader(), connector, pools.join(pages), settings, clock);
        Timers timers = Timers.of(vertx);
        PeerCertificates peers = new PeerCertificates(
                url -> PeerHandshake.run(vertx, url, PeerCertificates.TIMEOUT),
                () -> cluster.members(),
                Objects.requireNonNullElse(cluster.options().probeEvery(), PeerCertificates.QUIET_INTERVAL));
        ClusterChecks checks = new ClusterChecks(
                vertx,
                cluster,
                outlet.reader(),
                settings,
                clock,
                () -> outlet.observer().backlog().compareTo(Runner.MAX_LAG) > 0);
        WatchedMember.Shared shared = new WatchedMember.Shared(
                clients, connector, checks, peers, timers, cluster.pollEvery(), this::lookAgain, this::watchDeadlines);
        addMembers(shared);
        PollLoop loop = new PollLoop(timers, clock, cluster.pollEvery(), this::tick);
        running = new Running(connector, pages, shared, loop, new Alarm(timers, clock, this::endOverdueLooks));
        loop.start(PollLoop.phaseOf(cluster.name(), cluster.pollEvery()), STEP);
        return vertx.eventBus()
                .localConsumer(Addresses.refresh(cluster.name()), this::refresh)
                .completion();
    }

    private void refresh(Message<Object> request) {
        Future.join(members.stream().map(WatchedMember::refresh).toList()).onComplete(done -> request.reply(null));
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
        outlet.reader().change(changed);
        members.removeIf(member -> {
            boolean leaves = changed.members().stream().noneMatch(member::scrapes);
            if (leaves) {
                member.stop();
            }
            return leaves;
        });
        addMembers(present.shared());
    }

    private void addMembers(WatchedMember.Shared shared) {
        for (MemberConfig member : cluster.members()) {
            boolean known = members.stream().anyMatch(watched -> watched.scrapes(member));
            if (member.metrics() != null && !known) {
                Endpoint target = Endpoint.of(member);
                Inquiry inquiry = outlet.reader().inquiry(member);
                members.add(new WatchedMember(
                        member,
                        target,
                        follower == null || inquiry == null ? inquiry : follower.add(member, target, inquiry),
                        cluster.scrapeTimeout(),
                        shared,
                        clock,
                        outlet));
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
        stopping.deadline().cancel();
        members.forEach(WatchedMember::stop);
        pools.leave(stopping.pages());
        stopping.shared().clients().close();
        Future<Void> closed =
                stopping.connector().close().eventually(stopping.shared().checks()::close);
        return follower == null ? closed : Future.join(closed, follower.stop(checkpoints));
    }

    /** Only begins the looks: if it waited for them, the slowest member would delay the others' next tick. */
    private Future<?> tick(PollLoop.Tick tick) {
        if (outlet.observer().backlog().toMillis()
                > Math.max(
                        MIN_BACKLOG_MILLIS,
                        Math.min(MAX_BACKLOG_MILLIS, cluster.pollEvery().toMillis() / 2))) {
            return Future.succeededFuture();
        }
        members.forEach(WatchedMember::look);
        watchDeadlines();
        return Future.succeededFuture();
    }

    /** The fast path: first the member with the news, then the others, who may know more about it. */
    private void lookAgain(WatchedMember news) {
        news.lookAgain();
        members.forEach(WatchedMember::lookAgain);
        watchDeadlines();
    }

    private void endOverdueLooks() {
        for (WatchedMember member : members) {
            Duration left = member.client().timeLeft();
            if (left != null && left.compareTo(Duration.ZERO) <= 0) {
                member.client().expire();
            }
        }
        watchDeadlines();
    }

    /** One alarm for the whole cluster: the looks of a tick have the same deadline. */
    private void watchDeadlines() {
        Alarm deadline = Objects.requireNonNull(running).deadline();
        members.stream()
                .map(member -> member.client().timeLeft())
                .filter(Objects::nonNull)
                .min(Duration::compareTo)
                .ifPresent(deadline::setIn);
    }
}
