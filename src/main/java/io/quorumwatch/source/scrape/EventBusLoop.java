package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.OwnTimeouts;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Scrapes a member on the event bus. There is no connection to probe, and no client check. */
final class EventBusLoop implements MemberLoop {

    private static final Logger logger = LoggerFactory.getLogger(EventBusLoop.class);

    private final ScrapeLoop.Shared shared;
    private final MemberConfig member;
    private final EventBusFetcher fetcher;
    private final ExtraLooks extraScrapes = new ExtraLooks();
    private final OwnTimeouts ownTimeouts;
    private Future<Void> running = Future.succeededFuture();
    private @Nullable MemberReading latest;
    private boolean stopped;

    EventBusLoop(ScrapeLoop.Shared shared, MemberConfig member, EventBusFetcher fetcher) {
        this.shared = shared;
        this.member = member;
        this.fetcher = fetcher;
        ownTimeouts = shared.ownTimeouts();
    }

    @Override
    public void tick() {
        start(false);
    }

    @Override
    public void scrapeExtra() {
        if (responds() && extraScrapes.take(shared.fetching().clock().nanos())) {
            start(true);
        }
    }

    /** A failing member is skipped, because extra scrapes would crowd out those that count as failures. */
    @Override
    public Future<Void> refresh(boolean urgent) {
        return !responds()
                ? Future.succeededFuture()
                : running.compose(ended -> {
                    start(true);
                    return running;
                });
    }

    private void start(boolean extra) {
        if (running.isComplete() && !stopped) {
            ownTimeouts.onStart();
            running = fetcher.fetch(extra)
                    .andThen(ended -> ownTimeouts.onEnd())
                    .<Void>map(fetched -> {
                        if (!stopped && !shared.isOwnTimeout(fetched.scrape(), ownTimeouts)) {
                            latest = shared.publish(fetched.scrape(), fetched);
                        }
                        return null;
                    })
                    .onFailure(bug -> logger.error("poll_attempt_failed", bug))
                    .otherwiseEmpty();
        }
    }

    @Override
    public boolean scrapes(MemberConfig other) {
        return member.isSameMember(other);
    }

    @Override
    public @Nullable MemberReading latest() {
        return latest;
    }

    @Override
    public void stop() {
        stopped = true;
    }
}
