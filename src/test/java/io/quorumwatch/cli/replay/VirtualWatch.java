package io.quorumwatch.cli.replay;

import io.quorumwatch.blindspot.BlindSpot;
import io.quorumwatch.blindspot.BlindSpots;
import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.question.Answer;
import io.quorumwatch.question.Answers;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The judges and the incident desk of one cluster in virtual time: looks and lines go in, and what is said is kept. */
class VirtualWatch {

    static final Profiles PROFILES = Profiles.load();

    private final List<Incident> incidents = new ArrayList<>();
    private final Set<Topic> fired = new LinkedHashSet<>();
    private final Map<Topic, Verdict> verdicts = new HashMap<>();
    private final List<String> messages = new ArrayList<>();
    private final Map<String, RestartAdvice> advice = new HashMap<>();
    private final Profiles profiles;
    private final ClusterConfig config;
    private final FamilyFilter filter;
    private ReplayedCluster cluster;
    private ReplayedAgent agent;
    private Instant now;
    private List<Maintenance> maintenance = List.of();
    private boolean notifies;

    /**
     * @param yaml the configuration of one cluster
     * @param start when it is watched first
     * @param filter which of the profile's families the pages have
     */
    VirtualWatch(String yaml, Instant start, Function<Profile, FamilyFilter> filter) {
        this(config(yaml), start, filter);
    }

    VirtualWatch(ClusterConfig config, Instant start, Function<Profile, FamilyFilter> filter) {
        this(PROFILES, config, start, filter);
    }

    VirtualWatch(Profiles profiles, ClusterConfig config, Instant start, Function<Profile, FamilyFilter> filter) {
        this.profiles = profiles;
        this.config = config;
        this.filter = filter.apply(profiles.profile(config));
        this.now = start;
        this.cluster = begun();
        this.agent = newAgent();
    }

    static ClusterConfig config(String yaml) {
        return config(PROFILES, yaml);
    }

    static ClusterConfig config(Profiles profiles, String yaml) {
        ProfileVocabulary words = new ProfileVocabulary(profiles, Condition.keys(), Limit.ranges());
        try {
            return ConfigLoader.parse(yaml, Path.of("test.yaml"), words)
                    .clusters()
                    .get(0);
        } catch (InvalidConfigException bug) {
            throw new AssertionError(bug);
        }
    }

    private ReplayedCluster begun() {
        Profile profile = profiles.profile(config);
        return new ReplayedCluster(
                config,
                profiles.readerFor(config),
                profiles.logReaderFor(config),
                cluster -> WatchPlan.of(cluster, profile.voters(), profile.thresholds()),
                filter);
    }

    /** Sets the maintenance windows. Call it before the first scrape. */
    void declare(List<Maintenance> windows) {
        maintenance = windows;
        agent = newAgent();
    }

    /** Replaces the agent with one that also computes messages and restart advice, which takes longer. */
    void enableNotifications() {
        notifies = true;
        agentRestarts();
    }

    /** The texts that Slack has got since {@link #enableNotifications}. */
    List<String> messages() {
        return messages;
    }

    RestartAdvice advice(String member) {
        return Objects.requireNonNull(advice.get(member), member);
    }

    /** The current answers, by the keys of their questions. */
    Map<String, Answer> answers() {
        return new Answers(snapshot(), now)
                .all().stream()
                        .collect(Collectors.toMap(answer -> answer.question().key(), answer -> answer));
    }

    /** The remedies of the blind spots, as if no log were followed. */
    List<String> blindSpots() {
        CaseFile file = new CaseFile(cluster.plan());
        var unused = file.read(clusterState());
        Map<String, Signals> signals = clusterState().members().stream()
                .collect(Collectors.toMap(ObservedMember::name, ObservedMember::signals));
        return Stream.concat(
                        BlindSpots.of(file, now).stream(),
                        BlindSpots.ofVerdicts(cluster.plan(), snapshot().verdicts(), signals).stream())
                .map(BlindSpot::remedy)
                .toList();
    }

    ClusterState clusterState() {
        return agent.state(config.name());
    }

    ClusterSnapshot snapshot() {
        return agent.snapshot(config.name());
    }

    /** What survives a restart of the agent. */
    ClusterMemory memory() {
        return agent.memory(config.name(), now);
    }

    /** The member's log is read from now on. */
    void follow(String member) {
        Optional.ofNullable(cluster.follow(member, now)).ifPresent(agent::accept);
    }

    /** Like {@link #follow}, for a log that already has these lines since the member's last start. */
    void follow(String member, List<String> earlier) {
        profiles.logReaderFor(config).readEarlier(member, earlier, now).forEach(agent::accept);
        follow(member);
    }

    /** The member leaves the configuration and returns, as a pod does when it is replaced. */
    void replace(String member) {
        List<MemberConfig> all = config.members();
        for (List<MemberConfig> members :
                List.of(all.stream().filter(each -> !each.name().equals(member)).toList(), all)) {
            cluster.change(members);
            agent.change(List.of(cluster.plan()));
        }
    }

    /** Another agent takes over, which knows of the one before it what survives a restart. */
    void agentRestarts() {
        agentRestartsAt(now);
    }

    /** The same after a downtime, in which nothing is evaluated. */
    void agentRestartsAt(Instant start) {
        ClusterMemory memory = agent.memory(config.name(), now);
        StoredPosition stored = clusterState().ledger().toStore();
        now = start.isAfter(now) ? start : now;
        cluster = begun();
        cluster.resume(memory, stored);
        agent = newAgent();
        agent.resume(memory, stored, now);
        verdicts.clear();
    }

    /** The agent looks at a member; time passes until the look is answered. */
    void look(RecordedLook look) {
        passTime(look.answeredAt());
        MemberReading reading = cluster.read(look);
        if (reading != null) {
            agent.accept(reading);
        }
    }

    /** Evaluates a reading from another reader. */
    void accept(MemberReading reading) {
        passTime(reading.answeredAt());
        agent.accept(reading);
    }

    /** A member writes a line; time passes until then. */
    void read(RecordedLine line) {
        passTime(line.at());
        LogEvent event = cluster.read(line);
        if (event != null) {
            agent.accept(event);
        }
    }

    private void passTime(Instant until) {
        now = until.isAfter(now) ? until : now;
        agent.advanceTo(now);
    }

    private ReplayedAgent newAgent() {
        ReplayedAgent.Listeners listeners = notifies
                ? new ReplayedAgent.Listeners(
                        this::keep,
                        null,
                        change -> advice.put(change.member(), change.advice()),
                        sent -> messages.add(sent.text()),
                        fold -> {})
                : new ReplayedAgent.Listeners(this::keep, null, null, null, fold -> {});
        return new ReplayedAgent(List.of(cluster.plan()), maintenance, listeners, now);
    }

    private void keep(BusMessage message) {
        if (message instanceof Incident incident) {
            incidents.add(incident);
        }
        if (message instanceof Verdict verdict) {
            hear(verdict);
        }
    }

    private void hear(Verdict verdict) {
        verdicts.put(verdict.topic(), verdict);
        if (verdict.firing()) {
            fired.add(verdict.topic());
        }
    }

    /** What a condition last was; {@code unknown} before anything was said of it. */
    VerdictState state(Topic topic) {
        Verdict said = last(topic);
        return said == null ? VerdictState.UNKNOWN : said.state();
    }

    /** What was last said of a condition; null before anything was. */
    @Nullable
    Verdict last(Topic topic) {
        return verdicts.get(topic);
    }

    /** The keys of the conditions that have been firing at any time so far. */
    Set<String> fired() {
        return keys(fired);
    }

    /** The keys of the conditions that are firing now. */
    Set<String> firing() {
        return keys(fired.stream()
                .filter(topic -> state(topic) == VerdictState.FIRING)
                .toList());
    }

    private static Set<String> keys(Collection<Topic> topics) {
        return topics.stream().map(Topic::condition).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The members and links about which a condition has been firing at any time so far. */
    Set<String> firedAbout(String condition) {
        return fired.stream()
                .filter(topic -> topic.condition().equals(condition) && topic.subject() != null)
                .map(Topic::subject)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Everything that was said of incidents so far. */
    List<Incident> incidents() {
        return incidents;
    }

    /** The ids of all incidents, each with the last that was said of it. */
    Map<String, Incident> latest() {
        Map<String, Incident> latest = new LinkedHashMap<>();
        incidents.forEach(incident -> latest.put(incident.id(), incident));
        return latest;
    }
}
