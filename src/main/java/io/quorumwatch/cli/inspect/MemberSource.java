package io.quorumwatch.cli.inspect;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.cli.agent.AgentRun;
import io.quorumwatch.cli.agent.CommandVertx;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.UserInfo;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.config.access.ClientOptions;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.internal.Version;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.source.exposition.ExpositionLimits;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.scrape.ScrapeSettings;
import io.quorumwatch.source.scrape.SingleLooks;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.reader.Inquiry;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.PageFormat;
import io.quorumwatch.source.scrape.reader.RequestPlan;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Scrapes one URL with the agent's own client. A JSON request that fails does not fail the scrape, so that each can be shown. */
record MemberSource(
        PageFormat format, PageParser parser, @Nullable Inquiry questions, RequestPlan plan) implements LookReader {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Throws a {@link CommandFailure} unless the member returned a body. */
    Look scrape(String place) {
        ClusterConfig cluster = new ClusterConfig(
                "inspect", "none", TIMEOUT, TIMEOUT, false, Parameters.NONE, Map.of(), List.of(member(place)), null);
        String cannot = "cannot read " + PageSource.shown(place) + ": ";
        Promise<Look> result = Promise.promise();
        Vertx vertx = CommandVertx.create();
        SingleLooks scraper = new SingleLooks(
                List.of(cluster),
                unused -> this,
                (scrape, bytes, took) -> result.complete(scrape),
                ScrapeSettings.forVersion(Version.TEXT),
                new SystemClock());
        Look scrape;
        try {
            scrape = AgentRun.await(
                    vertx.deployVerticle(scraper).compose(id -> result.future()),
                    Duration.ofMinutes(1),
                    failure -> CommandFailure.failed(cannot + failure));
        } finally {
            var unused = vertx.close();
        }
        ScrapeFailure failure = scrape.failure();
        String advice = failure == null
                ? null
                : switch (failure) {
                    case BAD_BODY, LINE_TOO_LONG, TOO_MANY_SAMPLES -> null;
                    case BAD_STATUS, REDIRECT -> "specify the full URL of its " + format.pageName();
                    case TOO_LARGE ->
                        "check that this is the URL of its " + format.pageName() + ", or make the server send less";
                    case TLS, UNAUTHORIZED ->
                        "check the scheme; for a token or your own certificates, use check --live, or pipe the response to inspect -";
                    default -> "check the URL and that the member is running";
                };
        if (failure != null && advice != null) {
            throw CommandFailure.failed(cannot + PageSource.scrub(failure.text(scrape.error()), place) + "; " + advice);
        }
        return scrape;
    }

    private static MemberConfig member(String place) {
        try {
            URI url = URI.create(UserInfo.without(place));
            String login = UserInfo.authorization(URI.create(place), "");
            ClientOptions client = new ClientOptions(
                    null,
                    null,
                    login == null
                            ? List.of()
                            : List.of(new ClientOptions.Header("Authorization", new Secret.Inline(login))),
                    null);
            MemberConfig.Access access = Endpoint.of(
                            url, new MemberConfig.Access(null, null, null, null, null, false, null, client))
                    .access();
            return new MemberConfig("member", "member", url, access, null);
        } catch (IllegalArgumentException notAUrl) {
            throw CommandFailure.usage(
                    PageSource.shown(place) + " is not a valid URL; example: http://127.0.0.1:2379/metrics");
        }
    }

    @Override
    public RequestPlan requests() {
        return new RequestPlan(
                plan.requests().stream()
                        .map(each -> new JsonRequest(
                                each.name(),
                                each.path(),
                                each.port(),
                                each.body(),
                                each.statuses(),
                                TIMEOUT,
                                false,
                                each.keep(),
                                each.denied(),
                                null))
                        .toList(),
                plan.defaultPath());
    }

    @Override
    public Supplier<PageParser> parsers(ExpositionLimits limits) {
        return () -> parser;
    }

    @Override
    public @Nullable Inquiry inquiry(MemberConfig member) {
        return questions;
    }

    @Override
    public Set<String> wantedFamilies() {
        return Set.of();
    }

    @Override
    public MemberReading read(Look scrape) {
        throw new UnsupportedOperationException("the caller reads the scrape");
    }
}
