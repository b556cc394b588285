package io.quorumwatch.source.check;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.bus.ClientCheck.Outcome;
import io.quorumwatch.bus.ClientCheck.ServerCertificate;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.TlsFault;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.client.AccessFiles;
import io.quorumwatch.client.Dialer;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.ErrorBody;
import io.quorumwatch.client.OwnCertificates;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ClusterOptions.WriteCheck;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Repeats one check of one member, also while its scrapes fail. Used from one event loop only. */
public final class Checker {

    /** A client's usual timeout. */
    public static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Shorter than the deadline, which distinguishes a filtered port from a server that hangs. */
    public static final Duration CONNECT_TIMEOUT = TIMEOUT.minusMillis(500);

    /** Servers log each denied request. After a pass, the delay doubles from {@link Runner#RETRY_DELAY} up to this. */
    private static final Duration DENIED_DELAY = Duration.ofSeconds(30);

    private static final Pattern PORT_NUMBER = Pattern.compile("\\d{1,5}");

    private static final Duration PROXY_TEST_DELAY = Duration.ofSeconds(2);

    /**
     * What the checks of one cluster share.
     *
     * @param dialer for the checks that have a client of their own
     * @param isResolving whether {@code connect} is waiting for the address of this host; after a failure, it bypasses the DNS cache
     */
    public record Shared(
            Vertx vertx,
            Runner.Settings runs,
            ClusterConfig cluster,
            AccessFiles files,
            Dialer dialer,
            OwnCertificates ownCertificates,
            Function<Endpoint, Future<HttpSession.Connection>> connect,
            Predicate<String> isResolving) {}

    private final Shared shared;
    private final CheckSpec spec;
    private final String member;
    private final Endpoint endpoint;
    private final Consumer<Boolean> onResult;
    private final Check check;
    private final @Nullable WriteCheck write;
    private final Duration interval;
    private final Runner runner;
    private final BlockedCheck blocked;

    private Signals signals = Signals.NONE;
    private @Nullable List<Boolean> situation;
    private @Nullable ClientCheck latest;
    private @Nullable ServerCertificate certificate;
    private boolean hasPassed;

    /** Kept when its signal disappears, as Patroni's does without the DCS. 0 until it is known. */
    private int port;

    private Duration deniedDelay = DENIED_DELAY;

    /** {@code onResult} is called after each run with whether the result is a failure or differs from the previous one. */
    public Checker(Shared shared, CheckSpec spec, String member, Endpoint endpoint, Consumer<Boolean> onResult) {
        this.shared = shared;
        this.spec = spec;
        this.member = member;
        this.endpoint = endpoint;
        this.onResult = onResult;
        check = spec.protocol().factory.apply(spec);
        blocked = new BlockedCheck(spec);
        write = spec.kind() == Kind.WRITE ? shared.cluster().options().writeCheck() : null;
        interval = Objects.requireNonNull(interval(spec, shared.cluster()));
        runner = new Runner(
                shared.runs().forEndpoint(endpoint),
                run -> run(run).map(result -> {
                    boolean timedOut = result != null && result.outcome() == Outcome.TIMED_OUT;
                    return run.isOwnTimeout(timedOut)
                            ? Runner.RETRY_DELAY
                            : Collections.max(List.of(
                                    store(result),
                                    blocked.delayAfter(
                                            result, shared.runs().clock().nanos())));
                }));
    }

    /** Null if the cluster's configuration does not allow the check. */
    public static @Nullable Duration interval(CheckSpec spec, ClusterConfig cluster) {
        WriteCheck write = cluster.options().writeCheck();
        return spec.kind() != Kind.WRITE ? cluster.options().probeEvery() : write == null ? null : write.every();
    }

    /** Replaces {@code {member}} and the names of parameters in braces. */
    public static String expand(String text, String member, Parameters parameters) {
        for (Map.Entry<String, Object> parameter : parameters.values().entrySet()) {
            text = text.replace(
                    "{" + parameter.getKey() + "}", parameter.getValue().toString());
        }
        return text.replace("{member}", member);
    }

    /** A recorded check that got no response, with the outcome and fault that this release gives to its cause. */
    public static ClientCheck reevaluate(ClientCheck recorded, RequestFailure cause) {
        return reevaluate(recorded, cause, recorded.error());
    }

    /** A check that got no response, with another cause and error. */
    public static ClientCheck reevaluate(ClientCheck recorded, RequestFailure cause, @Nullable String error) {
        CheckResult result = CheckResult.of(cause);
        return new ClientCheck(
                recorded.kind(),
                Objects.requireNonNull(result.outcome()),
                recorded.at(),
                recorded.seconds(),
                error,
                result.fault(),
                cause,
                recorded.clientCertificateExpiry(),
                Map.of(),
                recorded.serverCertificate());
    }

    public @Nullable ClientCheck latest() {
        return latest;
    }

    /** Starts the check after the first scrape, and brings it forward when scrapes start or stop failing or its guard changes. */
    public void onReading(MemberReading reading) {
        signals = reading.seen() ? reading.signals() : signals;
        updatePort();
        List<Boolean> now = List.of(reading.seen(), applies(), signal(SignalNames.STATE_UNKNOWN) > 0);
        boolean unblocked = blocked.endsWith(reading);
        if (!now.equals(situation) || reading.restarted() || unblocked) {
            situation = now;
            var unused = runner.runSoon();
        }
    }

    /** Runs the check once instead of repeatedly. May be called from any thread. The result is null if the check does not apply. */
    public Future<@Nullable ClientCheck> once(MemberReading reading) {
        signals = reading.signals();
        updatePort();
        return Runner.once(shared.vertx(), shared.runs(), this::run);
    }

    public void stop() {
        runner.stop();
    }

    private double signal(String name) {
        Signal builtIn = Signal.named(name);
        return builtIn == null ? signals.get(name) : signals.get(builtIn);
    }

    private boolean applies() {
        // PostgreSQL cannot share the port that is scraped.
        boolean lacksPort = port == 0
                && spec.protocol() == Protocol.POSTGRES
                && !spec.ports().isEmpty();
        return !lacksPort && (spec.when() == null || signal(spec.when()) > 0);
    }

    private Future<@Nullable ClientCheck> run(Runner.Run run) {
        Endpoint target = endpoint.with(
                port == 0 ? endpoint.port() : port, write == null ? endpoint.access() : write.over(endpoint.access()));
        if (!applies()
                || (spec.needsCredentials() && write == null && !target.access().hasCredentials())) {
            return Future.succeededFuture();
        }
        boolean hasOwnCredentials = write != null && write.access().basicUser() != null;
        AtomicReference<ServerCertificate> presented = new AtomicReference<>();
        CheckRun attempt = new CheckRun(shared, spec.kind(), member, target, hasOwnCredentials, run, presented::set);
        boolean proxied = target.access().client().proxy() != null;
        // This runs beside the check, whose client does not show whether it timed out on the server or on the way
        // there.
        Future<?> route = proxied ? testProxy(run) : VertxInternals.resolve(shared.vertx(), check.host(attempt));
        CheckResult noRoute = proxied ? CheckResult.of(RequestFailure.PROXY_TIMEOUT) : CheckResult.UNRESOLVED;
        return run.limit(() -> check.run(attempt))
                .otherwise(CheckResult::of)
                .map(result -> result.outcome() == Outcome.TIMED_OUT
                                && (!route.succeeded() || shared.isResolving().test(target.host()))
                        ? noRoute
                        : result)
                .compose(result -> explain(result, target))
                .map(result -> result.outcome() == null
                        ? null
                        : new ClientCheck(
                                        spec.kind(),
                                        result.outcome(),
                                        run.startedAt(),
                                        run.seconds(),
                                        error(result),
                                        result.fault(),
                                        result.cause(),
                                        null,
                                        Map.of(),
                                        null)
                                .withSignals(result.signals())
                                .withServerCertificate(updateCertificate(presented.get(), result)))
                .compose(result -> result == null
                        ? Future.succeededFuture()
                        : certificateExpiry(target).map(result::withClientCertificateExpiry));
    }

    /** Succeeds at any response to a request that needs no work from the member. A check that has ended by then sends none. */
    private Future<?> testProxy(Runner.Run run) {
        HttpSession.Exchange exchange = new HttpSession(null)
        .new Exchange(run, endpoint, shared.files(), () -> shared.connect().apply(endpoint), endpoint::requestTarget);
        return Alarm.after(Timers.of(shared.vertx()), shared.runs().clock(), PROXY_TEST_DELAY)
                .compose(slow -> exchange.send(HttpMethod.HEAD, "/", null));
    }

    private Future<CheckResult> explain(CheckResult result, Endpoint target) {
        RequestFailure cause = result.cause();
        if (cause == null) {
            return Future.succeededFuture(result);
        }
        return shared.ownCertificates()
                .explain(cause, target.access(), shared.runs().clock().wall())
                .map(explained -> explained.equals(cause) ? result : CheckResult.of(explained));
    }

    /** The previous certificate counts until a run shows that the server has another, or none. */
    private @Nullable ServerCertificate updateCertificate(@Nullable ServerCertificate presented, CheckResult result) {
        if (spec.protocol() == Protocol.HTTP && port == 0) {
            return null;
        }
        TlsFault rejection = result.cause() == null ? null : result.cause().tls();
        boolean replaced = presented != null
                || result.outcome() == Outcome.PASSED
                || (rejection != null && rejection != TlsFault.EXPIRED);
        certificate = replaced ? presented : certificate;
        return certificate;
    }

    /** Probes report the certificate that scrapes use. The future never fails. */
    private Future<@Nullable Instant> certificateExpiry(Endpoint target) {
        Access.Identity identity = target.access().identity();
        boolean onlyForCheck = endpoint.tls()
                ? !Objects.equals(identity, endpoint.access().identity())
                : spec.protocol() != Protocol.HTTP;
        return identity != null && onlyForCheck
                ? CertificateFiles.expiry(shared.files().files(), identity.certificateFile())
                : Future.succeededFuture();
    }

    private void updatePort() {
        for (String name : spec.ports()) {
            long number = PORT_NUMBER.matcher(name).matches()
                    ? Long.parseLong(name)
                    : shared.cluster().parameters().number(name, (long) signal(name));
            if (number > 0 && number <= 0xffff) {
                port = (int) number;
                return;
            }
        }
    }

    private @Nullable String error(CheckResult result) {
        if (result.error() == null) {
            return null;
        }
        // A hint names what to set up: permissions, or the port of a check that has its own.
        boolean network = result.fault() != null && result.fault().isOfAddress();
        boolean denied = result.outcome() == Outcome.DENIED && result.fault() != Fault.RATE_LIMIT;
        boolean hinted = !hasPassed && (network ? write == null && !spec.ports().isEmpty() : denied);
        String error = ErrorBody.shorten(result.error().replaceAll("[\\p{C}\\s]+", " "));
        return hinted && spec.hint() != null ? error + "; " + spec.hint() : error;
    }

    /** Returns the delay until the next run. */
    private Duration store(@Nullable ClientCheck result) {
        Outcome before = latest == null ? null : latest.outcome();
        Outcome outcome = result == null ? null : result.outcome();
        boolean failed = result != null && result.failed();
        latest = result;
        hasPassed |= outcome == Outcome.PASSED;
        onResult.accept(failed || outcome != before);
        if (outcome != Outcome.DENIED) {
            deniedDelay = outcome == Outcome.PASSED ? Runner.RETRY_DELAY : deniedDelay;
            return failed ? Collections.min(List.of(Runner.RETRY_DELAY, interval)) : interval;
        }
        if (deniedDelay.compareTo(DENIED_DELAY) >= 0) {
            return Collections.max(List.of(DENIED_DELAY, interval));
        }
        Duration delay = deniedDelay;
        deniedDelay = delay.multipliedBy(2);
        return delay;
    }
}
