package io.quorumwatch.kubernetes;

import io.quorumwatch.client.KubernetesApi;
import io.quorumwatch.client.PodObject;
import io.quorumwatch.config.KubernetesConfig;
import io.quorumwatch.health.restart.Contribution;
import io.quorumwatch.health.restart.Reservation;
import io.quorumwatch.health.restart.RestartFacts;
import io.quorumwatch.kubernetes.Decision.Kind;
import io.quorumwatch.source.discovery.PodSource;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.Timers;
import io.quorumwatch.web.RestartAdvisor;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Guards the pods of one cluster: gathers the facts for {@link GuardRules}, and reserves what they approve. Used on one context. */
final class PodGuard {

    /** A pod that is scaled away never returns, so its reservation only has to last until it is terminating. */
    private static final Duration SCALE_DOWN = Duration.ofMinutes(1);

    /** How long after an approval the pod must be terminating. A disruption budget or another webhook can still refuse. */
    private static final Duration CONFIRM_WITHIN = Duration.ofSeconds(20);

    /** Requests for advice that fail further apart do not show that it was unavailable in between. */
    private static final Duration SAME_FAILURE = Duration.ofMinutes(2);

    private final String cluster;
    private final KubernetesConfig config;
    private final KubernetesApi api;
    private final PodView view;
    private final PodSource watch;
    private final RestartAdvisor advisor;
    private final Timers timers;
    private final AgentClock clock;

    /** The timer that checks each recent approval, by the pod's uid. */
    private final Map<String, Alarm> approved = new HashMap<>();

    private Instant firstFailure = Instant.MIN;
    private Instant lastFailure = Instant.MIN;

    /** The consumer gets a description of each deletion that passed the guard by. */
    PodGuard(
            Vertx vertx,
            String cluster,
            KubernetesConfig config,
            RestartAdvisor advisor,
            Consumer<String> bypasses,
            AgentClock clock) {
        this.cluster = cluster;
        this.config = config;
        this.advisor = advisor;
        this.clock = clock;
        timers = Timers.of(vertx);
        api = new KubernetesApi(vertx, config);
        view = new PodView(config.port(), deleted -> checkReviewed(deleted, bypasses));
        watch = new PodSource(vertx, config, view, clock, () -> {});
    }

    void start() {
        watch.start();
    }

    void close() {
        watch.stop();
        approved.values().forEach(Alarm::cancel);
        var unused = api.close();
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
        Optional<PodObject> found = removal.oldPod().isObject()
                ? Optional.of(new PodObject(removal.oldPod(), config.port()))
                : view.pod(removal.name());
        if (found.isEmpty()) {
            return Future.failedFuture(view.error().orElseThrow());
        }
        PodObject pod = found.get();
        return Workload.exemption(removal.user(), pod)
                .map(reason -> Future.succeededFuture(Decision.atOnce(reason)))
                .orElseGet(() -> Workload.read(api, config.namespace(), pod)
                        .compose(workload -> workload.ends()
                                ? Future.succeededFuture(Decision.atOnce("workload-ending"))
                                : facts(pod, workload)
                                        .compose(facts -> decide(removal, pod, workload, facts, reserveFor))))
                .onSuccess(decision -> {
                    if (decision.allowed() && !removal.dryRun()) {
                        confirmLater(pod);
                    }
                });
    }

    private Future<RestartFacts> facts(PodObject pod, Workload workload) {
        return advisor.facts(cluster, pod.name()).transform(result -> {
            Instant now = clock.wall();
            if (result.succeeded()) {
                lastFailure = Instant.MIN;
                return result.result()
                        .map(Future::succeededFuture)
                        .orElseGet(() -> Future.failedFuture("an agent of an older release watches " + cluster));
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
            Removal removal, PodObject pod, Workload workload, RestartFacts facts, Duration reserveFor) {
        if (view.error().isPresent()) {
            return Future.failedFuture(view.error().get());
        }
        Instant now = clock.wall();
        Map<String, PodState> pods = new HashMap<>();
        view.pods().forEach(each -> pods.put(each.name(), PodState.of(each, approved.containsKey(each.uid()), now)));
        pods.put(pod.name(), PodState.of(pod, false, now));
        Reservation held = advisor.reservations().active(cluster, now).orElse(null);
        Situation situation = new Situation(facts, pods, held, now);
        Situation.Member member = situation.member(pod.name()).orElse(null);
        if (member == null) {
            return Future.failedFuture("the pod is already gone");
        }
        GuardRules rules = new GuardRules(situation);
        Decision decision = rules.decide(member, workload.nodeLost());
        if (!decision.allowed()) {
            String steps = rules.mayGoInstead(member)
                            .map(other -> " " + other.name() + " does not serve. Repair it, or delete it first: kubectl"
                                    + " delete pod -n " + config.namespace() + " " + other.name() + ".")
                            .orElse("")
                    + (workload.scaledAway() ? " To scale down, first remove each member from the cluster." : "");
            return Future.succeededFuture(
                    Decision.refuse(decision.reason(), decision.messages().get(0) + steps));
        }
        // An operator who has reserved the restart of this member is now carrying it out.
        boolean byOperator = held != null && !held.holder().equals(GuardRules.HOLDER);
        if (decision.kind() == Kind.AT_ONCE || removal.dryRun() || byOperator) {
            return Future.succeededFuture(decision);
        }
        Instant until = now.plus(workload.scaledAway() ? SCALE_DOWN : reserveFor);
        Reservation claim = new Reservation(
                cluster,
                pod.name(),
                GuardRules.HOLDER,
                now,
                until.truncatedTo(ChronoUnit.SECONDS),
                facts.members().stream()
                        .filter(each -> each.member().equals(pod.name()))
                        .findFirst()
                        .map(Contribution::processStart)
                        .orElse(null));
        boolean silence = decision.kind() == Kind.PLANNED && !workload.scaledAway();
        // A reservation that has yielded ends, and so does the silence of a planned restart that has gone wrong.
        Future<?> superseded = held == null || (silence && held.member().equals(pod.name()))
                ? Future.succeededFuture()
                : release(held.member());
        return superseded
                .compose(released -> advisor.reservations().reserve(claim, silence))
                .map(granted -> granted.equals(claim) ? decision : GuardRules.reservedBy(granted));
    }

    private Future<?> release(String member) {
        return advisor.reservations().release(cluster, member, GuardRules.HOLDER);
    }

    /** Releases the reservation of a pod that was not removed after all, because it silences that member and blocks the others. */
    private void confirmLater(PodObject pod) {
        Alarm check = approved.computeIfAbsent(
                pod.uid(),
                uid -> new Alarm(timers, clock, () -> {
                    approved.remove(uid);
                    boolean stays = view.error().isEmpty()
                            && view.pod(pod.name())
                                    .filter(now -> now.uid().equals(uid) && !Workload.isBeingDeleted(now.json()))
                                    .isPresent();
                    // Another agent may have approved it again meanwhile.
                    boolean renewed = advisor.reservations()
                            .active(cluster, clock.wall())
                            .filter(held -> held.from().isAfter(clock.wall().minus(CONFIRM_WITHIN.dividedBy(2))))
                            .isPresent();
                    if (stays && !renewed) {
                        var unused = release(pod.name());
                    }
                }));
        check.setIn(CONFIRM_WITHIN);
    }

    /** Any agent of a fleet may have approved it, but the approval of a StatefulSet's serving member always leaves a reservation. */
    private void checkReviewed(PodObject pod, Consumer<String> bypasses) {
        boolean explained = approved.containsKey(pod.uid())
                || !Workload.isInStatefulSet(pod)
                || Workload.exemption("", pod).isPresent()
                || PodState.of(pod, false, clock.wall()).phase() != PodState.Phase.RUNNING
                || !advisor.serves(cluster, pod.name())
                || advisor.reservations()
                        .active(cluster, clock.wall())
                        .filter(held -> held.member().equals(pod.name()))
                        .isPresent();
        if (!explained) {
            var unused = Workload.read(api, config.namespace(), pod).onSuccess(workload -> {
                if (!workload.ends() && !workload.nodeLost()) {
                    bypasses.accept(pod.name() + " of " + cluster + " was deleted without the guard's approval");
                }
            });
        }
    }
}
