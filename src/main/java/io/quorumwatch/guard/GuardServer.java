package io.quorumwatch.guard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.server.GuardConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.metrics.GuardCollector;
import io.quorumwatch.web.BearerToken;
import io.quorumwatch.web.ServerOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves AdmissionReviews at {@code POST /admit/TOKEN}, on a port of its own. The path may continue with a {@link Coverage}.
 * A review that cannot be decided is refused, because an
 * error would leave it to the webhook's {@code failurePolicy}, which may allow it.
 */
public final class GuardServer extends VerticleBase {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_BODY_BYTES = 3 << 20;
    private static final int MAX_IN_FLIGHT = 32;
    private static final int MAX_WAITING = 8;
    private static final Outcome BUSY =
            new Outcome("", Decision.defer("busy", "The guard has too many requests. Retry in a few seconds."));
    private static final Outcome NOT_LOADED = new Outcome(
            "",
            Decision.defer(
                    "not-loaded",
                    "The webhook covers a cluster in this namespace that the agent has not loaded yet. That takes up to two minutes after helm upgrade. If it lasts, search the agent's log for config_reload_failed. Until then, the override works only with kubectl delete."));
    private static final String PATH = "/admit/(?<token>[^/]+)(?<coverage>/.*)?";

    /** How long a bypass stays reported, so that every receiver gets it. */
    private static final Duration BYPASS_REPORTED = Duration.ofMinutes(10);

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Logger logger = LoggerFactory.getLogger(GuardServer.class);

    private final Function<Vertx, Advisor> advisors;
    private final GuardCollector decisions;
    private final Consumer<@Nullable String> bypasses;
    private final Consumer<@Nullable String> deletions;
    private final Consumer<SortedMap<String, String>> stalls;
    private final AgentClock clock;
    private final Map<String, GuardedCluster> guards = new TreeMap<>();
    private GuardConfig config;
    private @Nullable HttpServer server;
    private @Nullable Alarm bypassEnds;
    private @Nullable Alarm deletionEnds;
    private int inFlight;
    private int waiting;

    /** The decision of the guard of one cluster. The cluster is empty if the pod was not attributed to one. */
    private record Outcome(String cluster, Decision decision) {}

    /**
     * Creates the webhook.
     *
     * @param bypasses gets a description when the guard was bypassed, and null when that has not happened for a while
     * @param deletions the same, but only for a deletion without a review. Any client can cause the other bypasses
     * @param stalls regularly gets the refused removals that are safe but were not retried: a step for each pod
     */
    public GuardServer(
            GuardConfig config,
            Function<Vertx, Advisor> advisors,
            GuardCollector decisions,
            Consumer<@Nullable String> bypasses,
            Consumer<@Nullable String> deletions,
            Consumer<SortedMap<String, String>> stalls,
            AgentClock clock) {
        this.stalls = stalls;
        this.bypasses = bypasses;
        this.deletions = deletions;
        this.config = config;
        this.advisors = advisors;
        this.decisions = decisions;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        bypassEnds = new Alarm(Timers.of(vertx), clock, () -> bypasses.accept(null));
        deletionEnds = new Alarm(Timers.of(vertx), clock, () -> deletions.accept(null));
        guard(config);
        Router router = Router.router(vertx);
        router.postWithRegex(PATH).handler(this::authorize);
        router.postWithRegex(PATH)
                .handler(BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES))
                .handler(this::admit);
        // The router would log the URI, which holds the token.
        router.errorHandler(400, request -> {
            bypassed("malformed", "the webhook was called with a malformed request");
            reject(request, 400, "the request cannot be decoded");
        });
        server = vertx.createHttpServer(ServerOptions.of(config.listen(), config.tls()))
                .requestHandler(router);
        return server.listen();
    }

    @Override
    public Future<?> stop() {
        // Requests in progress are finished, because an unanswered one would be allowed.
        return Objects.requireNonNull(server)
                .shutdown(DEFAULT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .andThen(closed -> guards.values().forEach(GuardedCluster::close));
    }

    /** Applies everything but the address. Without a configuration, no pod is guarded. May be called from any thread. */
    public Future<?> reload(@Nullable GuardConfig next) {
        return OnContext.run(context, () -> {
            guard(next);
            return next == null
                    ? Future.succeededFuture()
                    : Objects.requireNonNull(server).updateSSLOptions(ServerOptions.tls(next.tls()), true);
        });
    }

    private void guard(@Nullable GuardConfig next) {
        Map.copyOf(guards).forEach((name, cluster) -> {
            if (next == null || !cluster.guard().config().equals(next.clusters().get(name))) {
                guards.remove(name);
                cluster.close();
            }
        });
        if (next != null) {
            config = next;
            next.clusters().forEach((name, pods) -> {
                if (!guards.containsKey(name)) {
                    guards.put(
                            name,
                            GuardedCluster.start(
                                    vertx,
                                    name,
                                    pods,
                                    advisors.apply(vertx),
                                    this::unreviewed,
                                    this::reportStalls,
                                    clock));
                }
            });
        }
        reportStalls();
    }

    private void reportStalls() {
        SortedMap<String, String> all = new TreeMap<>();
        guards.values().forEach(each -> all.putAll(each.guard().stalled()));
        stalls.accept(all);
    }

    private void unreviewed(String deletion) {
        if (!config.warnOnly()) {
            bypassed("unreviewed", deletion);
            deletions.accept(deletion);
            Objects.requireNonNull(deletionEnds).setIn(BYPASS_REPORTED);
        }
    }

    private void bypassed(String reason, String description) {
        decisions.count("", "failed", reason);
        bypasses.accept(description);
        Objects.requireNonNull(bypassEnds).setIn(BYPASS_REPORTED);
    }

    private void authorize(RoutingContext request) {
        request.request().pause();
        var unused = BearerToken.matches(vertx, request.pathParam("token"), config.tokenFile())
                .onComplete(matches -> {
                    if (matches.succeeded() && matches.result()) {
                        request.next();
                    } else {
                        bypassed("wrong-token", "the webhook was called with a wrong token");
                        request.request().resume();
                        reject(request, 403, "the path does not contain the content of guard.token-file");
                    }
                });
    }

    private void admit(RoutingContext request) {
        JsonNode review;
        try {
            review = JSON.readTree(
                            request.body().isEmpty()
                                    ? new byte[0]
                                    : request.body().buffer().getBytes())
                    .path("request");
        } catch (IOException invalid) {
            review = JSON.missingNode();
        }
        String uid = review.path("uid").asText();
        if (uid.isEmpty()) {
            bypassed("malformed", "the webhook was called without an AdmissionReview");
            reject(request, 400, "the body is not an AdmissionReview");
            return;
        }
        Removal removal = Removal.of(review);
        Duration timeout = Objects.requireNonNullElse(
                DurationText.parse("" + request.queryParams().get("timeout")), DEFAULT_TIMEOUT);
        Coverage coverage = Coverage.parse(request.pathParam("coverage"));
        boolean enforced = coverage.enforces() || !config.warnOnly();
        long waitEnds = clock.nanos() + Retries.waitWithin(timeout).toNanos();
        BooleanSupplier mayWait = () ->
                enforced && clock.nanos() - waitEnds < 0 && !request.response().closed();
        var unused = decideOrWait(removal, coverage, mayWait)
                .timeout(Math.max(1, timeout.toMillis() * 9 / 10), TimeUnit.MILLISECONDS)
                .otherwise(timedOut -> new Outcome("", Decision.unsure("the review timed out")))
                .onSuccess(outcome -> respond(request, uid, removal, outcome, enforced));
    }

    private Future<Outcome> decideOrWait(Removal removal, Coverage coverage, BooleanSupplier mayWait) {
        // Failing instead would let a large drain push a member's eviction through.
        if (inFlight >= MAX_IN_FLIGHT) {
            return Future.succeededFuture(BUSY);
        }
        return decide(removal, coverage).compose(outcome -> {
            if (!Retries.waits(removal, outcome.decision()) || waiting >= MAX_WAITING || !mayWait.getAsBoolean()) {
                return Future.succeededFuture(outcome);
            }
            waiting++;
            return Alarm.after(Timers.of(vertx), clock, Retries.INTERVAL).compose(elapsed -> {
                waiting--;
                return mayWait.getAsBoolean()
                        ? decideOrWait(removal, coverage, mayWait)
                        : Future.succeededFuture(outcome);
            });
        });
    }

    /** A pod can be a member of several clusters, and needs the approval of each. */
    private Future<Outcome> decide(Removal removal, Coverage coverage) {
        boolean loaded = coverage.isLoaded(
                removal.namespace(),
                guards.values().stream().map(each -> each.guard().config()).toList());
        inFlight++;
        Future<Outcome> result = Future.succeededFuture(new Outcome("", Decision.NOT_GUARDED));
        for (Map.Entry<String, GuardedCluster> guard : new TreeMap<>(guards).entrySet()) {
            result = result.compose(earlier -> earlier.decision().allowed()
                    ? guard.getValue()
                            .guard()
                            .review(removal, config.reserveFor())
                            .otherwise(failure -> Decision.unsure(String.valueOf(failure.getMessage())))
                            .map(next ->
                                    next.equals(Decision.NOT_GUARDED) ? earlier : new Outcome(guard.getKey(), next))
                    : Future.succeededFuture(earlier));
        }
        return result.map(outcome ->
                        !loaded && outcome.decision().equals(Decision.NOT_GUARDED) && !removal.needsNoReview()
                                ? NOT_LOADED
                                : outcome)
                .andThen(done -> inFlight--);
    }

    /** Every refusal ends with a step that works. */
    private static String refusal(Removal removal, Outcome outcome) {
        return "Removing " + removal.name() + " is not safe"
                + (outcome.cluster().isEmpty() ? "" : " for " + outcome.cluster())
                + " now (" + outcome.decision().reason() + "). "
                + outcome.decision().messages().get(0)
                + " To override: kubectl annotate pod -n " + removal.namespace() + " " + removal.name() + " "
                + Workload.OVERRIDE + "=true";
    }

    private void respond(RoutingContext request, String uid, Removal removal, Outcome outcome, boolean enforced) {
        Decision decision = outcome.decision().allowed()
                ? outcome.decision()
                : outcome.decision().withMessage(refusal(removal, outcome));
        boolean allowed = decision.allowed() || !enforced;
        if (!decision.equals(Decision.NOT_GUARDED)) {
            report(
                    removal,
                    outcome.cluster(),
                    decision,
                    decision.allowed() ? "allowed" : allowed ? "warned" : "refused");
        }
        JsonObject response = JsonObject.of("uid", uid, "allowed", allowed);
        if (allowed) {
            response.put("warnings", decision.messages());
        } else {
            response.put("status", status(removal, decision));
            guards.forEach((name, cluster) -> {
                if (outcome.cluster().isEmpty() || outcome.cluster().equals(name)) {
                    cluster.guard().refused(removal);
                }
            });
        }
        // The API server keeps its connection, so its retry reaches another agent only if this one closes it.
        boolean closes = !allowed && decision.isUnsure();
        if (closes && request.request().version() != HttpVersion.HTTP_2) {
            request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        }
        JsonObject review =
                JsonObject.of("apiVersion", "admission.k8s.io/v1", "kind", "AdmissionReview", "response", response);
        var unused = request.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                .end(PrivateJson.toBuffer(review))
                .compose(sent -> closes ? request.request().connection().shutdown() : Future.succeededFuture());
    }

    /** kubectl drain retries only this status. The API server turns the details into a Retry-After header. */
    private static JsonObject status(Removal removal, Decision refusal) {
        JsonObject status = JsonObject.of(
                "code",
                429,
                "reason",
                "TooManyRequests",
                "message",
                refusal.messages().get(0));
        return Retries.asksClient(removal, refusal)
                ? status.put("details", JsonObject.of("retryAfterSeconds", Retries.RETRY_AFTER.toSeconds()))
                : status;
    }

    private void report(Removal removal, String cluster, Decision decision, String outcome) {
        if (!removal.dryRun()) {
            decisions.count(cluster, outcome, decision.reason());
        }
        (decision.allowed() ? logger.atInfo() : logger.atWarn())
                .addKeyValue("cluster_id", cluster)
                .addKeyValue("pod", removal.namespace() + "/" + removal.name())
                .addKeyValue("user", removal.user())
                .addKeyValue("dry_run", removal.dryRun())
                .addKeyValue("decision", outcome)
                .addKeyValue("reason", decision.reason())
                .addKeyValue("detail", String.join(" ", decision.messages()))
                .log("guard_decided");
    }

    private static void reject(RoutingContext request, int status, String error) {
        var unused = request.response()
                .setStatusCode(status)
                .putHeader("content-type", "text/plain")
                .end(error);
    }
}
