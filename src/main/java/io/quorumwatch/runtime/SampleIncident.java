package io.quorumwatch.runtime;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.client.Failure;
import io.quorumwatch.health.AgentIdentity;
import io.quorumwatch.health.Aggregation;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.HealthState;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.incident.IncidentLifecycle;
import io.quorumwatch.notify.SlackPreview;
import io.quorumwatch.notify.SteppedClock;
import io.quorumwatch.profile.concern.ConcernRules;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.watcher.Watchers;
import io.quorumwatch.watcher.rule.ConcernEvaluator;
import io.quorumwatch.watcher.rule.ConcernJudge;
import io.quorumwatch.web.ClusterSummary;
import io.vertx.core.json.JsonArray;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Evaluates invented faults on a private copy of a cluster's state, in virtual time: a follower stops, then every member, and all return.
 * Its evaluators and its notifier are its own, so nothing reaches the agent or a receiver.
 */
final class SampleIncident {

    /** Bounds the work for a large cluster. */
    private static final int MAX_MEMBERS = 7;

    private static final Duration PHASE = Duration.ofSeconds(70);
    private static final Duration MIN_STEP = Duration.ofSeconds(2);
    private static final int MIN_ROUNDS = 3;

    private final WatchPlan plan;
    private final List<MemberReading> readings;
    private final SteppedClock clock;
    private final Aggregation aggregation;
    private final List<ConcernEvaluator> evaluators;
    private final IncidentLifecycle lifecycle;
    private final SlackPreview notifier;
    private final IncidentBoard board = new IncidentBoard();
    private ClusterState state;

    SampleIncident(ClusterState real, Instant now) {
        state = real;
        plan = real.plan();
        List<String> leaders = real.leaders(now);
        readings = real.members().stream()
                .flatMap(member -> Stream.ofNullable(member.latest()))
                .limit(MAX_MEMBERS)
                .sorted(Comparator.comparing(reading -> leaders.contains(reading.member())))
                .toList();
        clock = new SteppedClock(now);
        aggregation =
                new Aggregation(new ClusterSnapshots(), new HealthState(new AgentIdentity("sample", "", now), now));
        aggregation.watch(List.of(plan), now);
        lifecycle = new IncidentLifecycle(plan);
        evaluators = Watchers.rulesFor(plan, ConcernRules.ALL).stream()
                .map(rules -> new ConcernEvaluator(new ConcernJudge(plan, rules), clock.nanos(), this::aggregate))
                .toList();
        notifier = new SlackPreview(clock, clock, message -> {});
        notifier.watch(List.of(plan));
    }

    /** A user's rule or diagnosis expects its event loop and real data, and may have side effects. */
    static boolean runsOnlyOwnClasses(WatchPlan plan) {
        Stream<String> diagnoses = Declarations.of(plan.catalogue()).diagnoses().stream();
        return Stream.concat(plan.catalogue().javaRules().stream(), diagnoses)
                .allMatch(name -> name.startsWith("io.quorumwatch.profile."));
    }

    void run() {
        List<String> members = readings.stream().map(MemberReading::member).toList();
        phase(List.of(), PHASE.dividedBy(4));
        phase(members.subList(0, 1), PHASE);
        phase(members, PHASE.dividedBy(2));
        phase(List.of(), PHASE);
    }

    private void phase(List<String> stopped, Duration length) {
        Duration step = Collections.max(List.of(plan.cluster().pollEvery(), MIN_STEP));
        for (long round = Math.max(MIN_ROUNDS, length.dividedBy(step)); round > 0; round--) {
            clock.advanceTo(clock.wall().plus(step));
            readings.forEach(real -> accept(stopped.contains(real.member()) ? refused(real) : repeated(real, stopped)));
            report();
        }
    }

    private MemberReading refused(MemberReading real) {
        RequestFailure failure = Failure.classify(new ConnectException("Connection refused"));
        return MemberReading.failed(
                real.watched(),
                real.member(),
                real.role(),
                clock.wall(),
                clock.wall(),
                ScrapeFailure.REFUSED,
                failure.detail(),
                false);
    }

    private MemberReading repeated(MemberReading real, List<String> stopped) {
        Map<String, Boolean> links = new HashMap<>(real.links());
        readings.stream().filter(peer -> stopped.contains(peer.member())).forEach(peer -> {
            links.replace(peer.member(), false);
            links.replace(peer.identity(), false);
        });
        Signals.Builder signals = real.signals().toBuilder();
        signals.set(Signal.BONDS, Math.max(0, real.signals().get(Signal.BONDS) - stopped.size()));
        return new MemberReading(
                real.watched(),
                real.member(),
                real.role(),
                clock.wall(),
                clock.wall(),
                real.failure(),
                false,
                false,
                signals.build(),
                links,
                real.identity(),
                real.group(),
                real.network(),
                real.error(),
                real.complaint(),
                real.status(),
                null);
    }

    private void accept(MemberReading reading) {
        state = state.with(reading, List.of(), snapshot().serviceFindings());
        aggregation.accept(state, clock.wall());
        boolean unused = lifecycle.accept(state);
        var unusedReadiness = state.servingJson(reading.member(), clock.wall());
        evaluators.forEach(evaluator -> evaluator.accept(state, clock.wall(), clock.nanos()));
    }

    private void aggregate(VerdictUpdate update) {
        lifecycle.accept(Objects.requireNonNull(aggregation.accept(update, clock.wall())));
    }

    private void report() {
        Instant now = clock.wall();
        for (ConcernEvaluator evaluator : evaluators) {
            if (evaluator.takeHeartbeat(clock.nanos())) {
                evaluator.heartbeat(now);
            }
        }
        HealthReport health = aggregation.health().report(now);
        lifecycle.accept(health);
        Incident change = lifecycle.isUrgent() || lifecycle.isDue(now) ? lifecycle.evaluate(now) : null;
        if (change != null) {
            notifier.update(change);
            board.show(change);
            aggregation.health().accept(change);
            // A subscriber reads it back.
            var unusedCopy = JsonForm.read(
                    Incident.class,
                    PrivateJson.object(PrivateJson.toBuffer(JsonForm.of(change)))
                            .getMap());
            // What the routes, the journal and a fleet derive from it.
            var unused = PrivateJson.encode(JsonArray.of(
                    JsonForm.of(health),
                    board.picture().open().stream().map(JsonForm::of).toList(),
                    ClusterSummary.of(snapshot(), List.of())));
        }
    }

    private ClusterSnapshot snapshot() {
        return Objects.requireNonNull(aggregation.clusters().cluster(plan.watched()));
    }
}
