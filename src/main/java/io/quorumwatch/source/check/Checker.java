package io.quorumwatch.source.check;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.bus.ClientCheck.Outcome;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.client.AccessFiles;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.ErrorBody;
import io.quorumwatch.client.Requests;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ClusterOptions.WriteCheck;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Repeats one check of one member, also while its scrapes fail. Used from one event loop only. */
public final class Checker {

    /** A client's usual timeout. */
    public static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A deadline that fires this late shows that the agent itself was paused. */
    private static final Duration LATE = Duration.ofMillis(250);

    /** A paused or overloaded agent extends a deadline this often by a second. To ignore the timeout would hide a hung server. */
    private static final int MAX_EXTENSIONS = 5;

    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    /** Servers log each denied request. After a pass, the delay doubles from {@link #RETRY_DELAY} up to this. */
    private static final Duration DENIED_DELAY = Duration.ofSeconds(30);

    /** What the checks of one cluster share. While the agent is {@code overloaded}, a check gets more time. */
    public record Shared(
            Vertx vertx,
            Timers timers,
            AgentClock clock,
            ClusterConfig cluster,
            Requests requests,
            AccessFiles files,
            String userAgent,
            Consumer<HttpConnection> onConnect,
            BooleanSupplier overloaded) {}

    private final Shared shared;
    private final CheckSpec spec;
    private final String member;
    private final Endpoint endpoint;
    private Consumer<Boolean> onResult;
    private final Check check;
    private final @Nullable WriteCheck write;
    private final @Nullable Duration interval;

    /** The deadline of the running check, or else the start of the next. */
    private final Alarm timer;

    private Signals signals = Signals.NONE;
    private @Nullable List<Object> situation;
    private @Nullable Promise<CheckResult> running;
    private @Nullable ClientCheck latest;
    private long deadlineNanos;
    private int extensions;
    private Duration deniedDelay = DENIED_DELAY;
    private boolean stopped;

    /** {@code onResult} is called after each run with whether the result is a failure or differs from the previous one. */
    public Checker(Shared shared, CheckSpec spec, String member, Endpoint endpoint, Consumer<Boolean> onResult) {
        this.shared = shared;
        this.spec = spec;
        this.member = member;
        this.endpoint = endpoint;
        this.onResult = onResult;
        check = spec.protocol().factory.apply(spec);
        write = spec.kind() == Kind.WRITE ? shared.cluster().options().writeCheck() : null;
        interval = interval(spec, shared.cluster());
        timer = new Alarm(shared.timers(), shared.clock(), this::onTimer);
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

    public @Nullable ClientCheck latest() {
        return latest;
    }

    /** Starts the check after the first scrape, and brings it forward when scrapes start or stop failing or its guard changes. */
    public void onReading(MemberReading reading) {
        signals = reading.seen() ? reading.signals() : signals;
        List<Object> now = List.of(reading.seen(), applies());
        if (running == null && !stopped && interval != null && (!now.equals(situation) || reading.restarted())) {
            situation = now;
            timer.setIn(Duration.ZERO);
        }
    }

    /** Runs the check once instead of repeatedly. May be called from any thread. The result is null if the check does not apply. */
    public Future<@Nullable ClientCheck> once(MemberReading reading) {
        Promise<@Nullable ClientCheck> result = Promise.promise();
        onResult = news -> {
            stop();
            result.complete(latest);
        };
        shared.vertx().runOnContext(ignored -> onReading(reading));
        return result.future();
    }

    public void stop() {
        stopped = true;
        timer.cancel();
        if (running != null) {
            running.tryComplete(CheckResult.SKIPPED);
        }
    }

    private double signal(String name) {
        Signal builtIn = Signal.named(name);
        return builtIn == null ? signals.get(name) : signals.get(builtIn);
    }

    private boolean applies() {
        return spec.when() == null || signal(spec.when()) > 0;
    }

    private void onTimer() {
        if (running != null) {
            boolean stalled =
                    shared.overloaded().getAsBoolean() || shared.clock().nanos() - deadlineNanos > LATE.toNanos();
            if (stalled && extensions++ < MAX_EXTENSIONS) {
                setDeadline(Duration.ofSeconds(1));
            } else {
                running.tryComplete(CheckResult.TIMED_OUT);
            }
            return;
        }
        Promise<CheckResult> result = Promise.promise();
        running = result;
        extensions = 0;
        setDeadline(TIMEOUT);
        Instant at = shared.clock().wall();
        long start = shared.clock().nanos();
        var unusedEnd = result.future()
                .onSuccess(ended -> finish(ended, at, (shared.clock().nanos() - start) / 1e9));
        int port = spec.ports().stream()
                .mapToLong(name -> name.matches("\\d{1,5}")
                        ? Long.parseLong(name)
                        : shared.cluster().parameters().number(name, (long) signal(name)))
                .filter(number -> number > 0 && number <= 0xffff)
                .mapToInt(Math::toIntExact)
                .findFirst()
                .orElse(endpoint.port());
        Endpoint target = endpoint.with(port, write == null ? endpoint.access() : write.over(endpoint.access()));
        CheckRun run = new CheckRun(
                shared,
                spec.kind(),
                member,
                target,
                write != null && write.access().hasCredentials(),
                result.future());
        boolean skip = !applies()
                || (spec.needsCredentials() && write == null && !target.access().hasCredentials());
        var unused = Future.succeededFuture()
                .compose(started -> skip ? Future.succeededFuture(CheckResult.SKIPPED) : check.run(run))
                .otherwise(CheckResult::of)
                .onSuccess(result::tryComplete);
    }

    private void setDeadline(Duration delay) {
        deadlineNanos = shared.clock().nanos() + delay.toNanos();
        timer.setIn(delay);
    }

    private void finish(CheckResult result, Instant at, double seconds) {
        running = null;
        if (stopped || interval == null) {
            return;
        }
        Outcome before = latest == null ? null : latest.outcome();
        Outcome outcome = result.outcome();
        String error =
                result.error() == null ? null : ErrorBody.shorten(result.error().replaceAll("[\\p{C}\\s]+", " "));
        // A hint is about permissions, except that of a check which only tests another port.
        boolean network = result.fault() == Fault.UNREACHABLE || result.fault() == Fault.TLS;
        boolean hinted = outcome == Outcome.DENIED
                && (!network || (write == null && !spec.ports().isEmpty()));
        String hint = hinted && spec.hint() != null ? "; " + spec.hint() : "";
        latest = outcome == null
                ? null
                : new ClientCheck(
                        spec.kind(), outcome, at, seconds, error == null ? null : error + hint, result.fault());
        boolean failed = outcome == Outcome.FAILED || outcome == Outcome.TIMED_OUT;
        if (outcome == Outcome.DENIED) {
            Duration longest = Collections.max(List.of(DENIED_DELAY, interval));
            timer.setIn(deniedDelay.compareTo(DENIED_DELAY) < 0 ? deniedDelay : longest);
            deniedDelay = Collections.min(List.of(deniedDelay.multipliedBy(2), DENIED_DELAY));
        } else {
            timer.setIn(failed ? Collections.min(List.of(RETRY_DELAY, interval)) : interval);
            deniedDelay = outcome == Outcome.PASSED ? RETRY_DELAY : deniedDelay;
        }
        onResult.accept(failed || outcome != before);
    }
}
