package io.quorumwatch.incident;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.HealthPolicy;
import io.quorumwatch.state.Service;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates {@code cluster-not-ready}, the condition behind the outage alert. It fires in every outage, and follows the cluster's health
 * alone: other conditions can make it fire earlier or end later, but cannot hold it back.
 */
final class OutageRule {

    private static final Condition CONDITION = Condition.CLUSTER_NOT_READY;

    /** Every cluster is briefly not ready when its evaluation starts. That is not worth persisting, and must not page. */
    static final Duration WARM_UP = Duration.ofSeconds(15);

    /** The pending period of a proven outage. The election allowance has already passed when it begins. */
    static final Duration PROVEN_PENDING = Duration.ofSeconds(10);

    /** The default pending period of the condition, which is left for a cluster that the agent cannot see. */
    private static final Duration UNSEEN_PENDING =
            Objects.requireNonNull(CONDITION.page()).fixed();

    private static final Set<String> FAILING_SERVICE = Stream.of(Service.Reason.values())
            .filter(reason -> new Service(reason, null).fails())
            .map(Service.Reason::word)
            .collect(Collectors.toUnmodifiableSet());

    private boolean restored;
    private @Nullable Instant startedAt;
    private @Nullable Instant since;
    private @Nullable Instant provenSince;
    private @Nullable Instant readySince;
    private @Nullable Severity firing;

    /** Continues a pending period or a firing condition. The time without an agent does not count as pending. */
    void restore(Verdict verdict, Instant seenUntil, Instant now) {
        restored = true;
        firing = verdict.firing() ? verdict.severity() : null;
        since = verdict.firing() ? verdict.since() : now.minus(Duration.between(verdict.since(), seenUntil));
    }

    /** Excludes a pause of the agent, or a jump of its clock, from the pending period. */
    void skip(Duration gap) {
        startedAt = startedAt == null ? null : startedAt.plus(gap);
        provenSince = provenSince == null ? null : provenSince.plus(gap);
        since = since == null || firing != null ? since : since.plus(gap);
    }

    /** Restarts the pending period and the warm-up, unless the outage is proven, has fired or began under an earlier agent. */
    void postpone() {
        if (!restored && firing == null && provenSince == null) {
            startedAt = null;
            since = null;
        }
    }

    /** Returns the firing verdict, or null. {@code others} are the cluster's other firing verdicts. */
    @Nullable
    Verdict evaluate(WatchPlan plan, Readiness readiness, List<Verdict> others, Instant now) {
        startedAt = Instants.earlier(Objects.requireNonNullElse(startedAt, now), now);
        Timing timing = plan.timing(CONDITION);
        List<String> reasons = readiness.reasons().values().stream()
                .filter(reason -> !isOnlyAPage(plan, reason))
                .toList();
        if (timing == null || reasons.isEmpty()) {
            return recover(plan, others, now);
        }
        readySince = null;
        Instant from = Instants.earlier(Objects.requireNonNullElse(since, now), now);
        since = from;
        boolean proven = reasons.stream().anyMatch(reason -> proves(plan, reason, others));
        if (proven) {
            provenSince = Instants.earlier(Objects.requireNonNullElse(provenSince, now), now);
        }
        if (proven || !now.isBefore(startedAt.plus(warmUp(plan)))) {
            // Paging together with the first page about it keeps an outage to one notification.
            boolean paged = others.stream().anyMatch(each -> pagesForIt(plan, each, from, proven));
            if (hasElapsed(timing.pageAfter(), from, now)
                    || (proven && hasElapsed(provenPending(timing), provenSince, now))
                    || (paged && timing.pageAfter() != null)) {
                firing = timing.loudest();
            } else if (firing == null && hasElapsed(timing.warningAfter(), from, now)) {
                firing = Severity.WARNING;
            }
        }
        return firing == null ? null : verdict(plan, from, now);
    }

    /**
     * Returns the readiness that is about to be reported. A lost quorum can page a moment before the election allowance ends, and a page
     * under the ordinary alert followed by the outage's own would wake the person twice.
     */
    static Readiness anticipate(Readiness reported, Service service, List<Verdict> firing) {
        boolean imminent = reported.ready()
                && (service.fails() || service.reason() == Service.Reason.UNCONFIRMED)
                && firing.stream()
                        .anyMatch(each -> Condition.QUORUM_LOST.isOf(each)
                                && each.firing()
                                && each.severity().pages()
                                && !each.recovering());
        return imminent ? Readiness.notReady("service", Service.Reason.NO_LEADER.word()) : reported;
    }

    /** Outlasts the pages of the outage for a moment, so that they do not wake anyone again just before they end. */
    private @Nullable Verdict recover(WatchPlan plan, List<Verdict> others, Instant now) {
        Instant from = since;
        provenSince = null;
        readySince = Instants.earlier(Objects.requireNonNullElse(readySince, now), now);
        if (from != null
                && firing != null
                && !hasElapsed(Timing.SOON, readySince, now)
                && others.stream().anyMatch(each -> !each.recovering() && pagesSince(each, from))) {
            return verdict(plan, from, now);
        }
        since = null;
        firing = null;
        restored = false;
        return null;
    }

    /** Whether it fires although the cluster is ready, so that time alone can end it. */
    boolean isRecovering() {
        return firing != null && readySince != null;
    }

    /** With {@code not-ready-on-page}, a cluster that serves is not ready. That must not use up the alert of a real outage. */
    private static boolean isOnlyAPage(WatchPlan plan, String reason) {
        return plan.condition(reason) != null && plan.availability(reason) == Availability.AFFECTED;
    }

    private static boolean proves(WatchPlan plan, String reason, List<Verdict> others) {
        return FAILING_SERVICE.contains(reason)
                || (plan.availability(reason) == Availability.NOT_READY
                        && !HealthPolicy.explainsService(reason)
                        && others.stream().anyMatch(each -> each.condition().equals(reason)));
    }

    private static boolean pagesForIt(WatchPlan plan, Verdict verdict, Instant from, boolean proven) {
        return pagesSince(verdict, from)
                && !verdict.recovering()
                && (proven || plan.availability(verdict.condition()) != Availability.AFFECTED);
    }

    /** Whether the verdict pages for something that began with the outage. Its symptoms can precede the 503. */
    private static boolean pagesSince(Verdict verdict, Instant from) {
        return verdict.severity().pages() && !verdict.since().isBefore(from.minus(Timing.SOON));
    }

    /** A pending period that was raised above the default also applies to proven outages. */
    private static @Nullable Duration provenPending(Timing timing) {
        Duration configured = timing.pageAfter();
        return configured == null || configured.compareTo(UNSEEN_PENDING) > 0 ? configured : PROVEN_PENDING;
    }

    /** A slowly scraped cluster needs several scrapes before it can be seen serving. */
    static Duration warmUp(WatchPlan plan) {
        return Collections.max(List.of(WARM_UP, plan.tellsAfter()));
    }

    private static boolean hasElapsed(@Nullable Duration period, @Nullable Instant from, Instant now) {
        return period != null && from != null && !now.isBefore(from.plus(period));
    }

    /** Returns what must survive a restart, or null. */
    @Nullable
    Verdict snapshot(WatchPlan plan, Instant now) {
        return since == null || (firing == null && now.isBefore(since.plus(WARM_UP)))
                ? null
                : verdict(plan, since, now);
    }

    private Verdict verdict(WatchPlan plan, Instant from, Instant now) {
        VerdictState state = firing == null ? VerdictState.PENDING : VerdictState.FIRING;
        return new Verdict(
                plan.watched(),
                CONDITION.concern(),
                CONDITION.key(),
                null,
                state,
                state,
                firing == null ? Severity.PAGE : firing,
                now,
                from,
                CONDITION.key(),
                isRecovering() ? Map.of(Figures.RECOVERING, true) : Map.of());
    }
}
