package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.config.alerting.HeartbeatConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.notify.Integration.TestReply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A synthetic incident for testing receivers. It has its own cluster name, so it cannot resolve or inhibit a real alert. */
public final class TestNotification {

    private static final String CLUSTER = "quorumwatch-test";
    private static final String CONDITION = "test-notification";

    /**
     * The result for one receiver.
     *
     * @param receiver its name in metrics and logs
     * @param error null if it accepted the notification
     * @param confirms whether acceptance means that the message has arrived
     */
    public record Result(
            Kind kind, String receiver, @Nullable String error, boolean confirms, TestReply reply) {}

    /** The setting that keeps a cluster's test from a receiver. */
    public enum Exclusion {
        MATCH("match"),
        MIN_SEVERITY("min-severity");

        private final String key;

        Exclusion(String key) {
            this.key = key;
        }

        /** Returns its key in the configuration. */
        public String key() {
            return key;
        }
    }

    /** A receiver that would not get the cluster's alert. */
    public record Skipped(Kind kind, String receiver, Exclusion by) {}

    private final @Nullable ClusterConfig routedAs;
    private final ClusterContext context;
    private final Alert alert;
    private final String agentId;
    private final AgentClock clock;

    /** With a cluster, it has that cluster's labels, and reaches only the receivers of its on-call alerts. A page then obeys {@code min-severity} too. */
    public TestNotification(String agentId, Severity severity, @Nullable ClusterConfig cluster, AgentClock clock) {
        routedAs = cluster;
        Map<String, String> labels =
                cluster == null ? Map.of() : cluster.options().labels();
        this.clock = clock;
        this.agentId = agentId;
        context = ClusterContext.of(CLUSTER, CLUSTER, null, null, null).withLabels(labels);
        Instant now = clock.wall();
        RankedCause cause = new RankedCause(
                        CONDITION,
                        Likelihood.VERY_LIKELY,
                        List.of(),
                        List.of("'quorumwatch notify test' was run on " + agentId),
                        List.of(),
                        List.of(),
                        "No action is needed.")
                .asProven();
        Incident incident = new Incident(
                CLUSTER,
                CLUSTER + "-" + now.getEpochSecond(),
                IncidentState.OPENED,
                now,
                now,
                null,
                severity,
                List.of(new IncidentCondition(CONDITION, null, severity, now, true, null)),
                List.of(cause));
        alert = Alert.assumed(context, Channel.ON_CALL, incident, now).withEpisodeLabel(true);
    }

    /** Returns the receivers that {@link #send} leaves out. */
    public List<Skipped> skipped(NotifySettings settings) {
        return ReceiverNames.of(settings).entrySet().stream()
                .flatMap(each -> exclusion(each.getKey(), settings).stream()
                        .map(by -> new Skipped(each.getKey().kind(), each.getValue(), by)))
                .toList();
    }

    /** Whether there are receivers, and all are skipped. The heartbeat is not one of them. */
    public boolean skipsAll(NotifySettings settings) {
        Set<Receiver> receivers = ReceiverNames.of(settings).keySet();
        return !receivers.isEmpty() && receivers.stream().noneMatch(each -> reaches(each, settings));
    }

    private boolean reaches(Receiver receiver, NotifySettings settings) {
        return exclusion(receiver, settings).isEmpty();
    }

    /** A test below a page ignores {@code min-severity}, so that it still reaches PagerDuty. */
    private Optional<Exclusion> exclusion(Receiver receiver, NotifySettings settings) {
        ClusterConfig cluster = routedAs;
        if (cluster == null) {
            return Optional.empty();
        }
        if (!receiver.routes(
                cluster.name(), settings.labels().with(cluster.options().labels()), Audience.ON_CALL)) {
            return Optional.of(Exclusion.MATCH);
        }
        boolean tooLow = alert.severity().pages() && alert.severity().compareTo(receiver.minSeverity()) < 0;
        return tooLow ? Optional.of(Exclusion.MIN_SEVERITY) : Optional.empty();
    }

    /** Tries the heartbeat and every receiver that is not {@link #skipped}, once and in parallel. */
    public Future<List<Result>> send(Vertx vertx, NotifySettings settings) {
        return OnContext.run(vertx.getOrCreateContext(), () -> {
            ReceiverClient client = new ReceiverClient(vertx, clock);
            List<Future<Result>> results = new ArrayList<>();
            ReceiverNames.of(settings).forEach((receiver, name) -> {
                if (reaches(receiver, settings)) {
                    results.add(result(
                            receiver,
                            name,
                            receiver.integration().confirmsDelivery(),
                            sendTo(client, receiver, alert.withShared(settings.labels()))));
                }
            });
            HeartbeatConfig heartbeat = settings.heartbeat();
            if (heartbeat != null) {
                results.add(result(
                        ReceiverFactory.heartbeat(heartbeat),
                        Heartbeat.NAME,
                        // Some services also respond with 200 to a check that they do not have.
                        false,
                        Heartbeat.call(client, heartbeat, agentId, clock.wall()).map(TestReply.NOTHING)));
            }
            return Future.all(results).andThen(sent -> client.close()).map(all -> all.<Result>list());
        });
    }

    private static Future<Result> result(Receiver receiver, String name, boolean confirms, Future<TestReply> attempt) {
        return attempt.transform(sent -> Future.succeededFuture(new Result(
                receiver.kind(),
                name,
                sent.failed() ? String.valueOf(sent.cause().getMessage()) : null,
                confirms,
                sent.failed() ? TestReply.NOTHING : sent.result())));
    }

    private Future<TestReply> sendTo(ReceiverClient client, Receiver receiver, Alert firing) {
        return client.resolve(receiver)
                .compose(destination -> receiver.integration().sendTest(client, destination, firing, context, clock));
    }
}
