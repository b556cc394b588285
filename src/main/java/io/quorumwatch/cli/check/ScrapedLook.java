package io.quorumwatch.cli.check;

import io.quorumwatch.assembly.Version;
import io.quorumwatch.cli.agent.AgentRun;
import io.quorumwatch.cli.agent.DiscoveredMembers;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.inspect.PageExplainer;
import io.quorumwatch.cli.inspect.ProfileExplainer;
import io.quorumwatch.cli.inspect.ProfileExplainer.Explanation;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.UserProfile;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.scrape.Look;
import io.quorumwatch.source.scrape.ScrapeSettings;
import io.quorumwatch.source.scrape.SingleLooks;
import io.quorumwatch.time.SystemClock;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Looks as the agent does: members are discovered, connected to, read and understood by the same parts. */
public final class ScrapedLook implements LiveLook {

    /** Beyond the deadlines of the looks: for starting, and for a machine that is busy. */
    private static final Duration SLACK = Duration.ofSeconds(10);

    private final Profiles profiles = Profiles.load();
    private final PageExplainer explainer = new PageExplainer();
    private final SystemClock clock = new SystemClock();

    /** A look and how long it took. */
    private record Timed(Look look, Duration took) {}

    @Override
    public void lookAtAll(AgentConfig config, Told told) {
        Vertx vertx = Vertx.vertx();
        try {
            DiscoveredMembers discovered = new DiscoveredMembers(vertx, profiles, clock);
            look(vertx, discovered.of(config, told::discovered), told);
        } finally {
            Void closed = AgentRun.await(
                    vertx.close(), SLACK, failure -> CommandFailure.failed("cannot stop scraping: " + failure));
        }
    }

    private void look(Vertx vertx, AgentConfig config, Told told) {
        BlockingQueue<Timed> ended = new LinkedBlockingQueue<>();
        SingleLooks looks = new SingleLooks(
                config.clusters(),
                profiles::readerFor,
                (look, bytes, took) -> ended.add(new Timed(look, took)),
                ScrapeSettings.forVersion(Version.TEXT),
                clock);
        long giveUpAt = clock.nanos()
                + SingleLooks.longest(config.clusters()).plus(SLACK).toNanos();
        String unused = AgentRun.await(
                vertx.deployVerticle(looks),
                SLACK,
                failure -> CommandFailure.failed("cannot start scraping: " + failure));
        long expected = config.clusters().stream()
                .flatMap(cluster -> cluster.members().stream())
                .filter(member -> member.metrics() != null)
                .count();
        for (long i = 0; i < expected; i++) {
            tell(config, next(ended, giveUpAt), told);
        }
    }

    private Timed next(BlockingQueue<Timed> ended, long giveUpAt) {
        try {
            Timed next = ended.poll(giveUpAt - clock.nanos(), TimeUnit.NANOSECONDS);
            if (next == null) {
                throw CommandFailure.failed("scrapes did not finish in time; this host may be overloaded");
            }
            return next;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw CommandFailure.failed("interrupted");
        }
    }

    private void tell(AgentConfig config, Timed timed, Told told) {
        Look look = timed.look();
        ClusterConfig cluster = config.clusters().stream()
                .filter(each -> each.name().equals(look.watched()))
                .findFirst()
                .orElseThrow();
        String member = look.member().name();
        if (look.failure() != null) {
            told.looked(new TargetLook(
                    look.watched(), member, timed.took(), look.failure().word(), look.error(), List.of()));
            return;
        }
        Explanation explanation =
                explainerFor(cluster).explain(cluster.profile(), look.member().role(), look.page());
        // Every Prometheus client exports process_*, so those metrics say nothing about the system.
        boolean mismatch =
                profiles.profile(cluster).voters().contains(look.member().role())
                        && explanation.found().stream()
                                .flatMap(found -> found.families().stream())
                                .allMatch(family -> family.startsWith("process_"));
        String error = "no " + cluster.profile()
                + " metrics found; check the profile and URL, or wait until the member has started";
        told.looked(new TargetLook(
                look.watched(),
                member,
                timed.took(),
                mismatch ? "no_signals" : null,
                mismatch ? error : null,
                explanation.missing()));
    }

    private ProfileExplainer explainerFor(ClusterConfig cluster) {
        UserProfile custom = cluster.userProfile();
        try {
            return custom == null ? explainer : explainer.with(custom.files());
        } catch (InvalidConfigException e) {
            throw new IllegalStateException("the profile was valid when it was loaded", e);
        }
    }
}
