package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.HeartbeatConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.notify.alertmanager.AlertmanagerIntegration;
import io.quorumwatch.notify.alertmanager.ReceiverClock;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.OnContext;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
     * @param clockOffset by how much an Alertmanager's clock is ahead of the agent's; zero for other receivers, and if it does not matter
     */
    public record Result(
            Kind kind, String receiver, @Nullable String error, boolean confirms, Duration clockOffset) {}

    private final ClusterContext context;
    private final Alert alert;
    private final String agentId;
    private final AgentClock clock;

    public TestNotification(String agentId, Severity severity, Map<String, String> labels, AgentClock clock) {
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

    /** Tries every receiver and the heartbeat once, in parallel and regardless of its minimum severity. */
    public Future<List<Result>> send(Vertx vertx, NotifySettings settings) {
        return OnContext.run(vertx.getOrCreateContext(), () -> {
            ReceiverClient client = new ReceiverClient(vertx, clock);
            List<Future<Result>> results = new ArrayList<>();
            ReceiverNames.of(settings)
                    .forEach((receiver, name) -> results.add(
                            result(receiver, name, sendTo(client, receiver, alert.withShared(settings.labels())))));
            HeartbeatConfig heartbeat = settings.heartbeat();
            if (heartbeat != null) {
                results.add(result(
                        Heartbeat.receiver(heartbeat),
                        Heartbeat.NAME,
                        Heartbeat.call(client, heartbeat, agentId, clock.wall()).map(Duration.ZERO)));
            }
            return Future.all(results).andThen(sent -> client.close()).map(all -> all.<Result>list());
        });
    }

    private static Future<Result> result(Receiver receiver, String name, Future<Duration> attempt) {
        return attempt.transform(sent -> Future.succeededFuture(new Result(
                receiver.kind(),
                name,
                sent.failed() ? String.valueOf(sent.cause().getMessage()) : null,
                receiver.integration().confirmsDelivery(),
                sent.failed() ? Duration.ZERO : sent.result())));
    }

    /** Sends the notification, and returns the offset of the receiver's clock. */
    private Future<Duration> sendTo(ReceiverClient client, Receiver receiver, Alert firing) {
        Integration integration = receiver.integration();
        return client.resolve(receiver).compose(destination -> {
            if (receiver.kind() == Kind.ALERTMANAGER) {
                // The alert is left to expire, because one that resolves within group_wait is never routed.
                return postInTime(client, destination, firing);
            }
            Alert resolved = firing.resolve(firing.content().resolvedAs(Resolution.RECOVERED, clock.wall()));
            return post(client, destination, firing)
                    .compose(opened -> integration.isReadByPeople()
                            ? Future.succeededFuture(opened)
                            : post(client, destination, resolved))
                    .map(Duration.ZERO);
        });
    }

    /** Posts the alert, and once more with corrected times if the response shows that the clocks differ. */
    private Future<Duration> postInTime(ReceiverClient client, Transport.Destination destination, Alert firing) {
        long began = clock.nanos();
        return postAlert(client, destination, firing, Duration.ZERO).compose(response -> {
            ReceiverClock theirs = new ReceiverClock(clock);
            return theirs.observe(response.date(), Duration.ofNanos(clock.nanos() - began))
                    ? postAlert(client, destination, firing, theirs.offset()).map(theirs.offset())
                    : Future.succeededFuture(Duration.ZERO);
        });
    }

    private Future<Transport.Response> postAlert(
            ReceiverClient client, Transport.Destination destination, Alert firing, Duration clockOffset) {
        String message = new AlertmanagerIntegration().render(firing, context, clock.wall(), clockOffset);
        return client.post(destination, AlertmanagerIntegration.join(List.of(message)));
    }

    private Future<Transport.Response> post(ReceiverClient client, Transport.Destination destination, Alert state) {
        Integration integration = destination.receiver().integration();
        return client.post(destination, integration.render(state, Integration.Occasion.FIRST, context, clock.wall()));
    }
}
