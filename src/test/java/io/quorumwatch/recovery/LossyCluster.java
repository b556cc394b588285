package io.quorumwatch.recovery;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictTable;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.TestClusters;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A modelled cluster of the members m0, m1 and so on. Its own name for m0 is node-0, and its id a0. It starts healthy, led by m0. */
final class LossyCluster {

    static final long POSITION = 1000;

    private final String profile;
    private final WatchPlan plan;
    private final Map<String, Function<String, MemberReading>> members = new TreeMap<>();
    private final List<Peer> list = new ArrayList<>();
    private final Map<String, Map<String, Boolean>> links = new TreeMap<>();
    private final Map<String, String> ownAddresses = new TreeMap<>();
    private boolean severalAddresses;
    private ClusterState state;
    private LastKnownMembers known;
    private VerdictTable verdicts = VerdictTable.EMPTY;
    private Instant now = Instant.parse("2026-05-01T12:00:00Z");

    LossyCluster(String profile, int size) {
        this(profile, size, Map.of());
    }

    LossyCluster(String profile, int size, Map<String, Object> parameters) {
        this(profile, size, parameters, Profiles.load().profile(profile));
    }

    /** The definition extends the named profile. */
    LossyCluster(String profile, int size, Profile definition) {
        this(profile, size, Map.of(), definition);
    }

    private LossyCluster(String profile, int size, Map<String, Object> parameters, Profile definition) {
        this.profile = profile;
        List<String> names =
                IntStream.range(0, size).mapToObj(index -> "m" + index).toList();
        ClusterConfig cluster = TestClusters.of(
                "kv",
                profile,
                parameters,
                Duration.ofSeconds(1),
                names.stream()
                        .map(name -> new MemberConfig(
                                name,
                                TestClusters.VOCABULARY.profile(profile).defaultRole(),
                                URI.create("http://" + name + "/"),
                                MemberConfig.Access.PLAIN,
                                null))
                        .toList());
        plan = definition.plan(cluster);
        state = ClusterState.initial(plan);
        for (String name : names) {
            list.add(new Peer(identity(name), ownName(name), false, profile.equals("etcd") ? address(name) : null));
            follows(name, POSITION);
        }
        leads("m0", POSITION).pass();
    }

    private static String ownName(String member) {
        return member.replace("m", "node-");
    }

    private String identity(String member) {
        return List.of("etcd", "zookeeper").contains(profile) ? member.replace('m', 'a') : ownName(member);
    }

    private String address(String member) {
        return profile.equals("etcd") ? "https://" + member + ":2380" : member + ":8300";
    }

    /** The cluster's member list, which a test may change. While it is empty, the members show none. */
    List<Peer> list() {
        return list;
    }

    @CanIgnoreReturnValue
    LossyCluster leads(String member, long position) {
        return responds(member, position, "original", true, true);
    }

    @CanIgnoreReturnValue
    LossyCluster follows(String member, long position) {
        return responds(member, position, "original", false, true);
    }

    @CanIgnoreReturnValue
    LossyCluster waits(String member, long position) {
        return responds(member, position, "original", false, false);
    }

    /** The origin distinguishes clusters, and the ids that members get when they start empty. */
    @CanIgnoreReturnValue
    LossyCluster responds(String member, long position, String origin, boolean leads, boolean led) {
        Signals.Builder signals = new Signals.Builder();
        signals.set(Signal.IN_GROUP, 1);
        signals.set(Signal.LEADS, leads ? 1 : 0);
        signals.set(Signal.HEARS_LEADER, led ? 1 : 0);
        signals.set(Signal.LEADER_CHANGES, 1);
        signals.set(Signal.TERM, 1);
        List.of("revision", "log-index", "commit-index", "applied-index", "zxid")
                .forEach(signal -> signals.set(signal, position < 0 ? Double.NaN : (double) position));
        Map<String, String> attributes = switch (profile) {
            case "consul", "nomad" ->
                Map.of(
                        "id",
                        origin + "-" + member,
                        "address",
                        ownAddresses.getOrDefault(member, address(member)),
                        "listed-address",
                        address(member));
            case "etcd" ->
                severalAddresses
                        ? Map.of("several-addresses", "true")
                        : Map.of("cluster", origin, "url", "https://" + member + ":2379");
            case "vault" -> Map.of("listed-address", address(member));
            case "patroni" ->
                Map.of(
                        "registered-members",
                        String.join("\n", list.stream().map(Peer::id).toList()));
            default -> Map.of();
        };
        members.put(
                member,
                name -> new MemberReading(
                        "kv",
                        name,
                        state.member(name).config().role(),
                        now,
                        now,
                        null,
                        false,
                        false,
                        signals.build(),
                        links.getOrDefault(name, Map.of()),
                        identity(name),
                        null,
                        null,
                        null,
                        null,
                        new MemberStatus(
                                null,
                                null,
                                null,
                                list.isEmpty() ? null : list,
                                List.of(),
                                false,
                                null,
                                null,
                                null,
                                List.of(),
                                List.of(),
                                List.of(),
                                attributes),
                        null));
        return this;
    }

    /** Applies to the responses that are set from now on. */
    LossyCluster withSeveralAddresses() {
        severalAddresses = true;
        return this;
    }

    /** The member reports this address, and the list keeps its old one. Applies to the responses that are set from now on. */
    @CanIgnoreReturnValue
    LossyCluster reportsAddress(String member, String address) {
        ownAddresses.put(member, address);
        return this;
    }

    LossyCluster keepsLink(String member, String peer) {
        links.put(member, Map.of(peer, true));
        return with(member, "bonds", 1);
    }

    /** Changes one signal of a member that responds. */
    @CanIgnoreReturnValue
    LossyCluster with(String member, String signal, double value) {
        members.compute(
                member,
                (name, before) -> before.andThen(reading -> {
                    Signals.Builder signals = reading.signals().toBuilder();
                    signals.set(signal, value);
                    return reading.with(signals.build());
                }));
        return this;
    }

    @CanIgnoreReturnValue
    LossyCluster stop(String... stopped) {
        List.of(stopped).forEach(member -> fails(member, ScrapeFailure.REFUSED, null));
        return this;
    }

    @CanIgnoreReturnValue
    LossyCluster fails(String member, ScrapeFailure failure, String error) {
        members.put(
                member,
                name -> MemberReading.failed(
                        "kv", name, state.member(name).config().role(), now, now, failure, error, false));
        return this;
    }

    /** Scrapes every member for long enough that older results have expired. */
    @CanIgnoreReturnValue
    LossyCluster pass() {
        for (int scrape = 0; scrape < 10; scrape++) {
            now = now.plusSeconds(1);
            members.forEach((name, reading) -> state = state.with(reading.apply(name)));
            known = LastKnownMembers.next(known, state, now);
        }
        return this;
    }

    LossyCluster reports(String condition, String subject, VerdictState result, Map<String, Object> evidence) {
        verdicts = verdicts.with(VerdictUpdate.of(
                VerdictUpdate.Kind.FOREIGN,
                new Verdict(
                        "kv",
                        Concern.MEMBER,
                        condition,
                        subject,
                        result,
                        result,
                        Severity.WARNING,
                        now,
                        now,
                        condition,
                        evidence)));
        return this;
    }

    /** Only the stored members outlast this. */
    @CanIgnoreReturnValue
    LossyCluster restartAgent() {
        state = ClusterState.initial(plan);
        return this;
    }

    @CanIgnoreReturnValue
    LossyCluster forgetEverything() {
        known = null;
        return restartAgent();
    }

    /** The members that respond with the cluster's data. */
    List<String> intact(RecoveryRequest request) {
        return Survey.names(Survey.of(state, known, request, now).where(member -> member.sight() == Sight.DATA));
    }

    RecoveryAdvice lost(String... lost) {
        return pass().advise(new RecoveryRequest(List.of(lost), List.of(), null, false, false));
    }

    RecoveryAdvice advise(RecoveryRequest request) {
        return advise(request, DcsHealth.UNKNOWN);
    }

    RecoveryAdvice advise(RecoveryRequest request, DcsHealth dcs) {
        return RecoveryPlanner.advise(
                new ClusterSnapshot(state, verdicts, List.of(), now, true),
                LastKnownMembers.next(known, state, now),
                request,
                dcs,
                now);
    }
}
