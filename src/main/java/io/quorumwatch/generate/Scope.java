package io.quorumwatch.generate;

import io.quorumwatch.backup.BackupWatchers;
import io.quorumwatch.catalogue.CatalogueEntry;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.alerting.AlertLabels;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What generated files cover: the clusters of a configuration, or every built-in profile with its defaults. */
public final class Scope {

    /** Stands in for the cluster's name in generated text. */
    static final String CLUSTER = "CLUSTER_NAME";

    private static final int EXAMPLE_SIZE = 3;

    private final List<RuleSet> ruleSets;
    private final List<Profile> profiles;
    private final @Nullable AgentConfig config;
    private final boolean compact;
    private final AlertLabels labels;

    private Scope(List<RuleSet> ofClusters, Stream<Profile> used, @Nullable AgentConfig config) {
        RuleSet agent = new RuleSet(List.of(ClusterConfig.AGENT), WatchPlan.ofAgent());
        this.ruleSets = Stream.concat(ofClusters.stream(), Stream.of(agent)).toList();
        Map<String, Profile> byName = new TreeMap<>();
        used.forEach(profile -> byName.putIfAbsent(profile.name(), profile));
        this.profiles = List.copyOf(byName.values());
        this.config = config;
        compact = false;
        labels = config == null ? AlertLabels.DEFAULT : config.notification().labels();
    }

    private Scope(Scope other, boolean compact, AlertLabels labels) {
        ruleSets = other.ruleSets;
        profiles = other.profiles;
        config = other.config;
        this.compact = compact;
        this.labels = labels;
    }

    /** Returns this scope with {@linkplain CompactAlerts one alerting rule} for most conditions. */
    public Scope compact() {
        return new Scope(this, true, labels);
    }

    /** Returns this scope with each severity under its own name, for the chart, which maps them itself. */
    public Scope withoutSeverityLabels() {
        return new Scope(this, compact, AlertLabels.NONE);
    }

    /** Whether the configuration has the agent notify Alertmanager itself. */
    public boolean notifiesAlertmanager() {
        return config != null && config.notification().hasAlertmanager();
    }

    boolean isCompact() {
        return compact;
    }

    /** Returns {@code http.external-url} without a final slash; empty if there is none. */
    String externalUrl() {
        URI url = config == null ? null : config.http().externalUrl();
        return url == null ? "" : url.toString().replaceAll("/+$", "");
    }

    /** Covers one example cluster per built-in profile. */
    public static Scope builtIn() {
        Profiles profiles = Profiles.load();
        return new Scope(
                profiles.names().stream()
                        .map(profiles::profile)
                        .map(profile -> new RuleSet(List.of(profile.name()), profile.plan(example(profile))))
                        .toList(),
                profiles.names().stream().map(profiles::profile),
                null);
    }

    /** Covers the configured clusters. Clusters with the same settings are described once. */
    public static Scope of(AgentConfig config) {
        return of(config, BackupWatchers::conditions);
    }

    /** Also covers the conditions of each cluster's registered watchers. */
    static Scope of(AgentConfig config, Function<ClusterConfig, List<CatalogueEntry>> registered) {
        Map<List<Object>, List<ClusterConfig>> groups = config.clusters().stream()
                .collect(Collectors.groupingBy(
                        cluster -> List.of(settings(cluster), registered.apply(cluster)),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return new Scope(
                groups.values().stream()
                        .map(group -> ruleSet(group, registered.apply(group.get(0))))
                        .toList(),
                groups.values().stream().map(group -> Profiles.load().profile(group.get(0))),
                config);
    }

    /** Returns the condition keys of each cluster or built-in profile, and those of the agent. */
    public Map<String, List<String>> conditionsByName() {
        Map<String, List<String>> conditions = new TreeMap<>();
        ruleSets.forEach(rules -> rules.names().forEach(name -> conditions.put(name, rules.conditions())));
        return conditions;
    }

    boolean isConfigured() {
        return config != null;
    }

    AlertLabels labels() {
        return labels;
    }

    /**
     * How long a generated warning waits; zero unless an Alertmanager has an {@code absence-grace}. It is then no louder than the agent's own alert,
     * which arrives first.
     */
    Duration warningHold() {
        return config == null
                ? Duration.ZERO
                : config.notification().receivers().stream()
                        .filter(receiver -> receiver.kind() == ReceiverConfig.Kind.ALERTMANAGER
                                && !receiver.absenceGrace().isZero())
                        .map(receiver -> receiver.absenceGrace().plusMinutes(1))
                        .max(Duration::compareTo)
                        .orElse(Duration.ZERO);
    }

    boolean hasFleet() {
        return config != null && config.fleet() != null;
    }

    /** Returns the profiles in use, ordered by name. */
    List<Profile> profiles() {
        return profiles;
    }

    /** Returns the profile of a rule set, or all profiles for the agent's own rules. */
    List<Profile> profilesOf(RuleSet rules) {
        return profiles.stream()
                .filter(profile -> rules.isAgent()
                        || profile.name().equals(rules.plan().cluster().profile()))
                .toList();
    }

    List<RuleSet> ruleSets() {
        return ruleSets;
    }

    /** Returns the rule sets that evaluate each condition, by condition key in alphabetical order. */
    Map<String, List<RuleSet>> byCondition() {
        Map<String, List<RuleSet>> users = new TreeMap<>();
        for (RuleSet rules : ruleSets) {
            rules.conditions()
                    .forEach(key -> users.computeIfAbsent(key, unused -> new ArrayList<>())
                            .add(rules));
        }
        return users;
    }

    private static List<Object> settings(ClusterConfig cluster) {
        return List.of(
                cluster.profile(),
                cluster.pollEvery(),
                cluster.parameters(),
                cluster.thresholds(),
                cluster.options().withLabels(Map.of()).withAgents(List.of()).withBackup(null),
                cluster.members().stream().map(MemberConfig::role).sorted().toList());
    }

    private static RuleSet ruleSet(List<ClusterConfig> clusters, List<CatalogueEntry> registered) {
        ClusterConfig first = clusters.get(0);
        ClusterConfig unnamed = new ClusterConfig(
                        CLUSTER,
                        first.profile(),
                        first.pollEvery(),
                        first.scrapeTimeout(),
                        first.critical(),
                        first.parameters(),
                        first.thresholds(),
                        first.members(),
                        null)
                .withOptions(first.options());
        Profile profile = Profiles.load().profile(first);
        return new RuleSet(
                clusters.stream().map(ClusterConfig::name).toList(),
                WatchPlan.of(
                        unnamed,
                        profile.voters(),
                        profile.catalogue().with(registered).thresholds()));
    }

    private static ClusterConfig example(Profile profile) {
        Duration interval = profile.terms().pollEvery();
        MemberConfig member =
                new MemberConfig("member", profile.terms().defaultRole(), null, MemberConfig.Access.PLAIN, null);
        return new ClusterConfig(
                CLUSTER,
                profile.name(),
                interval,
                interval,
                true,
                new Parameters(profile.terms().defaults()),
                Map.of(),
                Collections.nCopies(EXAMPLE_SIZE, member),
                null);
    }
}
