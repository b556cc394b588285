package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.config.profile.ThresholdOverride;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.incident.IncidentLifecycle;
import io.quorumwatch.incident.Readiness;
import io.quorumwatch.incident.TestAdvice;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A committee {@code m1}, {@code m2}, … with an aggregator, told in seconds. It begins well: everybody answers, {@code m1} leads, all are
 * bonded, no log is read. What is said of a member holds for each look, one a second, until something else is said.
 */
@CanIgnoreReturnValue
public final class Case {

    public static final Instant START = Instant.parse("2026-05-01T12:00:00Z");
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);

    private static final Profiles PROFILES = Profiles.load();

    public IncidentLifecycle ledger;
    private final WatchPlan plan;
    private final CaseFile file;
    private ClusterState agentState;
    private final Map<String, State> members = new LinkedHashMap<>();
    private final Map<String, Verdict> said = new TreeMap<>();
    private List<Maintenance> declared = List.of();
    private Consumer<ClusterState> states = state -> {};
    private Instant now = START;

    /** How a member behaves at present. */
    private static final class State {
        private @Nullable String error;
        private final String role;
        private @Nullable ScrapeFailure failure;
        private final Map<Signal, Double> signals = new HashMap<>();
        private final Map<String, Boolean> links = new HashMap<>();
        private MemberStatus status = MemberStatus.NONE;
        private boolean restarts;
        private boolean looked = true;
        private @Nullable String group = "5d0c91e7a2";
        private @Nullable String network = "b82b6f3b4a";

        State(String role) {
            this.role = role;
        }
    }

    private Case(int size, Map<String, Object> parameters, boolean backwards) {
        this("zipnet", PROFILES.profile("zipnet").catalogue(), size, parameters, backwards, Map.of());
    }

    private Case(
            String profile,
            Catalogue catalogue,
            int size,
            Map<String, Object> parameters,
            boolean backwards,
            Map<String, ThresholdOverride> thresholds) {
        List<MemberConfig> configs = new ArrayList<>();
        for (int member = 1; member <= size; member++) {
            String name = "m" + member;
            configs.add(TestClusters.member(name, "committee"));
            State state = new State("committee");
            state.signals.put(Signal.LEADS, member == 1 ? 1.0 : 0.0);
            state.signals.put(Signal.BONDS, size - 1.0);
            state.signals.put(Signal.IN_GROUP, 1.0);
            members.put(name, state);
        }
        configs.add(TestClusters.member("aggregator", "aggregator"));
        members.put("aggregator", new State("aggregator"));
        if (backwards) {
            Collections.reverse(configs);
        }
        ClusterConfig cluster = TestClusters.of("acme", profile, parameters, Duration.ofSeconds(1), configs);
        plan = WatchPlan.of(
                new ClusterConfig(
                        "acme",
                        profile,
                        cluster.pollEvery(),
                        cluster.scrapeTimeout(),
                        true,
                        cluster.parameters(),
                        thresholds,
                        configs,
                        null),
                Set.of("committee"),
                catalogue.thresholds());
        file = new CaseFile(plan);
        agentState = ClusterState.initial(plan);
        ledger = new IncidentLifecycle(plan);
        ledger.accept(Readiness.READY);
        calms("partition", null);
    }

    /** A committee of so many that has been well for half a minute. */
    public static Case of(int size) {
        return beginning(size).passes(30);
    }

    /** A committee of which nothing has been seen yet. */
    public static Case beginning(int size) {
        return new Case(size, Map.of(), false);
    }

    /** A committee whose members stand in the configuration in the other order. */
    public static Case backwards(int size) {
        return new Case(size, Map.of(), true);
    }

    public static Case with(int size, Map<String, Object> parameters) {
        return new Case(size, parameters, false);
    }

    /** A committee of a system that does not know these conditions. */
    public static Case without(int size, String... conditions) {
        return without("zipnet", size, conditions);
    }

    /** Members of a system that keeps a list of them. */
    public static Case etcd(int size) {
        return without("etcd", size, "discovery-slow", "universe-incident");
    }

    /** A cluster of this profile that has been healthy for 30 seconds. */
    public static Case of(String profile, int size) {
        return without(profile, size).passes(30);
    }

    /** A healthy cluster of a user profile that extends etcd. */
    public static Case of(Catalogue catalogue, int size) {
        return new Case("etcd", catalogue, size, Map.of(), false, Map.of()).passes(30);
    }

    public Case status(MemberStatus status, String... names) {
        return each(names, state -> state.status = status);
    }

    public static Case without(String profile, int size, String... conditions) {
        Map<String, ThresholdOverride> off = new HashMap<>();
        for (String condition : conditions) {
            off.put(condition, new ThresholdOverride(false, null, null, null, null));
        }
        return new Case(profile, PROFILES.profile(profile).catalogue(), size, Map.of(), false, off);
    }

    /** Time goes on: each second a look at everybody, every five seconds the judges repeat what stands. */
    public Case passes(int seconds) {
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            for (MemberConfig member : plan.members()) {
                look(member.name());
            }
            repeat();
        }
        return this;
    }

    /** So many seconds without a look and without a word. */
    public Case isPausedFor(int seconds) {
        now = now.plusSeconds(seconds);
        return this;
    }

    private void look(String name) {
        State state = Objects.requireNonNull(members.get(name));
        if (!state.looked) {
            return;
        }
        ScrapeFailure failure = state.failure;
        MemberReading reading = failure == null
                ? page(name, state)
                : MemberReading.failed("acme", name, state.role, now, now, failure, state.error, false)
                        .with(new Signals.Builder().build(), MemberStatus.NONE.withChecks(state.status.checks()));
        state.restarts = false;
        var unused = file.read(reading);
        agentState = agentState.with(reading);
        boolean unusedChange = ledger.accept(agentState);
        states.accept(agentState);
    }

    /** The listener gets the state after each further scrape. */
    public Case onState(Consumer<ClusterState> listener) {
        states = listener;
        return this;
    }

    public ClusterState state() {
        return agentState;
    }

    private MemberReading page(String name, State state) {
        Signals.Builder signals = new Signals.Builder();
        state.signals.forEach(signals::set);
        return Records.reading(
                        "acme",
                        name,
                        state.role,
                        now,
                        now,
                        null,
                        false,
                        state.restarts,
                        signals.build(),
                        state.links,
                        "id-" + name,
                        state.group,
                        state.network)
                .with(signals.build(), state.status);
    }

    private void repeat() {
        if (Duration.between(START, now).toSeconds() % HEARTBEAT.toSeconds() == 0) {
            List.copyOf(said.values()).forEach(verdict -> say(verdict, verdict.state()));
        }
    }

    private Case each(String[] names, Consumer<State> change) {
        for (String name : names) {
            change.accept(Objects.requireNonNull(members.get(name), name));
        }
        return this;
    }

    /** Nobody listens on their ports. */
    public Case refuses(String... names) {
        return each(names, state -> state.failure = ScrapeFailure.REFUSED);
    }

    /** They do not answer in time. */
    public Case isSilent(String... names) {
        return each(names, state -> state.failure = ScrapeFailure.TIMEOUT);
    }

    /** They answer the look, and not with a page. */
    public Case fails(ScrapeFailure failure, String... names) {
        return each(names, state -> state.failure = failure);
    }

    public Case respondsWithStatus(int status, String... names) {
        return fails(ScrapeFailure.BAD_STATUS, names).each(names, state -> state.error = "status " + status);
    }

    /** They, or a proxy in their place, accept each connection and close it. */
    public Case closesConnections(String... names) {
        return fails(ScrapeFailure.CLOSED, names)
                .each(names, state -> state.error = "closed without a response; the member may require https");
    }

    /** They respond with status 401 or 403. */
    public Case rejectsCredentials(int status, String... names) {
        return fails(ScrapeFailure.UNAUTHORIZED, names).each(names, state -> state.error = "status " + status);
    }

    public Case answers(String... names) {
        return each(names, state -> state.failure = null);
    }

    public Case isNotLookedAt(String... names) {
        return each(names, state -> state.looked = false);
    }

    public Case isScrapedAgain(String... names) {
        return each(names, state -> state.looked = true);
    }

    public Case bonds(int bonds, String... names) {
        return each(names, state -> state.signals.put(Signal.BONDS, (double) bonds));
    }

    /** The page names its peers, and says of this one whether the bond is up. */
    public Case link(String name, String peer, boolean up) {
        return each(new String[] {name}, state -> state.links.put(peer, up));
    }

    /** From the next scrape on, every member names its links. These, such as {@code m1->m2}, are down at both ends, and the others up. */
    public Case cuts(String... links) {
        List<String> down = List.of(links);
        List<String> group = members.keySet().stream().filter(plan::inCommittee).toList();
        for (String one : group) {
            group.stream()
                    .filter(other -> !other.equals(one))
                    .forEach(other ->
                            link(one, other, !down.contains(one + "->" + other) && !down.contains(other + "->" + one)));
            bonds(Collections.frequency(members.get(one).links.values(), true), one);
        }
        return this;
    }

    /** Exactly these lead. */
    public Case leads(String... names) {
        members.values().forEach(state -> state.signals.computeIfPresent(Signal.LEADS, (signal, leads) -> 0.0));
        return each(names, state -> state.signals.put(Signal.LEADS, 1.0));
    }

    /** This work is declared on them, or with no name on the whole cluster, for so many seconds from now. */
    public Case isWorkedOn(int seconds, boolean outage, String... names) {
        return declares(new Maintenance(Set.of(), Set.of(names), now, now.plusSeconds(seconds), outage, "new image"));
    }

    /** The work that was declared is not any more. */
    public Case declaresNothing() {
        return declares(List.of());
    }

    public Case declares(Maintenance work) {
        return declares(List.of(work));
    }

    private Case declares(List<Maintenance> works) {
        declared = works;
        file.declare(declared);
        ledger.useWindows(declared);
        return this;
    }

    /** They answer, without their group. */
    public Case isOutside(String... names) {
        return each(names, state -> {
            state.failure = null;
            state.group = null;
            state.signals.clear();
            state.signals.put(Signal.IN_GROUP, 0.0);
        });
    }

    /** They join as followers with so many bonds. */
    public Case joins(int bonds, String... names) {
        return each(names, state -> {
            state.failure = null;
            state.group = "5d0c91e7a2";
            state.signals.put(Signal.IN_GROUP, 1.0);
            state.signals.put(Signal.LEADS, 0.0);
            state.signals.put(Signal.BONDS, (double) bonds);
        });
    }

    /** Their counters begin anew with the next look. */
    public Case restarts(String... names) {
        return each(names, state -> {
            state.failure = null;
            state.restarts = true;
        });
    }

    public Case signal(Signal signal, double value, String... names) {
        return each(names, state -> state.signals.put(signal, value));
    }

    /** The pages say nothing of it. */
    public Case hides(Signal signal, String... names) {
        return each(names, state -> state.signals.remove(signal));
    }

    public Case group(String group, String... names) {
        return each(names, state -> state.group = group);
    }

    /** They know of no network. */
    public Case hasNoNetwork(String... names) {
        return each(names, state -> state.network = null);
    }

    /** Another agent goes on with what this one remembered. */
    public Case agentRestarts() {
        IncidentLifecycle next = new IncidentLifecycle(plan);
        next.accept(Readiness.READY);
        next.restore(ledger.snapshot(now), now);
        ledger = next;
        agentState = ClusterState.initial(plan);
        return this;
    }

    /** From now on their logs are read. */
    public Case logsAreRead() {
        plan.members().forEach(member -> logs(member.name(), EventKind.LOG_FOLLOWED));
        return this;
    }

    public Case logs(String name, EventKind kind) {
        return logs(name, kind, Map.of());
    }

    /** A line that names a peer, as logs do: by its identity. */
    public Case logs(String name, EventKind kind, String peer) {
        return logs(name, kind, Map.of("peer", "id-" + peer));
    }

    public Case logs(String name, EventKind kind, Map<String, String> fields) {
        State state = Objects.requireNonNull(members.get(name), name);
        LogEvent event = new LogEvent("acme", name, state.role, now, now, kind, fields, "a line");
        file.hear(event);
        ledger.accept(event);
        return this;
    }

    /** These conditions of the cluster fire, and page. */
    public Case fires(String... conditions) {
        for (String condition : conditions) {
            fires(condition, null, Severity.PAGE, Map.of());
        }
        return this;
    }

    public Case firesFor(String subject, String condition) {
        return fires(condition, subject, Severity.WARNING, Map.of());
    }

    public Case fires(String condition, @Nullable String subject, Severity severity, Map<String, Object> evidence) {
        return state(condition, subject, VerdictState.FIRING, severity, condition, evidence);
    }

    /** The bonds form these fragments. */
    public Case parts(String fragments) {
        return fires("partition", null, Severity.PAGE, Map.of("fragments", fragments, "missing_edges", List.of()));
    }

    /** A committee of three: m3 is alone for so many seconds, and each side has a leader. */
    public Case splitsOffTheThirdFor(int seconds) {
        return bonds(1, "m1", "m2")
                .bonds(0, "m3")
                .leads("m1", "m3")
                .passes(seconds)
                .parts("[2, 1]");
    }

    /** These edges are missing. */
    public Case lacks(String... edges) {
        return fires("partition", null, Severity.PAGE, Map.of("missing_edges", List.of(edges)));
    }

    /** The condition is true, but not for long enough to fire. */
    public Case begins(String condition) {
        return state(condition, null, VerdictState.PENDING, Severity.WARNING, condition, Map.of());
    }

    public Case beginsFor(String subject, String condition) {
        return state(condition, subject, VerdictState.PENDING, Severity.WARNING, condition, Map.of());
    }

    public Case calms(String condition, @Nullable String subject) {
        return state(condition, subject, VerdictState.OK, Severity.WARNING, "ok", Map.of());
    }

    /** It is not true, and has counted something at these times. */
    public Case counts(String condition, @Nullable String subject, Instant... times) {
        List<String> texts = Stream.of(times).map(Instant::toString).toList();
        Map<String, Object> evidence = texts.isEmpty() ? Map.of() : Map.of(Figures.TIMES, texts);
        return state(condition, subject, VerdictState.OK, Severity.WARNING, "ok", evidence);
    }

    /** Rounds go on, the last one was then. */
    public Case finalizedARound(Instant last) {
        return state(
                "round-stall",
                null,
                VerdictState.OK,
                Severity.PAGE,
                "ok",
                Map.of(Figures.ROUNDS_FINALIZED, 7, Figures.LAST_FINALIZED_AT, last));
    }

    public Case cannotJudge(String condition, UnknownReason why) {
        return cannotJudge(condition, null, Severity.WARNING, why);
    }

    public Case cannotJudge(String condition, @Nullable String subject, Severity severity, UnknownReason why) {
        return state(condition, subject, VerdictState.UNKNOWN, severity, why.word(), Map.of());
    }

    /** The judges do not name this subject any more. */
    public Case forgets(String condition, @Nullable String subject) {
        said.remove(condition + " " + subject);
        return this;
    }

    private Case state(
            String condition,
            @Nullable String subject,
            VerdictState state,
            Severity severity,
            String reason,
            Map<String, Object> evidence) {
        Verdict before = said.get(condition + " " + subject);
        Instant since = before != null && before.state() == state ? before.since() : now;
        Verdict verdict = new Verdict(
                "acme",
                concern(condition),
                condition,
                subject,
                state,
                before == null ? VerdictState.UNKNOWN : before.state(),
                severity,
                now,
                since,
                reason,
                evidence);
        return say(verdict, verdict.previous());
    }

    private static Concern concern(String condition) {
        Condition known = Condition.ofKey(condition);
        return known == null ? Concern.UNIVERSE : known.concern();
    }

    private Case say(Verdict verdict, VerdictState previous) {
        Verdict repeated = new Verdict(
                "acme",
                verdict.concern(),
                verdict.condition(),
                verdict.subject(),
                verdict.state(),
                previous,
                verdict.severity(),
                now,
                verdict.since(),
                verdict.reason(),
                verdict.evidence());
        said.put(verdict.condition() + " " + verdict.subject(), repeated);
        var unused = file.hear(repeated);
        ledger.accept(repeated);
        return this;
    }

    public Instant now() {
        return now;
    }

    /** The work that is declared. */
    public List<Maintenance> declared() {
        return declared;
    }

    public CaseFile file() {
        return file;
    }

    public WatchPlan plan() {
        return plan;
    }

    /** What the runbook says now. */
    Ranking ranking() {
        return new Ranking(TestAdvice.of(file, now).causes());
    }
}
