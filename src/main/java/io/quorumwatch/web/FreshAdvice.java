package io.quorumwatch.web;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.restart.RestartAdvice;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Scrapes and probes a cluster on demand, and advises only on those results. It does not look at who has reserved what. */
final class FreshAdvice {

    /** With the retries below, this keeps a response under the command line's timeout of 5 s. */
    private static final Duration REFRESH_TIMEOUT = Duration.ofMillis(3500);

    /** Long enough for new readings and their verdicts to reach the snapshot. */
    private static final Duration SNAPSHOT_DELAY = Duration.ofMillis(150);

    private static final int MAX_RETRIES = 4;

    /** How long after the request the advice waits for the index of a follower to move. */
    private static final Duration FOLLOWER_WAIT = Duration.ofSeconds(3);

    /** The advice for a member, and the snapshot on which it rests. */
    record Result(ClusterSnapshot cluster, String member, RestartAdvice advice, Instant at) {

        Map<String, Object> json() {
            return ClusterJson.advice(cluster, member, advice, at);
        }
    }

    private final Vertx vertx;
    private final WebSources sources;
    private final MemberAdvice rules;
    private final AgentClock clock;

    FreshAdvice(Vertx vertx, WebSources sources, AgentClock clock) {
        this.vertx = vertx;
        this.sources = sources;
        this.clock = clock;
        rules = new MemberAdvice(sources);
    }

    /** Advises on each member after one refresh. A result fails if a reload has removed its cluster or member in the meantime. */
    List<Future<Result>> of(ClusterSnapshot cluster, List<String> members) {
        Instant requestedAt = clock.wall();
        Future<?> refreshed = refresh(cluster, REFRESH_TIMEOUT);
        // After a failed refresh, the advice names the members whose results are stale.
        return members.stream()
                .map(member -> new Question(cluster.name(), member, requestedAt))
                .map(question ->
                        refreshed.compose(done -> adviseLater(question, MAX_RETRIES), failure -> advise(question, 0)))
                .toList();
    }

    private record Question(String cluster, String member, Instant requestedAt) {}

    private Future<?> refresh(ClusterSnapshot cluster, Duration timeout) {
        DeliveryOptions options = new DeliveryOptions().setLocalOnly(true).setSendTimeout(timeout.toMillis());
        return vertx.eventBus().request(Addresses.refresh(cluster.name()), null, options);
    }

    /** A scheduled scrape is preferred, because a refresh just after one would leave the follower no time to move. */
    private Future<?> nextScrape(ClusterSnapshot cluster, Duration remaining) {
        return cluster.state().plan().cluster().pollEvery().compareTo(FOLLOWER_WAIT.dividedBy(2)) <= 0
                ? Future.succeededFuture()
                : refresh(cluster, remaining).otherwiseEmpty();
    }

    private Future<Result> adviseLater(Question question, int retries) {
        return Alarm.after(Timers.of(vertx), clock, SNAPSHOT_DELAY).compose(elapsed -> advise(question, retries));
    }

    private Future<Result> advise(Question question, int retries) {
        ClusterSnapshot cluster = sources.clusters().cluster(question.cluster());
        if (cluster == null || !cluster.members().containsKey(question.member())) {
            return Future.failedFuture("the member is no longer watched");
        }
        Instant now = clock.wall();
        Instant requestedAt = question.requestedAt();
        RestartAdvice advice = rules.byRules(cluster, question.member(), now, requestedAt);
        if (advice.reason() == RestartAdvice.Reason.STALE && retries > 0) {
            return adviseLater(question, retries - 1);
        }
        Duration remaining = Duration.between(now, requestedAt.plus(FOLLOWER_WAIT));
        boolean mayWait = remaining.compareTo(SNAPSHOT_DELAY) > 0 && !now.isBefore(requestedAt);
        if (!advice.safe() && mayWait && RestartAdvice.awaitsFollower(cluster, now)) {
            return nextScrape(cluster, remaining).compose(scraped -> adviseLater(question, retries));
        }
        return Future.succeededFuture(new Result(cluster, question.member(), advice, now));
    }
}
