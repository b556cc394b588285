package io.quorumwatch.incident;

import io.quorumwatch.blindspot.BlindSpot;
import io.quorumwatch.blindspot.BlindSpots;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.AgentCommands;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.StandingVerdicts;
import io.quorumwatch.history.RecordView;
import io.quorumwatch.incident.IncidentAdvisor.Advice;
import io.quorumwatch.incident.StandingChores.Action;
import io.quorumwatch.incident.diagnosis.PlannedWork;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.WaitResults;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The incidents of one cluster, of which at most one is open. Pure and not thread-safe: pass verdicts and health to {@code accept}, and
 * call {@link #evaluate} whenever {@link #isUrgent} or {@link #isDue} is true. Calling it more often does no harm.
 *
 * <p>The cluster counts as not ready until a {@link Readiness} says otherwise.
 */
public final class IncidentLifecycle {

    /** The heartbeat of verdicts, and the shortest time that a cause depends on. */
    static final Duration REFRESH = Duration.ofSeconds(5);

    /** An incident is unchanged once neither it, a verdict nor the picture has changed for this long. */
    static final Duration UNCHANGED_AFTER = Duration.ofMinutes(1);

    /** How often an unchanged incident is diagnosed, for new figures and for evidence that expires. */
    static final Duration UNCHANGED_REFRESH = Duration.ofSeconds(30);

    private static final String CAUSE_FINDING = "cause finding";
    private static final String FACT_SELECTION = "fact selection";

    private final CaseFile file;
    private final ErrorBarrier barrier;
    private final IncidentConditions conditions;
    private final StandingChores chores;
    private final OutageTracker outage = new OutageTracker();
    private final AgentDelay delay = new AgentDelay();
    private final Waits waits;
    private final StoreEvidence stores;
    private IncidentAdvisor advisor;
    private IncidentTimer timer = new IncidentTimer();
    private Readiness readiness = Readiness.UNKNOWN;
    private DcsHealth dcs = DcsHealth.UNKNOWN;
    private List<Maintenance> windows = List.of();
    private @Nullable Incident open;

    private boolean agentOverloaded;

    private boolean evidenceChanged;
    private boolean urgent;
    private Instant evaluatedAt = Instant.MIN;
    private Instant changedAt = Instant.MIN;
    private Instant resolvedAt = Instant.MIN;
    private boolean figuresChanged;

    public IncidentLifecycle(WatchPlan plan) {
        this(plan, ErrorBarrier.NONE);
    }

    /** Creates a lifecycle whose incidents open, escalate and resolve even if finding their causes or their impact throws. */
    public IncidentLifecycle(WatchPlan plan, ErrorBarrier barrier) {
        this.barrier = barrier;
        file = new CaseFile(plan);
        conditions = new IncidentConditions(file);
        chores = new StandingChores(file);
        stores = new StoreEvidence(file);
        waits = new Waits(plan.watched(), delay, chores, outage);
        advisor = new IncidentAdvisor(file, barrier);
    }

    /** Continues after a restart, a rename or a handover. An open incident stays open until its recovery is seen. */
    public void restore(ClusterMemory snapshot, Instant now) {
        ClusterMemory memory = snapshot.renamed(file.plan().watched());
        for (Verdict verdict : memory.standing()) {
            if (Condition.CLUSTER_NOT_READY.isOf(verdict)) {
                outage.restore(verdict, memory.at(), now);
            } else {
                accept(verdict.saidAt(now));
            }
        }
        Incident incident = memory.open();
        if (incident != null) {
            file.restore(incident);
            conditions.restore(incident, now);
            outage.restore(incident);
            timer.restore(incident, memory.at(), now);
            Advice advice = barrier.call(CAUSE_FINDING, () -> advisor.resume(incident, now), this::noAdvice);
            open = summarized(incident.withCauses(advice.causes()).withSituations(advice.situations()));
        }
    }

    /** After {@link #restore}, adds what the cluster's record has of the time since that snapshot. */
    void restoreDowntime(RecordView record, Instant snapshotAt) {
        if (open != null) {
            timer.catchUp(record, open, snapshotAt);
        }
    }

    /** Makes a return of this resolved incident's conditions count as flapping, although another evaluation resolved it. */
    public void restoreRecovery(Incident resolved) {
        conditions.restore(resolved, resolved.at());
        outage.restore(resolved);
        resolvedAt = resolved.at();
    }

    /** Returns what {@link #restore} needs. */
    public ClusterMemory snapshot(Instant now) {
        List<Verdict> verdicts = new ArrayList<>();
        file.verdicts().symptoms().stream()
                .map(conditions::asFired)
                .filter(StandingVerdicts::stands)
                .forEach(verdicts::add);
        verdicts.addAll(file.verdicts().counting());
        Optional.ofNullable(outage.verdict(file.plan(), now)).ifPresent(verdicts::add);
        return ClusterMemory.of(file.plan(), now, open, verdicts);
    }

    /** Applies other members or thresholds. What is known of the remaining members is kept. */
    public void reconfigure(WatchPlan plan) {
        file.change(plan);
        evidenceChanged = true;
    }

    /** Drops the verdicts of all other conditions, which are no longer evaluated. */
    public void retainConditions(Set<? extends ConditionSpec> enabled) {
        Set<String> keys = enabled.stream().map(ConditionSpec::key).collect(Collectors.toSet());
        file.verdicts().keepOnly(keys);
        conditions.retain(keys);
        evidenceChanged = true;
    }

    /** Sets the source of other clusters' open incidents. In a fleet, only those show that a store with other owners is down. */
    public void useOpenIncidents(IncidentBoard board) {
        stores.useOpenIncidents(board);
    }

    /** Replaces the maintenance windows, which may include those of other clusters. */
    public void useWindows(Collection<Maintenance> windows) {
        this.windows = List.copyOf(windows);
        file.declare(windows);
        evidenceChanged = true;
    }

    /** Stores a scrape result and returns whether it changed the evidence. */
    public boolean accept(ClusterState state) {
        boolean changed = file.read(state);
        evidenceChanged |= changed;
        return changed;
    }

    public void accept(LogEvent event) {
        file.hear(event);
        evidenceChanged = true;
    }

    public void accept(TableChange change) {
        if (file.accept(change)) {
            boolean onlyFigures = change.hasOnlyNewFigures();
            urgent |= !onlyFigures;
            figuresChanged |= onlyFigures && !isUnchanged(change.update().at());
        }
    }

    /** Stores a verdict that does not come from the cluster's table, until a watcher replaces it. */
    public void accept(Verdict verdict) {
        urgent |= file.hear(verdict);
    }

    /** Takes the readiness of the cluster, and the health of its DCS, from this agent's own report. */
    public void accept(HealthReport report) {
        accept(Readiness.of(report, file.plan().watched()));
        agentOverloaded = AgentDelay.isOverloaded(report);
        delay.update(file.state(), readiness, agentOverloaded, report.generatedAt());
        dcs = stores.observe(report);
    }

    public void accept(Readiness next) {
        urgent |= next.ready() != readiness.ready();
        readiness = next;
    }

    /** Reports a pause of the agent or a jump of its clock, which must not count as an outage of the cluster. */
    public void skip(Duration gap) {
        outage.skip(gap);
        timer.skip(gap);
    }

    /** Whether a verdict or the readiness has changed since the last evaluation. */
    public boolean isUrgent() {
        return urgent || figuresChanged;
    }

    private boolean isUnchanged(Instant now) {
        return readiness.ready() && now.isAfter(changedAt.plus(UNCHANGED_AFTER));
    }

    /** Whether time or new evidence may change the result. Check it every second. */
    public boolean isDue(Instant now) {
        boolean fresh = !now.isBefore(evaluatedAt)
                && now.isBefore(evaluatedAt.plus(isUnchanged(now) ? UNCHANGED_REFRESH : REFRESH));
        return !readiness.ready()
                || waits.isDue(now)
                || outage.isDue(file.state(), now)
                || (open != null
                        && (evidenceChanged
                                || isUrgent()
                                || !fresh
                                || conditions.awaitsRecovery()
                                || file.verdicts().anyHandedOver()));
    }

    /** Whether the cluster would have paged as unseen by now, and the overloaded agent must page in its place. */
    boolean isPageWithheld(Instant now) {
        return delay.withholdsPage(file.plan(), now);
    }

    /** Returns the open incident as of the last evaluation, or null. */
    public @Nullable Incident open() {
        return open;
    }

    /** Returns which conditions counted in the last evaluation, and why the others wait. */
    public WaitResults waitResults() {
        return waits.latest();
    }

    List<BlindSpot> blindSpots(Instant now) {
        return BlindSpots.of(file, now);
    }

    /**
     * Evaluates the cluster.
     *
     * @return the incident if it opened, resolved, or changed in its conditions, severity, impact, facts, ranking or choice of next step; otherwise null.
     *     The evidence of {@link #open()} is updated either way.
     */
    public @Nullable Incident evaluate(Instant now) {
        Incident change = next(now);
        changedAt = change != null || urgent || evidenceChanged ? now : changedAt;
        // Reset last, so that a failed evaluation is retried.
        figuresChanged = false;
        evidenceChanged = false;
        urgent = false;
        evaluatedAt = now;
        return change;
    }

    private @Nullable Incident next(Instant now) {
        delay.update(file.state(), readiness, agentOverloaded, now);
        List<Verdict> firing = waits.apply(new Wait.Evaluation(file, readiness, open, now));
        if (delay.explainsReadiness()) {
            outage.postpone();
        }
        List<String> witnesses = delay.explainsReadiness()
                ? List.of()
                : barrier.call(FACT_SELECTION, () -> stores.witnesses(now), List::of);
        outage.evaluate(
                file.state(),
                readiness,
                firing,
                firing.stream().anyMatch(conditions::mayPrecedeOutage),
                !witnesses.isEmpty(),
                expectsOutage(now),
                now);
        IncidentCondition notReady = outage.condition(now);
        List<Verdict> active = Stream.concat(
                        firing.stream(),
                        Stream.ofNullable(outage.verdict(file.plan(), now)).filter(Verdict::firing))
                .toList();
        file.declare(notReady != null && PlannedWork.isSuspendedBy(notReady) ? List.of() : windows);
        conditions.update(firing, notReady, readiness.ready(), now);
        Incident before = open;
        Action action = chores.update(
                conditions.published(),
                () -> before != null && readiness.ready() && !expectsConditions(before, now),
                now);
        if (action == Action.RESOLVE && before != null) {
            List<RankedCause> concluded = barrier.call(CAUSE_FINDING, () -> advisor.conclude(now), this::undiagnosed);
            return resolve(before, chores.ofFault(concluded), Resolution.RECOVERED, now);
        }
        if (action == Action.RESET_HISTORY) {
            timer = new IncidentTimer();
            advisor = new IncidentAdvisor(file, barrier);
        }
        Severity severity = conditions.severity();
        if (severity == null) {
            if (before == null) {
                return null;
            }
            if (readiness.ready() && !expectsConditions(before, now)) {
                timer.update(file.state(), List.of(), now);
                List<RankedCause> concluded =
                        barrier.call(CAUSE_FINDING, () -> advisor.conclude(now), this::undiagnosed);
                return resolve(before, concluded, Resolution.RECOVERED, now);
            }
            severity = before.severity();
        }
        Impact impact = before == null || ImpactRule.isObservable(file.state(), now)
                ? barrier.call(
                        "impact assessment",
                        () -> ImpactRule.of(file.state(), readiness, dcs, now),
                        () -> new Impact(Impact.Service.UNKNOWN, Map.of()))
                : before.impact();
        timer.update(file.state(), chores.timed(active), now);
        List<IncidentCondition> published = conditions.published();
        List<IncidentFact> own = facts(action == Action.RESET_HISTORY ? null : before, impact, now);
        List<IncidentFact> observed = file.state().allScraped()
                ? barrier.call(FACT_SELECTION, () -> stores.addTo(own, witnesses, now), () -> own)
                : own;
        List<IncidentFact> facts = before == null
                ? observed
                : barrier.call(FACT_SELECTION, () -> new Fences(file, now).addTo(observed, before), before::facts);
        List<Verdict> fired = active.stream().map(conditions::asFired).toList();
        Advice advice = barrier.call(
                CAUSE_FINDING,
                () -> advisor.advise(fired, published, impact, facts, readiness.reasons(), dcs, now),
                this::noAdvice);
        List<RankedCause> causes = advice.causes();
        List<IncidentFact> withEndings = barrier.call(
                FACT_SELECTION, () -> new IncidentFacts(file, now).withEndings(facts, causes), () -> facts);
        Incident current = new Incident(
                file.plan().watched(),
                before == null ? Incident.idOf(file.plan().watched(), now) : before.id(),
                before == null ? IncidentState.OPENED : before.state(),
                now,
                before == null ? now : before.openedAt(),
                null,
                severity,
                published,
                // Keeping the old list when nothing changed spares the garbage collector.
                before != null && before.causes().equals(causes) ? before.causes() : causes,
                null,
                impact,
                timer.durations(),
                barrier.call(
                        FACT_SELECTION,
                        () -> new ConditionFacts(file.plan()).addTo(withEndings, active),
                        () -> withEndings),
                null,
                outage.since(before == null ? now : before.openedAt()),
                advice.situations());
        boolean changed = before != null && (differs(before, current) || advice.changed());
        open = summarized(changed ? current.in(IncidentState.CHANGED) : current);
        return before == null || changed ? open : null;
    }

    private boolean expectsConditions(Incident incident, Instant now) {
        return barrier.call(CAUSE_FINDING, () -> new ImminentConditions(file).expected(incident, now), () -> false);
    }

    private Advice noAdvice() {
        return new Advice(List.of(), undiagnosed(), false);
    }

    /** Replaces the causes when finding them fails. Earlier ones are not kept, because their steps may no longer be safe. */
    private List<RankedCause> undiagnosed() {
        return List.of(new RankedCause(
                RankedCause.UNKNOWN,
                Likelihood.POSSIBLE,
                List.of(),
                List.of(),
                List.of(),
                List.of("an internal error of the agent prevents the diagnosis"),
                AgentCommands.adapt(
                        "Run `quorumwatch status " + file.plan().watched() + "` to see the state of each member.",
                        file.plan()),
                conditions.published().stream()
                        .map(IncidentCondition::condition)
                        .distinct()
                        .sorted()
                        .toList(),
                false));
    }

    private boolean expectsOutage(Instant now) {
        file.declare(windows);
        return PlannedWork.at(file, now).underWay().stream().anyMatch(Maintenance::outage);
    }

    /** While nothing can be observed, the facts stay as they were, like the impact. */
    private List<IncidentFact> facts(@Nullable Incident before, @Nullable Impact impact, Instant now) {
        if (before != null && (!ImpactRule.isObservable(file.state(), now) || awaitsFirstScrape(before))) {
            return before.facts();
        }
        List<IncidentFact> earlier = before == null ? List.of() : before.facts();
        return barrier.call(
                FACT_SELECTION,
                () -> IncidentFacts.withPreviousResolution(
                        new IncidentFacts(file, now).select(impact, agentOverloaded, timer.startedAt(now), earlier),
                        resolvedAt),
                List::of);
    }

    /** After a restart, the first member to respond must not erase since when the others have failed. */
    private boolean awaitsFirstScrape(Incident incident) {
        return incident.facts().stream()
                .filter(fact -> !fact.kind().isChange())
                .flatMap(fact -> fact.members().stream())
                .map(file::member)
                .anyMatch(member -> member != null && member.member().metrics() != null && !member.looked());
    }

    /** Closes the open incident because the cluster is no longer watched. Returns it, or null if none is open. */
    public @Nullable Incident remove(Instant now) {
        return open == null ? null : resolve(open, open.causes(), Resolution.REMOVED, now);
    }

    private Incident resolve(Incident before, List<RankedCause> causes, Resolution resolution, Instant now) {
        List<IncidentFact> observed = facts(before, null, now);
        List<IncidentFact> facts = barrier.call(
                FACT_SELECTION,
                () -> Stream.concat(
                                new IncidentFacts(file, now).withEndings(observed, causes).stream(),
                                new UnconfirmedEnd(file, observed).find(conditions.published(), causes).stream())
                        .toList(),
                () -> observed);
        Incident last = new Incident(
                before.watched(),
                before.id(),
                before.state(),
                now,
                before.openedAt(),
                null,
                conditions.highestSeverity(),
                conditions.published(),
                causes,
                null,
                null,
                timer.durations(),
                facts,
                null,
                outage.since(before.openedAt()),
                List.of());
        open = null;
        resolvedAt = now;
        conditions.reset();
        timer = IncidentTimer.after(now);
        advisor = new IncidentAdvisor(file, barrier);
        return summarized(last.resolvedAs(resolution, now));
    }

    private Incident summarized(Incident incident) {
        return new IncidentSummary(incident, file.plan()).attached(barrier);
    }

    private static boolean differs(Incident before, Incident after) {
        return before.severity() != after.severity()
                || !before.conditions().equals(after.conditions())
                || !Objects.equals(before.impact(), after.impact())
                || !Objects.equals(before.outage(), after.outage())
                || !IncidentFact.essentials(before.facts()).equals(IncidentFact.essentials(after.facts()))
                || !rows(before).equals(rows(after))
                || !ranking(before).equals(ranking(after));
    }

    private static List<Situation> rows(Incident incident) {
        return incident.situations().stream()
                .map(each -> each.withStep("", null, each.disruptive()))
                .toList();
    }

    private static List<List<Object>> ranking(Incident incident) {
        return incident.causes().stream()
                .map(cause -> List.<Object>of(
                        cause.cause(),
                        cause.likelihood(),
                        cause.subjects(),
                        cause.recovered(),
                        cause.disruptive(),
                        cause.restarts()))
                .toList();
    }
}
