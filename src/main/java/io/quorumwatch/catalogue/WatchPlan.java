package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.config.ThresholdOverride;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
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

    /** A page older than this many poll periods no longer says how things are ... */
    private static final int STALE_PERIODS = 3;

    /** ... but a fast poll does not make a member stale sooner than this. */
    private static final Duration LEAST_STALE = Duration.ofSeconds(3);

    /**
     * How long members may take to join unless a configuration says otherwise: the hold of {@code member-booting}.
     *
     * @hidden
     */
    public static final Duration BOOTS_WITHIN = Duration.ofMinutes(2);

    /**
     * Internal: the default page period of {@code cluster-not-ready}.
     *
     * @hidden
     */
    public static final Duration DEFAULT_OUTAGE_PERIOD =
            Objects.requireNonNull(Condition.CLUSTER_NOT_READY.page()).fixed();

    private static final String EXPECTED_CLIENTS = "expected-clients";

    /** The universe of clusters that do not say another: the library's own (facts/mosaik.md 1). */
    private static final String USUAL_UNIVERSE = "b82b6f3b4a";

    private final String watched;
    private final ClusterTerms terms;
    private final List<MemberConfig> members;
    private final Set<String> committee;
    private final boolean critical;
    private final int minParticipants;
    private final double expectedClients;
    private final double broadcastBytes;
    private final ClusterConfig cluster;
    private final Thresholds thresholds;
    private final Set<ConditionSpec> judged;
    private final Duration staleAfter;
    private final Cadence cadence;
    private final ServiceNeeds serviceNeeds;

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
        this.minParticipants = Math.toIntExact(cluster.parameters().number("min-participants", 0));
        this.expectedClients = numberOrUnknown(cluster, EXPECTED_CLIENTS);
        this.broadcastBytes = numberOrUnknown(cluster, "broadcast-bytes");
        this.cluster = cluster;
        this.thresholds = thresholds;
        this.judged = Collections.unmodifiableSet(judged);
        this.staleAfter = staleAfter(terms.pollEvery());
        this.cadence = Cadence.of(
                terms.pollEvery(),
                thresholds.catalogue(),
                thresholds.unextended(Condition.LEADER_ABSENT, cluster, terms));
        this.serviceNeeds = resolveServiceNeeds();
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
        boolean agent = cluster.name().equals(ClusterConfig.AGENT);
        Set<ConditionSpec> judged = new LinkedHashSet<>();
        for (ConditionSpec condition : thresholds.conditions()) {
            if (isExpected(condition, cluster, terms)
                    && condition.aboutTheAgent() == agent
                    && condition != Condition.UNIVERSE_INCIDENT) {
                judged.add(condition);
            }
        }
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

    /** Some conditions mean nothing without their parameter. */
    private static boolean isExpected(ConditionSpec condition, ClusterConfig cluster, ClusterTerms terms) {
        if (condition == Condition.ROUND_STALL || condition == Condition.ROUND_SLOW) {
            return terms.expectsRounds();
        }
        return condition != Condition.CLIENTS_MISSING || expectsClients(cluster);
    }

    private static boolean expectsClients(ClusterConfig cluster) {
        return cluster.parameters().number(EXPECTED_CLIENTS, -1) >= 0;
    }

    private static double numberOrUnknown(ClusterConfig cluster, String parameter) {
        long number = cluster.parameters().number(parameter, -1);
        return number < 0 ? Double.NaN : number;
    }

    private static String universe(ClusterConfig cluster) {
        String network = cluster.parameters().text("network");
        return network == null ? USUAL_UNIVERSE : network;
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

    /** Registered watchers come and go without disturbing the rules, which keep no state for them. */
    private Set<ConditionSpec> ofProfile() {
        Set<ConditionSpec> conditions = new HashSet<>(judged);
        catalogue().registered().forEach(conditions::remove);
        return conditions;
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
     * Whether any member is looked at in one of these places; true also of a cluster whose members are not known yet.
     *
     * @hidden
     */
    public boolean anyIn(Set<String> places) {
        Set<String> own = addresses();
        return own.isEmpty() || places.isEmpty() || own.stream().anyMatch(places::contains);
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
        return minParticipants;
    }

    /**
     * Whether a round without anybody in it is against what the configuration expects; where it says nothing, it is.
     *
     * @hidden
     */
    public boolean expectsParticipants() {
        return expectedClients != 0;
    }

    /** How many clients were launched; {@code NaN} where nobody has said. */
    public double expectedClients() {
        return expectedClients;
    }

    /** The length of a round's broadcast vector, {@code B} in the documents; {@code NaN} where that is not known. */
    public double broadcastBytes() {
        return broadcastBytes;
    }

    /** The universe that the cluster lives in, perhaps beside others; null for a kind of system that has none. */
    public @Nullable String universe() {
        return knowsUniverses() ? universe(cluster) : null;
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
     * Whether what is pending will have fired by then, when it stays true.
     *
     * @hidden
     */
    public boolean firesBy(Verdict pending, Instant time) {
        ConditionSpec condition = condition(pending.condition());
        Timing timing = condition == null ? null : timing(condition);
        return timing != null && !pending.since().plus(timing.first()).isAfter(time);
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

    /** A cluster that turns {@code leader-absent} or {@code quorum-lost} off has opted out of that outage, whatever its profile declares. */
    private ServiceNeeds resolveServiceNeeds() {
        ServiceNeeds declared = catalogue().declaredService();
        if (declared == null || isSwitched(Condition.LEADER_ABSENT) || isSwitched(Condition.QUORUM_LOST)) {
            return ServiceNeeds.implied(isOutage(Condition.LEADER_ABSENT), isOutage(Condition.QUORUM_LOST));
        }
        return declared;
    }

    private boolean isSwitched(Condition condition) {
        return catalogue().enables(condition) != judged.contains(condition);
    }

    private boolean isOutage(Condition condition) {
        return timing(condition) != null && availability(condition.key()) == Availability.NOT_READY;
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
     * How long an election may interrupt service without counting as an outage: the pending period of {@code leader-absent}.
     *
     * @hidden
     */
    public Duration electionAllowance() {
        Timing absent = timing(Condition.LEADER_ABSENT);
        return absent == null ? tellsAfter() : absent.first();
    }

    /**
     * Internal: how long the cluster may be down without a page; zero unless that is longer than by default.
     *
     * @hidden
     */
    public Duration toleratedOutage() {
        Condition notReady = Condition.CLUSTER_NOT_READY;
        Timing timing = timing(notReady);
        Duration period = timing == null ? null : timing.pageAfter();
        // The default period is extended to the next scrape, which is no request to tolerate an outage.
        boolean extended = !cluster.thresholds().containsKey(notReady.key())
                && cadence.interval().plus(Cadence.JITTER).equals(period);
        return period != null && !extended && period.compareTo(DEFAULT_OUTAGE_PERIOD) > 0 ? period : Duration.ZERO;
    }

    /**
     * Whether a long interval has extended the condition's pending period to just after the next scrape.
     *
     * @hidden
     */
    public boolean awaitsNextScrape(Condition condition) {
        Timing timing = timing(condition);
        return timing != null
                && cadence.isSlow()
                && timing.first().compareTo(thresholds.unextended(condition, cluster, terms)) > 0;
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
        return concernsOf(judged);
    }

    /**
     * Like {@link #concerns()}, without the conditions of registered watchers.
     *
     * @hidden
     */
    public Set<Concern> concernsOfProfile() {
        return concernsOf(ofProfile());
    }

    private static Set<Concern> concernsOf(Set<ConditionSpec> conditions) {
        Set<Concern> concerns = EnumSet.noneOf(Concern.class);
        conditions.stream()
                .filter(condition -> condition != Condition.CLUSTER_NOT_READY)
                .forEach(condition -> concerns.add(condition.concern()));
        return concerns;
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
     * A condition that returns within this time is flapping, and keeps firing until it has been absent for as long.
     *
     * @hidden
     */
    public Duration flapPeriod() {
        return Duration.ofMillis(Math.round(1000 * limit(Limit.FLAP_SECONDS)));
    }

    /**
     * How long a member may take to join its group after a start.
     *
     * @hidden
     */
    public Duration bootsWithin() {
        Timing booting = timing(Condition.MEMBER_BOOTING);
        return booting == null ? BOOTS_WITHIN : booting.first();
    }

    /**
     * How long one who has not seen the cluster before must look at least until what is wrong shows: three looks.
     *
     * @hidden
     */
    public Duration tellsAfter() {
        return staleAfter.plus(terms.pollEvery());
    }

    static Duration staleAfter(Duration pollEvery) {
        Duration periods = pollEvery.multipliedBy(STALE_PERIODS);
        return periods.compareTo(LEAST_STALE) > 0 ? periods : LEAST_STALE;
    }

    /**
     * The built-in conditions among {@link #enabled()}, by concern.
     *
     * @hidden
     */
    public Map<Concern, List<Condition>> conditions() {
        Map<Concern, List<Condition>> byConcern = new HashMap<>();
        for (ConditionSpec spec : judged) {
            if (spec instanceof Condition condition) {
                byConcern
                        .computeIfAbsent(condition.concern(), concern -> new ArrayList<>())
                        .add(condition);
            }
        }
        return byConcern;
    }
}
