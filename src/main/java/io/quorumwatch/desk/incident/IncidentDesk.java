package io.quorumwatch.desk.incident;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.Maintenance;
import io.quorumwatch.desk.journal.ClusterMemory;
import io.quorumwatch.desk.journal.Remembered;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.OnContext;
import io.quorumwatch.time.PollLoop;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Listens to everything that is said of the clusters, keeps an {@link IncidentLedger} for each, publishes what happens to incidents,
 * and shows them on the {@link IncidentBoard}. What a judge says anew is reviewed within {@link #LATENESS}, together with those that come
 * with it; evidence that has moved within {@link #REVIEW}, of each cluster at another time. When much goes wrong at once it is reviewed a
 * few clusters at a time, so that probes are answered and members looked at in between.
 */
public final class IncidentDesk extends VerticleBase {

    static final Duration REVIEW = Duration.ofSeconds(1);

    /** One trouble changes many verdicts at once, and a thousand members begin at once. */
    static final Duration LATENESS = Duration.ofMillis(20);

    /** So many are reviewed before others have their turn: a review of a troubled cluster takes about a third of a millisecond. */
    static final int MOST_AT_ONCE = 20;

    /** Evidence is reviewed in so many turns. */
    private static final int TURNS = 20;

    private final IncidentBoard board;
    private final AgentClock clock;
    private final FollowedClusters clusters;

    private Consumer<Incident> publisher = incident -> vertx.eventBus().publish(Addresses.INCIDENT, incident);
    private boolean reviewing;
    private int turn;

    /** Those to be reviewed, in the order in which they came: each has its turn, however many there are. */
    private final Set<String> stale = new LinkedHashSet<>();

    private @Nullable PollLoop review;
    private @Nullable Alarm soon;

    /**
     * @param board where the incidents are shown
     * @param journal given what must survive a restart of the agent, whenever that has changed
     */
    public IncidentDesk(IncidentBoard board, Consumer<ClusterMemory> journal, AgentClock clock) {
        this.board = board;
        this.clock = clock;
        this.clusters = new FollowedClusters(board, this::reviewSoon, journal);
    }

    /** Sends incident changes to the consumer instead of the board and the bus. Call before deployment. */
    public void redirect(Consumer<Incident> consumer) {
        publisher = consumer;
        board.ignoreLocalIncidents();
    }

    @Override
    public Future<?> start() {
        BusCodec.registerAll(vertx.eventBus());
        review = new PollLoop(Timers.of(vertx), clock, REVIEW.dividedBy(TURNS), this::reviewEvidence);
        review.start(Duration.ZERO);
        soon = new Alarm(Timers.of(vertx), clock, this::reviewStale);
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        if (review != null) {
            review.stop();
        }
        if (soon != null) {
            soon.cancel();
        }
        return Future.succeededFuture();
    }

    /**
     * Goes on where an agent before this one stopped, as soon as clusters are watched: their incidents that were open stay open. To be
     * called before {@link #watch}, from any thread.
     */
    public Future<Void> resume(Remembered left) {
        return OnContext.run(context, () -> {
            board.restore(left.resolved());
            clusters.resume(left.clusters());
            return Future.succeededFuture();
        });
    }

    /** What one who judges the present clusters anew must know to go on from here. May be called from any thread. */
    public Future<List<ClusterMemory>> memories() {
        return OnContext.run(context, () -> Future.succeededFuture(clusters.memories(clock.wall())));
    }

    /** As {@link #memories()}, for the named clusters only. */
    public Future<List<ClusterMemory>> memories(Set<String> names) {
        return OnContext.run(context, () -> Future.succeededFuture(clusters.memories(names, clock.wall())));
    }

    /**
     * Watches exactly these clusters from now on; what is known of those that were watched stays known, however they are judged now. The
     * open incident of one that leaves is resolved. May be called from any thread.
     *
     * @return when everything that is said from then on is heard
     */
    public Future<Void> watch(Collection<WatchPlan> plans) {
        return OnContext.run(context, () -> rewatch(plans));
    }

    /** This work is declared from now on, and no other. May be called from any thread. */
    public Future<Void> declare(List<Maintenance> maintenance) {
        return OnContext.run(context, () -> {
            clusters.declare(maintenance);
            return Future.succeededFuture();
        });
    }

    private Future<Void> rewatch(Collection<WatchPlan> plans) {
        FollowedClusters.Change change = clusters.follow(plans, vertx.eventBus(), clock.wall());
        tell(change.news());
        return change.heard();
    }

    private void reviewSoon(String cluster) {
        stale.add(cluster);
        reviewSoon();
    }

    /** The turn in which a cluster's evidence is reviewed: of each at another time. */
    static int turnOf(String cluster) {
        return (int) (PollLoop.phaseOf(cluster, REVIEW).toMillis() * TURNS / REVIEW.toMillis());
    }

    private void reviewSoon() {
        if (!reviewing && soon != null) {
            reviewing = true;
            soon.setIn(LATENESS);
        }
    }

    /** The clusters whose turn it is may have other evidence by now. */
    private void reviewEvidence() {
        turn = (turn + 1) % TURNS;
        stale.addAll(clusters.dueIn(turn, clock.wall()));
        if (!stale.isEmpty()) {
            reviewStale();
        }
    }

    private void reviewStale() {
        reviewing = false;
        Instant now = clock.wall();
        List<Incident> news = new ArrayList<>();
        Iterator<String> waiting = stale.iterator();
        for (int reviewed = 0; reviewed < MOST_AT_ONCE && waiting.hasNext(); reviewed++) {
            Incident changed = clusters.review(waiting.next(), now);
            waiting.remove();
            if (changed != null) {
                news.add(changed);
            }
        }
        tell(news);
        if (!stale.isEmpty()) {
            reviewSoon();
        }
    }

    /** Whoever hears of it finds it on the board. */
    private void tell(List<Incident> news) {
        news.forEach(board::update);
        news.forEach(publisher);
    }
}
