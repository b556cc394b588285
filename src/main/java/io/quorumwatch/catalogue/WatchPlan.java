package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.config.profile.ThresholdOverride;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How one cluster is judged: its members, its terms, and the catalogue's numbers after the profile's and the operator's
 * overrides. Immutable.
 */
public final class WatchPlan {

    private final String watched;
    private final ClusterTerms terms;
    private final List<MemberConfig> members;
    private final Set<String> committee;
    private final boolean critical;
    private final RoundParameters rounds;
    private final ClusterConfig cluster;
    private final Thresholds thresholds;
    private final Set<ConditionSpec> judged;
    private final Duration staleAfter;
    private final Cadence cadence;
    private final ServiceNeeds serviceNeeds;
    private final Periods periods;

    private final boolean hasApi;

    private WatchPlan(
            ClusterConfig cluster,
            Set<String> committee,
            Thresholds thresholds,
            Set<ConditionSpec> judged,
            boolean hasApi) {
        this.hasApi = hasApi;
        this.watched = cluster.name();
        this.terms = terms(cluster, committee.size());
        this.members = cluster.members();
        this.committee = committee;
        this.critical = cluster.critical();
        this.rounds = RoundParameters.of(cluster.parameters());
        this.cluster = cluster;
        this.thresholds = thresholds;
        this.judged = Collections.unmodifiableSet(judged);
        this.staleAfter = Periods.staleAfter(terms.pollEvery());
        this.cadence = Cadence.of(
                terms.pollEvery(),
                thresholds.catalogue(),
                thresholds.unextended(Condition.LEADER_ABSENT, cluster, terms));
        this.serviceNeeds = EnabledConditions.serviceNeeds(judged, thresholds.catalogue());
        this.periods = new Periods(this, thresholds);
    }

    /**
     * The plan for the agent itself, which is judged under the name {@value ClusterConfig#AGENT}.
     *
     * @hidden
     */
    public static WatchPlan ofAgent() {
        ClusterConfig agent = new ClusterConfig(
                ClusterConfig.AGENT,
                ClusterConfig.AGENT,
                Duration.ofSeconds(1),
                Duration.ofSeconds(1),
                false,
                Parameters.NONE,
                Map.of(),
                List.of(),
                null);
        return of(agent, Set.of(), Map.of());
    }

    /**
     * The plan for a cluster.
     *
     * @param cluster what the operator wrote
     * @param voters the roles whose members vote
     * @param profile what the profile overrides of the catalogue, by condition or limit key
     * @hidden
     */
    public static WatchPlan of(ClusterConfig cluster, Set<String> voters, Map<String, ThresholdOverride> profile) {
        List<String> committee = new ArrayList<>();
        for (MemberConfig member : cluster.members()) {
            if (voters.contains(member.role())) {
                committee.add(member.name());
            }
        }
        ClusterTerms terms = terms(cluster, committee.size());
        Thresholds thresholds = Thresholds.of(cluster, terms, Catalogue.of(profile));
        Set<ConditionSpec> judged = EnabledConditions.of(cluster, terms, thresholds);
        return new WatchPlan(cluster, Set.copyOf(committee), thresholds, judged, true);
    }

    /**
     * Internal: the same plan for an agent without an HTTP server.
     *
     * @hidden
     */
    public WatchPlan withoutApi() {
        return new WatchPlan(cluster, committee, thresholds, judged, false);
    }

    /**
     * Internal: whether commands can query the agent about this cluster.
     *
     * @hidden
     */
    public boolean hasApi() {
        return hasApi;
    }

    private static ClusterTerms terms(ClusterConfig cluster, int voters) {
        return ClusterTerms.of(cluster, cluster.parameters().committeeSize(voters));
    }

    /**
     * Whether the other plan judges the same conditions of the same cluster by the same limits: at most with other members and other holds.
     * Who judges by one can go on by the other, and forgets nothing.
     *
     * @hidden
     */
    public boolean canGoOnBy(WatchPlan other) {
        ClusterConfig next = other.cluster;
        return watched.equals(other.watched)
                && cluster.hasSameProfile(next)
                && cluster.pollEvery().equals(next.pollEvery())
                && cluster.parameters().equals(next.parameters())
                && ofProfile().equals(other.ofProfile())
                && limits(cluster).equals(limits(next));
    }

    private Set<ConditionSpec> ofProfile() {
        return EnabledConditions.withoutRegistered(judged, catalogue());
    }

    private static Map<String, Double> limits(ClusterConfig cluster) {
        Map<String, Double> limits = new HashMap<>();
        cluster.thresholds().forEach((key, override) -> {
            if (override.limit() != null) {
                limits.put(key, override.limit());
            }
        });
        return limits;
    }

    /**
     * Whether any condition is evaluated for this subject.
     *
     * @hidden
     */
    public boolean judges(ConditionSpec condition, @Nullable String subject) {
        return judged.contains(condition) && (subject == null || knows(subject));
    }

    /**
     * Whether whoever this subject names is a member.
     *
     * @hidden
     */
    public boolean knows(String subject) {
        return Arrays.stream(subject.split("->", 2))
                .allMatch(name ->
                        members.stream().anyMatch(member -> member.name().equals(name)));
    }

    /**
     * Where its members are looked at.
     *
     * @hidden
     */
    public Set<String> addresses() {
        Set<String> addresses = new HashSet<>();
        for (MemberConfig member : members) {
            String address = member.address();
            addresses.add(address == null ? member.name() : address);
        }
        return addresses;
    }

    /**
     * What the operator wrote, with the members that there are now.
     *
     * @hidden
     */
    public ClusterConfig cluster() {
        return cluster;
    }

    /** The cluster's name. */
    public String watched() {
        return watched;
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public ClusterTerms terms() {
        return terms;
    }

    /**
     * All members, in the order of the configuration.
     *
     * @hidden
     */
    public List<MemberConfig> members() {
        return members;
    }

    /** Whether the member is of the committee by its role; an etcd learner is, and has no vote yet. */
    public boolean inCommittee(String member) {
        return committee.contains(member);
    }

    /**
     * Whether the cluster may make the aggregate {@code not_ready}.
     *
     * @hidden
     */
    public boolean critical() {
        return critical;
    }

    /**
     * Whether the operator says how many members have a vote.
     *
     * @hidden
     */
    public boolean saysCommitteeSize() {
        return cluster.parameters().committeeSize(0) > 0;
    }

    /** The fewest clients for which the leader opens a round; 0 where that is not known. */
    public int minParticipants() {
        return rounds.minParticipants();
    }

    /**
     * Whether a round without anybody in it is against what the configuration expects; where it says nothing, it is.
     *
     * @hidden
     */
    public boolean expectsParticipants() {
        return rounds.expectedClients() != 0;
    }

    /** How many clients were launched; {@code NaN} where nobody has said. */
    public double expectedClients() {
        return rounds.expectedClients();
    }

    /** The length of a round's broadcast vector, {@code B} in the documents; {@code NaN} where that is not known. */
    public double broadcastBytes() {
        return rounds.broadcastBytes();
    }

    /** The universe that the cluster lives in, perhaps beside others; null for a kind of system that has none. */
    public @Nullable String universe() {
        return knowsUniverses() ? rounds.universe() : null;
    }

    private boolean knowsUniverses() {
        return !cluster.name().equals(ClusterConfig.AGENT) && thresholds.timing(Condition.UNIVERSE_INCIDENT) != null;
    }

    /**
     * The plans for judging universes: one for each cluster that shares its universe with another of these, with
     * {@code universe-incident} as the only condition. A cluster alone in its universe can have no such incident, and gets none.
     */
    public static List<WatchPlan> sharingUniverses(Collection<WatchPlan> plans) {
        Map<@Nullable String, Integer> sizes = new HashMap<>();
        plans.forEach(plan -> sizes.merge(plan.universe(), 1, Integer::sum));
        return plans.stream()
                .filter(plan -> plan.universe() != null && sizes.getOrDefault(plan.universe(), 0) > 1)
                .map(plan -> new WatchPlan(
                        plan.cluster,
                        plan.committee,
                        plan.thresholds,
                        Set.of(Condition.UNIVERSE_INCIDENT),
                        plan.hasApi))
                .toList();
    }

    /**
     * The condition's holds, or null when it is not judged for this cluster.
     *
     * @hidden
     */
    public @Nullable Timing timing(Condition condition) {
        return timing((ConditionSpec) condition);
    }

    /**
     * The timing of any condition, or null if it is not evaluated for this cluster.
     *
     * @hidden
     */
    public @Nullable Timing timing(ConditionSpec condition) {
        return judged.contains(condition) ? thresholds.timing(condition) : null;
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public double limit(Limit limit) {
        return thresholds.limit(limit);
    }

    /** The value of a built-in limit, or of one that the profile declares. */
    public double limit(String key) {
        return thresholds.limit(key);
    }

    /**
     * The configured threshold of the declarative rule with this key.
     *
     * @hidden
     */
    public double threshold(String key) {
        ThresholdRule rule = Objects.requireNonNull(catalogue().rule(key), key);
        return Thresholds.number(
                cluster.thresholds().get(key), rule.comparison().threshold(this));
    }

    /** The catalogue of the cluster's profile. */
    public Catalogue catalogue() {
        return thresholds.catalogue();
    }

    /** The built-in or profile-defined condition with this key, enabled or not; null if there is none. */
    public @Nullable ConditionSpec condition(String key) {
        return catalogue().condition(key);
    }

    /**
     * The effect of a firing condition on this cluster's health.
     *
     * @hidden
     */
    public Availability availability(String key) {
        return catalogue().availability(key);
    }

    /**
     * What the cluster needs to serve its clients.
     *
     * @hidden
     */
    public ServiceNeeds serviceNeeds() {
        return serviceNeeds;
    }

    /**
     * Whether the cluster stops serving without a leader.
     *
     * @hidden
     */
    public boolean needsLeader() {
        return serviceNeeds.leader();
    }

    /**
     * Whether the cluster stops serving without a majority.
     *
     * @hidden
     */
    public boolean needsQuorum() {
        return serviceNeeds.quorum();
    }

    /**
     * The texts of conditions, with this cluster's thresholds and terms.
     *
     * @hidden
     */
    public ConditionText text() {
        return new ConditionText(this);
    }

    /**
     * The conditions that are evaluated for this cluster.
     *
     * @hidden
     */
    public Set<ConditionSpec> enabled() {
        return judged;
    }

    /**
     * The concerns whose watcher has an enabled condition to evaluate.
     *
     * @hidden
     */
    public Set<Concern> concerns() {
        return EnabledConditions.concerns(judged);
    }

    /**
     * Like {@link #concerns()}, without the conditions of registered watchers.
     *
     * @hidden
     */
    public Set<Concern> concernsOfProfile() {
        return EnabledConditions.concerns(ofProfile());
    }

    /** The age from which a page no longer says how things are: three poll periods, at least 3 s. */
    public Duration staleAfter() {
        return staleAfter;
    }

    /**
     * Internal: the scrape interval beside the profile's default.
     *
     * @hidden
     */
    public Cadence cadence() {
        return cadence;
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public Periods periods() {
        return periods;
    }
}
