package io.quorumwatch.guard;

import io.quorumwatch.client.KubernetesObjects;
import io.quorumwatch.client.PodObject;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.guard.Decision.Kind;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.restart.Contribution;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.restart.RestartFacts;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Guards the pods of one cluster: gathers the facts for {@link GuardRules}, and reserves what they approve. Used on one context. */
final class PodGuard {

    /** Requests for advice that fail further apart do not show that it was unavailable in between. */
    private static final Duration SAME_FAILURE = Duration.ofMinutes(2);

    private final String cluster;
    private final KubernetesConfig config;
    private final KubernetesObjects api;
    private final PodView view;
    private final Advisor advisor;
    private final AgentClock clock;
    private final RecentApprovals approved = new RecentApprovals();
    private final Stalls stalls = new Stalls();

    private Instant firstFailure = Instant.MIN;
    private Instant lastFailure = Instant.MIN;

    /** The consumer gets a description of each deletion that passed the guard by. */
    PodGuard(
            String cluster,
            KubernetesConfig config,
            KubernetesObjects api,
            Advisor advisor,
            Consumer<String> bypasses,
            AgentClock clock) {
        this.cluster = cluster;
        this.config = config;
        this.advisor = advisor;
        this.clock = clock;
        this.api = api;
        view = new PodView(config.port(), deleted -> checkReviewed(deleted, bypasses));
    }

    /** A watch must keep it up to date. */
    PodView view() {
        return view;
    }

    KubernetesConfig config() {
        return config;
    }

    /** Fails if the facts are unavailable, or the approval cannot be reserved. */
    Future<Decision> review(Removal removal, Duration reserveFor) {
        boolean selected = view.pod(removal.name()).isPresent() || view.error().isPresent();
        // The kubelet's final deletion is of no interest.
        if (!removal.namespace().equals(config.namespace())
                || removal.name().isEmpty()
                || !selected
                || Workload.isBeingDeleted(removal.oldPod())) {
            return Future.succeededFuture(Decision.NOT_GUARDED);
        }
        PodObject watched = view.pod(removal.name()).orElse(null);
        PodObject pod = removal.isEviction() ? watched : new PodObject(removal.oldPod(), config.port());
        if (pod == null) {
            return Future.failedFuture(view.error().orElseThrow());
        }
        // Another caller may have removed the pod while this request waited.
        boolean same = watched == null || watched.uid().equals(pod.uid());
        if (watched != null && same && watched.isTerminating()) {
            return Future.succeededFuture(Decision.atOnce("not-running"));
        }
        Optional<String> exemption = Workload.exemption(removal.user(), pod, view.pods());
        if (exemption.isPresent()) {
            return Future.succeededFuture(approve(removal, pod, Decision.atOnce(exemption.get()), clock.wall()));
        }
        Future<Optional<String>> budget = Budgets.refusing(api, removal, pod, clock.wall());
        Future<VolumeClaims> claims = VolumeClaims.read(api, config.namespace(), pod, view.pods());
        return Workload.read(api, config.namespace(), pod, view.pods()).compose(workload -> {
            if (workload.isTeardown(removal)) {
                return Future.succeededFuture(approve(removal, pod, Decision.atOnce("workload-ending"), clock.wall()));
            }
            return same
                    ? Future.all(budget, claims)
                            .compose(both -> facts(pod, workload))
                            .compose(facts ->
                                    decide(removal, pod, workload, budget.result(), claims.result(), facts, reserveFor))
                    : Future.failedFuture("the pod has just been replaced");
        });
    }

    /** Takes a request whose caller got a refusal, and may not try again. */
    void refused(Removal removal) {
        if (!removal.dryRun() && removal.namespace().equals(config.namespace())) {
            view.pod(removal.name()).ifPresent(pod -> stalls.add(removal, pod, clock.wall()));
        }
    }

    /** See {@link Stalls#steps}. */
    SortedMap<String, String> stalled() {
        return stalls.steps();
    }

    /** Ends reservations that are of no use, and checks refused removals again. Call it every second. */
    Future<?> tick() {
        if (view.error().isPresent()) {
            return Future.succeededFuture();
        }
        List<Future<?>> work = new ArrayList<>();
        work.add(new Cleanup(api, config, advisor.reservations()).run(cluster, view, clock.wall()));
        stalls.due(view, clock.wall()).forEach(refused -> work.add(recheck(refused)));
        return Future.join(work).otherwiseEmpty();
    }

    private Future<Decision> recheck(Stalls.Refused refused) {
        PodObject pod = view.pod(refused.pod.name()).orElseThrow();
        return Workload.read(api, config.namespace(), pod, view.pods()).compose(workload -> {
            if (!workload.stillWants(refused.removal, pod)) {
                stalls.forget(refused);
                return Future.succeededFuture();
            }
            return review(refused.removal.asDryRun(pod), Duration.ZERO)
                    .onSuccess(decision -> refused.checked(decision, clock.wall()));
        });
    }

    private Decision approve(Removal removal, PodObject pod, Decision decision, Instant turnBegan) {
        if (!removal.dryRun()) {
            approved.add(pod, turnBegan);
        }
        return decision;
    }

    private Future<RestartFacts> facts(PodObject pod, Workload workload) {
        return advisor.facts(cluster, pod.name()).transform(result -> {
            Instant now = clock.wall();
            if (result.succeeded()) {
                lastFailure = Instant.MIN;
                return Future.succeededFuture(result.result());
            }
            firstFailure = now.isAfter(lastFailure.plus(SAME_FAILURE)) ? now : firstFailure;
            lastFailure = now;
            return Future.succeededFuture(Situation.withoutAdvice(
                    String.valueOf(result.cause().getMessage()),
                    Duration.between(firstFailure, now).toSeconds(),
                    view.pods().stream().map(PodObject::name).toList(),
                    workload.replicas()));
        });
    }

    /** The pods are read after the scrapes, so that a deletion that began meanwhile counts. */
    private Future<Decision> decide(
            Removal removal,
            PodObject pod,
            Workload workload,
            Optional<String> budget,
            VolumeClaims claims,
            RestartFacts facts,
            Duration reserveFor) {
        if (view.error().isPresent()) {
            return Future.failedFuture(view.error().get());
        }
        Instant now = clock.wall();
        Map<String, PodState> pods = new HashMap<>();
        view.pods().forEach(each -> pods.put(each.name(), approved.state(each, now)));
        pods.put(pod.name(), PodState.of(pod, false, now));
        Reservation held = advisor.reservations().active(cluster, now).orElse(null);
        Situation situation = new Situation(facts, pods, held, now);
        Situation.Member member = situation.member(pod.name()).orElse(null);
        if (member == null) {
            return Future.failedFuture("the pod is already gone");
        }
        GuardRules rules = new GuardRules(situation);
        Decision ruled = rules.decide(member, workload, workload.isRollout(removal, pod));
        List<Reservation> recent = advisor.reservations().recent(cluster);
        if (!ruled.allowed()) {
            Refusals refusals = new Refusals(cluster, config.namespace(), view, recent, workload, situation);
            return Future.succeededFuture(refusals.explain(ruled, member, rules.mayGoInstead(member)));
        }
        Decision decision = claims.review(ruled, member, situation);
        if (!decision.allowed()) {
            return Future.succeededFuture(decision);
        }
        if (budget.isPresent()) {
            return Future.succeededFuture(Refusals.heldBy(budget.get()));
        }
        // An operator who has reserved the restart of this member is now carrying it out.
        boolean byOperator = held != null && !held.holder().equals(GuardRules.HOLDER);
        if (decision.kind() == Kind.AT_ONCE || byOperator) {
            return Future.succeededFuture(approve(removal, pod, decision, now));
        }
        Reservation.PodApproval request = new Reservation.PodApproval(
                pod.uid(),
                removal.isEviction(),
                workload.intent() != Workload.Intent.REPLACE,
                workload.node() == Workload.NodeState.CORDONED);
        Turns turns = new Turns(recent, view, now);
        Optional<Instant> nextTurn = turns.waitsUntil(request);
        if (nextTurn.isPresent()) {
            return Future.succeededFuture(
                    Refusals.unusedApproval(nextTurn.get(), request.eviction(), config.namespace()));
        }
        if (removal.dryRun()) {
            return Future.succeededFuture(decision);
        }
        Instant until = now.plus(reserveFor).truncatedTo(ChronoUnit.SECONDS);
        // A retry claims the same reservation again, because the fleet may not have confirmed it yet.
        Reservation claim = turns.open(request)
                .orElseGet(() -> new Reservation(
                        cluster, pod.name(), GuardRules.HOLDER, now, until, processStart(facts, pod), request));
        return reserve(claim, held, decision.kind() == Kind.PLANNED)
                .map(granted -> granted.equals(claim)
                        ? approve(removal, pod, decision, claim.from())
                        : GuardRules.reservedBy(granted));
    }

    private static @Nullable Double processStart(RestartFacts facts, PodObject pod) {
        return facts.members().stream()
                .filter(each -> each.member().equals(pod.name()))
                .findFirst()
                .map(Contribution::processStart)
                .orElse(null);
    }

    /** A reservation that has yielded ends, and so does the silence of a planned restart that has gone wrong. */
    private Future<Reservation> reserve(Reservation claim, @Nullable Reservation held, boolean silence) {
        Future<?> superseded =
                held == null || (held.member().equals(claim.member()) && (silence || Turns.isUnused(held, view)))
                        ? Future.succeededFuture()
                        : advisor.reservations().release(cluster, held.member(), GuardRules.HOLDER);
        return superseded.compose(released -> advisor.reservations().reserve(claim, silence));
    }

    /** Any agent of a fleet may have approved it, but the approval of a StatefulSet's serving member always leaves a reservation. */
    private void checkReviewed(PodObject pod, Consumer<String> bypasses) {
        boolean explained = approved.contains(pod, clock.wall())
                || pod.statefulSet() == null
                || Workload.exemption("", pod, view.pods()).isPresent()
                || PodState.of(pod, false, clock.wall()).phase() != PodState.Phase.RUNNING
                || !advisor.serves(cluster, pod.name())
                || advisor.reservations()
                        .active(cluster, clock.wall())
                        .filter(held -> held.member().equals(pod.name()))
                        .isPresent();
        if (!explained) {
            var unused = Workload.read(api, config.namespace(), pod, view.pods())
                    .onSuccess(workload -> {
                        if (!workload.intent().coversCluster() && workload.node() != Workload.NodeState.LOST) {
                            bypasses.accept(
                                    pod.name() + " of " + cluster + " was deleted without the guard's approval");
                        }
                    });
        }
    }
}
