package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.OwnInstance;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.state.ClusterState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Judges a recording in virtual time. What comes out, and in which order, depends on the recording and the configuration alone.
 */
public final class Replay {

    private final List<Supplier<ReplayedCluster>> fresh = new ArrayList<>();
    private final List<ReplayedCluster> clusters = new ArrayList<>();
    private final Map<String, ReplayedDiscovery> discoveries = new HashMap<>();
    private List<Maintenance> declared = List.of();
    private Instant restartAt = Instant.MAX;
    private Predicate<RecordedLook> kept = scrape -> true;
    private Consumer<ReplayedAgent> starts = agent -> {};

    private final boolean readsLogs;
    private Consumer<? super MemberReading> readings = reading -> {};
    private Consumer<? super ClusterState> states = state -> {};
    private Consumer<? super ClusterSnapshot> snapshots = snapshot -> {};
    private Consumer<? super String> remarks = remark -> {};
    private @Nullable Consumer<? super HealthChange> health;
    private @Nullable Consumer<? super AdviceChange> advice;
    private @Nullable Consumer<? super SentMessage> sent;
    private Consumer<? super FoldChange> folds = change -> {};

    /**
     * What of a recording is to be seen.
     *
     * @param onlyDocumented of a profile's families, only those that the operators' documents promise
     * @param hidden families in whose name this is found are not seen; null for none
     * @param logs whether the members' logs are read beside the pages
     */
    public record Sight(boolean onlyDocumented, @Nullable Pattern hidden, boolean logs) {

        /** Everything. */
        public static final Sight ALL = new Sight(false, null, true);

        /** Every page, and no log. */
        public static final Sight PAGES = new Sight(false, null, false);

        Predicate<String> of(Profile profile) {
            Set<String> only = onlyDocumented ? profile.documentedFamilies() : null;
            return family -> (only == null || only.contains(family))
                    && (hidden == null || !hidden.matcher(family).find());
        }
    }

    public Replay(List<ClusterConfig> clusters, Profiles profiles, Sight sight) {
        readsLogs = sight.logs();

        for (ClusterConfig cluster : clusters) {
            Profile profile = profiles.profile(cluster);
            discoveries.put(cluster.name(), new ReplayedDiscovery(cluster, profiles));

            Predicate<String> anothersInstance = OwnInstance.ofOthers(cluster, () -> clusters);
            fresh.add(() -> new ReplayedCluster(
                    cluster,
                    profiles.readerFor(cluster, anothersInstance),
                    profiles.logReaderFor(cluster, anothersInstance),
                    members -> WatchPlan.of(members, profile.voters(), profile.thresholds()),
                    sight.of(profile)));
        }
        fresh.forEach(cluster -> this.clusters.add(cluster.get()));
    }

    /** Together with the messages, also shows when those of a cluster are folded into another's. */
    public void showFolds(Consumer<? super FoldChange> consumer) {
        folds = consumer;
    }

    /** This work is declared on the clusters. */
    public void declare(List<Maintenance> maintenance) {
        declared = List.copyOf(maintenance);
    }

    /** At this time another agent takes over, which knows of the one before it what survives a restart. */
    void restartAt(Instant at) {
        restartAt = at;
    }

    /** Leaves out the other scrapes, as an agent with a longer interval would. */
    void keepOnly(Predicate<RecordedLook> scrapes) {
        kept = scrapes;
    }

    /** Also shows each agent as it starts. */
    void showAgents(Consumer<ReplayedAgent> consumer) {
        starts = consumer;
    }

    private ReplayedAgent start(@Nullable ReplayedAgent previous, Consumer<? super BusMessage> changes, Instant now) {
        ReplayedAgent agent = new ReplayedAgent(
                clusters.stream().map(ReplayedCluster::plan).toList(),
                declared,
                new ReplayedAgent.Listeners(changes, health, advice, sent, folds),
                now);
        starts.accept(agent);
        for (int i = 0; previous != null && i < clusters.size(); i++) {
            ClusterMemory memory = previous.memory(clusters.get(i).name(), restartAt);
            StoredPosition stored = previous.state(memory.watched()).ledger().toStore();
            ReplayedCluster before = clusters.set(i, fresh.get(i).get());
            clusters.get(i).change(before.plan().cluster().members());
            clusters.get(i).resume(memory, stored);
            agent.resume(memory, stored, restartAt);
        }
        return agent;
    }

    /** Also says, a sentence each, what of a recording was not judged although somebody may have meant it to be. */
    public void showRemarks(Consumer<? super String> consumer) {
        remarks = consumer;
    }

    /** Also reports each change of a cluster's health. */
    public void showHealth(Consumer<? super HealthChange> consumer) {
        health = consumer;
    }

    /** Also reports each change of the restart advice for a member. */
    public void showAdvice(Consumer<? super AdviceChange> consumer) {
        advice = consumer;
    }

    /** Also reports each message that a Slack receiver would get. */
    public void showMessages(Consumer<? super SentMessage> consumer) {
        sent = consumer;
    }

    /** Also reports the cluster's state after each reading. */
    public void showStates(Consumer<? super ClusterState> consumer) {
        states = consumer;
    }

    /** Also reports the cluster's state with its verdicts after each reading. */
    public void showSnapshots(Consumer<? super ClusterSnapshot> consumer) {
        snapshots = consumer;
    }

    /** Also shows what each look says. */
    public void showReadings(Consumer<? super MemberReading> consumer) {
        readings = consumer;
    }

    /**
     * Plays the recording from its first look or line to its last and hands every change to {@code changes}, in order of virtual time.
     *
     * @throws BadRecordingException when the recording is not as it should be; what was handed out before stands
     */
    public void play(Path directory, Consumer<? super BusMessage> changes) throws IOException {
        Set<String> all = clusters.stream().map(ReplayedCluster::name).collect(Collectors.toSet());
        play(Map.of(directory, all), changes);
    }

    /**
     * Plays several directories side by side, as {@link #play(Path, Consumer)} does one.
     *
     * @param recordings the names of the clusters that were recorded into each
     */
    public void play(Map<Path, Set<String>> recordings, Consumer<? super BusMessage> changes) throws IOException {
        List<Reel> reels = new ArrayList<>();
        try {
            for (Map.Entry<Path, Set<String>> each : recordings.entrySet()) {
                Set<String> logged = readsLogs ? memberNames(each.getValue()) : Set.of();
                reels.add(new Reel(each.getKey(), each.getValue(), logged));
            }
            play(reels, changes);
        } finally {
            for (Reel reel : reels) {
                reel.close();
            }
        }
    }

    private void play(List<Reel> reels, Consumer<? super BusMessage> changes) throws IOException {
        for (Reel reel : reels) {
            reel.begin();
        }
        Strays strays = new Strays();
        ReplayedAgent agent = null;
        Gaps gaps = new Gaps(clusters.stream()
                .map(ReplayedCluster::pollEvery)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO));
        for (Reel reel = Reel.next(reels); reel != null; reel = Reel.next(reels)) {
            AgentDoubt doubt = gaps.before(
                    reels.stream().map(Reel::lookAt).min(Instant::compareTo).orElse(Instant.MAX));
            Instant now = reel.nextAt();
            if (agent != null) {
                if (doubt != null) {
                    agent.pause(doubt);
                }
                agent.advanceTo(now);
            }
            if (agent == null || !now.isBefore(restartAt)) {
                agent = start(agent, changes, now);
                restartAt = now.isBefore(restartAt) ? restartAt : Instant.MAX;
                follow(reels, now, agent);
            }
            followMembers(reel, now, agent);
            RecordedLine line = reel.nextLine();
            if (line != null) {
                hear(reel, line, agent);
            } else {
                RecordedLook look = reel.nextLook();
                if (kept.test(look) && !read(reel, look, agent) && !reel.followsDiscovery()) {
                    strays.add(look.member());
                }
            }
        }
        if (agent != null) {
            agent.finish();
        }
        boolean hasBegun = agent != null;
        strays.remark(hasBegun, reels, remarks);
        if (readsLogs && hasBegun) {
            reels.forEach(reel -> remarkMissingLogs(reel, reels.size() == 1 ? "" : reel.name() + "/"));
        }
    }

    private void followMembers(Reel reel, Instant now, ReplayedAgent agent) {
        for (MemberChange change = reel.changeDue(now); change != null; change = reel.changeDue(now)) {
            for (ReplayedCluster cluster : clustersOf(reel)) {
                changeMembers(cluster, discovery(cluster).apply(change), agent);
            }
        }
        for (ReplayedCluster cluster : clusters) {
            changeMembers(cluster, discovery(cluster).advanceTo(now), agent);
        }
    }

    private void changeMembers(ReplayedCluster cluster, @Nullable List<MemberConfig> members, ReplayedAgent agent) {
        if (members != null) {
            cluster.change(members);
            agent.change(clusters.stream().map(ReplayedCluster::plan).toList());
        }
    }

    private ReplayedDiscovery discovery(ReplayedCluster cluster) {
        return Objects.requireNonNull(discoveries.get(cluster.name()));
    }

    private void remarkMissingLogs(Reel reel, String place) {
        clustersOf(reel).stream()
                .flatMap(cluster -> cluster.membersWithLogs().stream())
                .distinct()
                .filter(reel::lacksLogOf)
                .forEach(member -> remarks.accept("missing " + place + RecordingFiles.logOf(member) + ", so " + member
                        + " was evaluated without its log"));
    }

    private Set<String> memberNames(Set<String> watched) {
        Set<String> names = new LinkedHashSet<>();
        clusters.stream()
                .filter(cluster -> watched.contains(cluster.name()))
                .forEach(cluster -> names.addAll(cluster.memberNames()));
        return names;
    }

    private List<ReplayedCluster> clustersOf(Reel reel) {
        return clusters.stream().filter(cluster -> reel.isOf(cluster.name())).toList();
    }

    private void follow(List<Reel> reels, Instant now, ReplayedAgent agent) {
        for (Reel reel : reels) {
            for (ReplayedCluster cluster : clustersOf(reel)) {
                for (String member : reel.logged()) {
                    Optional.ofNullable(cluster.follow(member, now)).ifPresent(agent::accept);
                }
            }
        }
    }

    private void hear(Reel reel, RecordedLine line, ReplayedAgent agent) {
        for (ReplayedCluster cluster : clustersOf(reel)) {
            LogEvent event = cluster.read(line);
            if (event != null) {
                agent.accept(event);
            }
        }
    }

    /** Whether any cluster has such a member. */
    private boolean read(Reel reel, RecordedLook look, ReplayedAgent agent) {
        boolean isKnown = false;
        for (ReplayedCluster cluster : clustersOf(reel)) {
            MemberReading reading = cluster.read(look, discovery(cluster)::observe);
            if (reading != null) {
                isKnown = true;
                readings.accept(reading);
                agent.accept(reading);
                states.accept(agent.state(cluster.name()));
                snapshots.accept(agent.snapshot(cluster.name()));
            }
        }
        return isKnown;
    }
}
