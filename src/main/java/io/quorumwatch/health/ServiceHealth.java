package io.quorumwatch.health;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The component {@code <cluster>/service}: the cluster's {@link Service}, for as long as readings confirm it. */
final class ServiceHealth implements Component {

    private final Pauses pauses;
    private boolean critical;
    private Service service = Service.NOT_SCRAPED;
    private Duration validity = Duration.ZERO;
    private @Nullable Instant heard;
    private ComponentHealth health;

    ServiceHealth(ExpectedCluster cluster, Pauses pauses, Instant now) {
        this.pauses = pauses;
        critical = cluster.critical();
        health = new ComponentHealth(
                cluster.name() + "/service",
                HealthStatus.NOT_READY,
                Standing.NOT_LOOKED_YET,
                now,
                now,
                critical,
                Map.of());
    }

    void configure(ExpectedCluster cluster) {
        critical = cluster.critical();
    }

    /** Returns whether the answer has changed. */
    boolean accept(Service next, Duration validFor, Instant now) {
        boolean changed = next.reason() != service.reason() || isStale(now);
        service = next;
        validity = validFor;
        heard = now;
        return changed;
    }

    /** Keeps the age of the answer across a step of the clock. */
    void shift(Duration step) {
        heard = heard == null ? null : heard.plus(step);
    }

    boolean isReady() {
        return service.ready();
    }

    @Override
    public String name() {
        return health.name();
    }

    @Override
    public Instant nextReview() {
        return heard == null || Ageing.STALE.equals(health.reason()) ? Instant.MAX : heard.plus(validity);
    }

    @Override
    public ComponentHealth health(Instant now) {
        // After the clock went back, silence would otherwise go unnoticed until it has caught up.
        heard = heard == null ? null : Instants.earlier(heard, now);
        boolean stale = isStale(now);
        String reason = stale
                ? Ageing.STALE
                : service.ready()
                        ? null
                        : Objects.requireNonNull(service.reason()).word();
        ComponentHealth next = new ComponentHealth(
                health.name(),
                reason == null ? HealthStatus.READY : HealthStatus.NOT_READY,
                reason,
                Objects.equals(reason, health.reason()) ? health.since() : now,
                Objects.requireNonNullElse(heard, health.judgedAt()),
                critical,
                Map.of("state", (stale ? Service.NOT_SCRAPED : service).state()));
        health = next.equals(health) ? health : next;
        return health;
    }

    /** A pause of the agent extends an answer by a limited time, and one without proof not at all. */
    private boolean isStale(Instant now) {
        if (heard == null) {
            return false;
        }
        Duration extension = service.reason() == Service.Reason.UNCONFIRMED ? Duration.ZERO : Service.MAX_PAUSE;
        return now.isAfter(heard.plus(validity).plus(extension))
                || pauses.agedUntil(now).isAfter(pauses.shifted(heard).plus(validity));
    }
}
