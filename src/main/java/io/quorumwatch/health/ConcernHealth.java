package io.quorumwatch.health;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictEntry;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The health of one concern of one cluster, derived from its verdicts and from how long its watcher has been silent. */
final class ConcernHealth implements Component {

    private final String component;
    private final Concern concern;

    /** The standing before the first result. A watcher that is registered later must not take a serving cluster out of service. */
    private final Standing unheard;

    private final ServiceHealth service;
    private final Pauses pauses;
    private final Supplier<Heartbeats> heartbeats;
    private final Instant startupEnd;
    private ExpectedCluster cluster;
    private List<VerdictEntry> entries = List.of();

    /** The time of the latest update. */
    private @Nullable Instant reported;

    /** The time of the latest update or heartbeat, from which silence counts. */
    private Instant heard = Instant.MIN;

    private Instant appliedHeartbeat = Instant.MIN;

    /** What the verdicts alone give, and until when if none changes. */
    private Standing fromVerdicts = Standing.UNHEARD;

    private Instant verdictsHoldUntil = Instant.MIN;
    private ComponentHealth health;
    private Instant holdsUntil = Instant.MIN;

    ConcernHealth(
            ExpectedCluster cluster,
            String component,
            Concern concern,
            ServiceHealth service,
            Pauses pauses,
            Supplier<Heartbeats> heartbeats,
            Instant now) {
        this.heartbeats = heartbeats;
        this.service = service;
        this.cluster = cluster;
        this.concern = concern;
        this.pauses = pauses;
        startupEnd = now.plus(cluster.maximumAge());
        this.component = component;
        unheard = component.equals(concern.word())
                ? Standing.UNHEARD
                : new Standing(HealthStatus.AFFECTED, Standing.NOT_LOOKED_YET, Map.of());
        String name = cluster.name() + "/" + component;
        health = new ComponentHealth(name, unheard.status(), unheard.reason(), now, now, cluster.critical(), Map.of());
    }

    void configure(ExpectedCluster next) {
        cluster = next;
        health = new ComponentHealth(
                health.name(),
                health.status(),
                health.reason(),
                health.since(),
                health.judgedAt(),
                next.critical(),
                health.details());
        invalidate();
    }

    /** Call after a change of the {@link Pauses} or of the service, and when a silence may have ended. */
    void invalidate() {
        holdsUntil = Instant.MIN;
        verdictsHoldUntil = Instant.MIN;
    }

    /** Returns whether the change is from this component's watcher. */
    @SuppressWarnings("ReferenceEquality") // A heartbeat without verdicts keeps the table's list.
    boolean accept(TableChange change) {
        if (change.update().concern() != concern) {
            return false;
        }
        if (change.after().entries() != change.before().entries() || reported == null) {
            entries = change.after().entries(concern).stream()
                    .filter(entry -> cluster.componentOf(entry.verdict()).equals(component))
                    .toList();
            verdictsHoldUntil = Instant.MIN;
        }
        if (!entries.isEmpty() || reported != null) {
            reported = Instants.later(
                    Objects.requireNonNullElse(reported, Instant.MIN),
                    change.update().at());
            heard = Instants.later(heard, reported);
            holdsUntil = Instant.MIN;
        }
        return true;
    }

    @Override
    public String name() {
        return health.name();
    }

    @Override
    public Instant nextReview() {
        return reported == null ? Instant.MAX : holdsUntil;
    }

    @Override
    public @Nullable Concern watcher() {
        return reported == null ? null : concern;
    }

    @Override
    public ComponentHealth health(Instant now) {
        if (reported == null || (!heard.isAfter(now) && now.isBefore(holdsUntil))) {
            return health;
        }
        applyHeartbeat();
        if (heard.isAfter(now)) {
            // The clock went back. Without this, silence would go unnoticed until it has caught up.
            heard = now;
            reported = Instants.earlier(reported, now);
            invalidate();
        }
        Instant aged = pauses.agedUntil(now);
        if (!now.isBefore(verdictsHoldUntil)) {
            verdictsHoldUntil = pauses.doubtEnd(now);
            fromVerdicts = evaluate(aged);
        }
        Ageing silence = Ageing.since(pauses.shifted(heard), cluster.maximumAge());
        holdsUntil = Instants.earlier(verdictsHoldUntil, silence.nextAfter(aged));
        Standing standing = fromVerdicts.worse(Standing.silent(ofSilence(silence.at(aged)), heard));
        boolean same = standing.status() == health.status() && Objects.equals(standing.reason(), health.reason());
        Map<String, Object> details =
                standing.details().equals(health.details()) ? health.details() : standing.details();
        health = new ComponentHealth(
                health.name(),
                standing.status(),
                standing.reason(),
                same ? health.since() : now,
                reported,
                cluster.critical(),
                details);
        return health;
    }

    /** Makes the latest heartbeat count as an update. Call it before one that does not name the cluster replaces it. */
    void keepHeartbeat() {
        applyHeartbeat();
        reported = heard;
        holdsUntil = Instant.MIN;
    }

    /** Each counts once, so that one from before the clock was set back cannot hide a silence. */
    private void applyHeartbeat() {
        Instant heartbeat = heartbeats.get().confirmedAt(cluster.name(), concern);
        if (!heartbeat.equals(appliedHeartbeat)) {
            appliedHeartbeat = heartbeat;
            heard = Instants.later(heard, heartbeat);
        }
    }

    private Standing evaluate(Instant aged) {
        Standing worst = AvailabilityRules.firing(entries, cluster.policy(), service.isReady())
                .worse(blindness(aged))
                .worse(AvailabilityRules.unproven(entries, cluster.policy(), startupEnd));
        return worst.status() == HealthStatus.READY ? Standing.fine(figures()) : worst;
    }

    /** A condition that cannot be evaluated gives {@code affected}. A member that has not joined counts only while no other is evaluated. */
    private Standing blindness(Instant now) {
        Set<String> evaluated = new HashSet<>();
        boolean everScraped = false;
        for (VerdictEntry entry : entries) {
            everScraped |= entry.everKnown() || !entry.blind();
            if (!entry.blind() && !entry.booting()) {
                evaluated.add(entry.condition());
            }
        }
        Standing worst = Standing.FINE;
        for (VerdictEntry entry : entries) {
            if (entry.blind() || (entry.booting() && !evaluated.contains(entry.condition()))) {
                Ageing ageing =
                        Ageing.since(pauses.shifted(Objects.requireNonNull(entry.unseenSince())), cluster.maximumAge());
                verdictsHoldUntil = Instants.earlier(verdictsHoldUntil, ageing.nextAfter(now));
                boolean backfilling = entry.verdict().reason().equals(UnknownReason.BACKFILLING.word());
                if (backfilling || ageing.at(now) != HealthStatus.READY) {
                    worst = worst.worse(Standing.blindTo(entry));
                }
            }
        }
        return everScraped || worst.status() != HealthStatus.READY ? worst : unheard;
    }

    /** A silent watcher may be hiding an outage that only it can add. */
    private HealthStatus ofSilence(HealthStatus aged) {
        return aged.healthy()
                        || entries.stream().map(VerdictEntry::condition).anyMatch(cluster.policy()::affectsAvailability)
                ? aged
                : HealthStatus.AFFECTED;
    }

    private Map<String, Object> figures() {
        Map<String, Object> figures = new HashMap<>();
        for (VerdictEntry entry : entries) {
            if (entry.subject() == null && entry.verdict().state() != VerdictState.UNKNOWN) {
                figures.putAll(entry.verdict().evidence());
            }
        }
        return figures;
    }
}
