package io.quorumwatch.source.discovery;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.source.discovery.Losses.Failure;
import io.quorumwatch.source.discovery.MemberReport.Listed;
import io.quorumwatch.source.scrape.reader.Look;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which members of one cluster are watched. The sources supply addresses; the cluster's member list, or else
 * {@code committee-size}, says who belongs. A voter that leaves its source therefore stays until the cluster can do without it. Pure;
 * only {@link #observe} and {@link #review} may be called from other threads.
 */
final class Roster {

    /** What survives a restart: the last member list, the discovered members, the ids by fingerprint of the address, the failed voters, the fingerprints of {@link #leaders}, and {@link #nodesUnderLeader}. */
    record State(
            List<Listed> list,
            List<Stored> members,
            Map<String, String> ids,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Failure> failures,
            @JsonSetter(nulls = Nulls.AS_EMPTY) Set<String> leaders,
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, Integer> nodes) {
        static final State EMPTY = new State(List.of(), List.of(), Map.of(), List.of(), Set.of(), Map.of());
    }

    record Stored(String name, String role, URI url) {}

    /** What a scrape means for the roster. */
    enum News {
        NONE,
        /** The members must be resolved again. */
        CHANGE,
        /** It is also one of the first that show the member down or without a leader, so the member list should be read now. */
        FAILURE
    }

    private final FailingMembers failing = new FailingMembers();
    private final Losses losses = new Losses();
    private final Map<String, MemberReport> reports = new ConcurrentHashMap<>();
    private final Map<String, String> ids = new HashMap<>();

    /** The members that led when they last responded, and have not been seen stopped since. */
    private final Set<String> leaders = ConcurrentHashMap.newKeySet();

    /** When each member last responded as the leader. */
    private final Map<String, Instant> ledAt = new ConcurrentHashMap<>();

    /** How many members were watched when each of the {@link #leaders} last led. */
    private final Map<String, Integer> nodesUnderLeader = new ConcurrentHashMap<>();

    /** The leaders for whose {@code split-brain-risk} someone has been paged. */
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    private List<Listed> list = List.of();
    private List<MemberConfig> discovered = List.of();
    private volatile List<MemberConfig> watched = List.of();
    private boolean listConfirmed;
    private boolean incomplete = true;

    /** Adds what an earlier run or another agent knew. What this agent has seen itself takes precedence. */
    void restore(State state, DiscoverConfig config) {
        AllowedHosts allowed = config.memberList();
        if (!listConfirmed && !state.list().isEmpty()) {
            list = state.list();
            losses.settle(list, id -> true, Long.MAX_VALUE);
        }
        state.ids().forEach(ids::putIfAbsent);
        state.leaders().stream().filter(key -> !reports.containsKey(key)).forEach(leaders::add);
        state.nodes().forEach(nodesUnderLeader::putIfAbsent);
        for (Failure failure : state.failures()) {
            if (!listConfirmed || !lists(state.list(), failure.voter().id())) {
                // An agent that has handed the cluster over still has its last reports.
                reports.values().removeIf(report -> failure.voter().id().equals(report.id()));
                losses.add(failure);
            }
        }
        List<MemberConfig> stored = state.members().stream()
                .filter(each -> allowed == null || allowed.covers(String.valueOf(UrlHost.host(each.url()))))
                .filter(each -> !config.access().speaksTls()
                        || "https".equals(each.url().getScheme()))
                .map(each -> new MemberConfig(each.name(), each.role(), each.url(), config.access(), null))
                .toList();
        discovered = MemberMerge.of(discovered, List.of(new Found(stored, List.of())))
                .members();
    }

    /** A member whose URL may hold a secret is left out. */
    State state() {
        List<Stored> members = discovered.stream()
                .filter(member -> String.valueOf(member.metrics()).equals(member.displayUrl()))
                .map(member -> new Stored(member.name(), member.role(), Objects.requireNonNull(member.metrics())))
                .toList();
        return new State(
                list, members, Map.copyOf(ids), losses.failures(), Set.copyOf(leaders), Map.copyOf(nodesUnderLeader));
    }

    News observe(MemberTerms terms, Look scrape, MemberReading reading) {
        boolean released = terms.keepsLeader() && trackLeader(scrape.member(), reading);
        News news = observe(
                scrape.member(),
                terms.reports().apply(scrape, reading),
                reading.extra() ? null : reading.answeredAt(),
                terms.listRequestedAt().apply(scrape, reading));
        return released && news == News.NONE ? News.CHANGE : news;
    }

    /** Returns whether the member is no longer a leader to keep. A server that passes a check has outlived its manager. */
    private boolean trackLeader(MemberConfig member, MemberReading reading) {
        String key = key(member);
        if (reading.seen()
                && reading.signals().isTrue(Signal.LEADS)
                && !reading.signals().isTrue(SignalNames.STANDBY_LEADER)) {
            leaders.add(key);
            ledAt.put(key, reading.answeredAt());
            reported.remove(key);
            nodesUnderLeader.put(key, watched.size());
            return false;
        }
        List<ClientCheck> checks = reading.status().checks();
        boolean stopped = checks.stream().noneMatch(ClientCheck::passed)
                && (reading.provesProcessGone() || wasRefusedSince(checks, ledAt.getOrDefault(key, Instant.MAX)));
        return (reading.seen() || stopped) && leaders.remove(key);
    }

    /**
     * Takes the risk of a member that does not respond, and returns whether the members must be resolved again. If only an earlier agent saw it
     * lead, and no risk is known, it has handed over in between.
     */
    boolean review(MemberConfig member, Supplier<FormerLeaders.Risk> risk) {
        String key = key(member);
        if (!leaders.contains(key) || reported.contains(key)) {
            return false;
        }
        return switch (risk.get()) {
            case NONE ->
                !ledAt.containsKey(key)
                        && reports.values().stream().anyMatch(MemberReport::leads)
                        && leaders.remove(key);
            case UNREPORTED -> false;
            case REPORTED -> reported.add(key);
        };
    }

    /** Keeps no leader but these. */
    void keepLeadersAmong(List<MemberConfig> members) {
        Set<String> names = members.stream().map(MemberConfig::name).collect(Collectors.toSet());
        watched.stream()
                .filter(each -> !names.contains(each.name()))
                .map(Roster::key)
                .forEach(leaders::remove);
    }

    /** A host can go down so soon after its server has stopped that only a client check finds the port closed. */
    private static boolean wasRefusedSince(List<ClientCheck> checks, Instant since) {
        return checks.stream()
                .anyMatch(check -> check.kind() == ClientCheck.Kind.CONNECT
                        && check.fault() == ClientCheck.Fault.REFUSED
                        && check.at().isAfter(since));
    }

    /** {@code scrapedAt} is null for a scrape outside the schedule, whose failure does not count. */
    News observe(MemberConfig member, MemberReport report, @Nullable Instant scrapedAt, Instant listRequestedAt) {
        boolean differs = !report.equals(reports.put(key(member), report));
        if (report.hasLeader()) {
            if (scrapedAt != null) {
                failing.recover(key(member));
            }
            differs |= failing.confirm(report.list(), listRequestedAt);
        } else if (scrapedAt != null && !isElecting() && failing.fail(key(member), scrapedAt)) {
            return News.FAILURE;
        }
        return differs ? News.CHANGE : News.NONE;
    }

    /** Scrapes during an election do not count until the new leader shows its list, because the old one may have left on purpose. */
    private boolean isElecting() {
        return reports.values().stream()
                        .noneMatch(each -> each.leads() && !each.list().isEmpty())
                && 2 * reports.values().stream().filter(MemberReport::up).count() > reports.size();
    }

    /** Whether other agents can rely on {@link #state}: a list that was only restored may be out of date. */
    boolean isCurrent() {
        return listConfirmed || (list.isEmpty() && !discovered.isEmpty());
    }

    boolean isListed(MemberConfig member) {
        return lists(list, id(member));
    }

    /** Whether a member is down or missing, so that the sources should be polled more often. */
    boolean isIncomplete() {
        return incomplete;
    }

    /** The members to watch, given what the sources return now. */
    Found resolve(ClusterConfig cluster, MemberTerms terms, List<Found> sources) {
        Found present = MemberMerge.of(cluster.members(), sources);
        losses.add(list, this::hasFailed);
        learn(keys(present.members()));
        losses.settle(list, this::isHealthy, cluster.parameters().committeeSize(Integer.MAX_VALUE));
        List<Listed> expected = losses.addedTo(list);
        long votes = list.isEmpty() ? cluster.parameters().committeeSize(0) : voters(expected);
        List<MemberConfig> absent =
                absentVoters(present.members(), terms, expected, votes, keptLeaders(cluster, present));
        Found all = MemberMerge.of(cluster.members(), List.of(present, new Found(absent, List.of())));
        discovered =
                all.members().subList(cluster.members().size(), all.members().size());
        Set<String> known = keys(all.members());
        DiscoverConfig config = Objects.requireNonNull(cluster.discover());
        if (config.memberList() != null && !list.isEmpty()) {
            ListedMembers listed = new ListedMembers(config, terms, this::id, member -> {
                // The report of an address that does not work must outlive its use, or it would be tried again.
                known.add(key(member));
                return isDown(member) && id(member) == null;
            });
            all = withSeeds(listed.of(expected, all, cluster.parameters()), all.members());
        }
        watched = all.members();
        known.addAll(keys(watched));
        Stream.of(ids, reports, ledAt).forEach(map -> map.keySet().retainAll(known));
        failing.retainAll(known);
        leaders.retainAll(known);
        reported.retainAll(leaders);
        nodesUnderLeader.keySet().retainAll(leaders);
        incomplete = !absent.isEmpty()
                || watched.size() < Math.max(1, votes)
                || all.members().stream().anyMatch(this::isDown);
        return all;
    }

    private boolean hasFailed(Listed voter) {
        return !failing.isEmpty()
                && watched.stream()
                        .anyMatch(member -> failing.hasFailed(key(member), voter.id())
                                && (voter.id().equals(id(member))
                                        || voter.name().equals(member.name())));
    }

    private boolean isHealthy(String id) {
        return watched.stream()
                .map(member -> reports.getOrDefault(key(member), MemberReport.DOWN))
                .anyMatch(report -> report.hasLeader() && id.equals(report.id()));
    }

    private void learn(Set<String> present) {
        Map<String, MemberReport> up = new HashMap<>(reports);
        up.keySet().retainAll(keys(watched));
        up.values().removeIf(report -> report.id() == null);
        Set<String> absent = keys(discovered);
        absent.removeAll(present);
        // The address of an absent voter may have gone to another process, which does not make that voter present.
        up.forEach((key, report) ->
                ids.merge(key, Objects.requireNonNull(report.id()), (old, now) -> absent.contains(key) ? old : now));
        up.entrySet().stream()
                .filter(each -> isTrusted(each.getValue(), present.contains(each.getKey())))
                .map(Map.Entry::getValue)
                .max(Comparator.comparingLong((MemberReport report) -> up.values().stream()
                                .filter(other -> lists(report.list(), other.id()))
                                .count())
                        .thenComparing(MemberReport::leads)
                        .thenComparing(report -> report.list().equals(list)))
                .ifPresent(report -> {
                    // Nothing shows that a voter was healthy if it was removed while no agent ran.
                    // A graceful shutdown can look like a planned removal, and nobody plans for a single voter.
                    boolean planned = listConfirmed && voters(report.list()) > 1;
                    losses.add(list, voter -> !planned && !lists(report.list(), voter.id()));
                    list = report.list();
                    listConfirmed = true;
                });
    }

    /** A wiped member that has founded a cluster of its own must not make the others disappear, but a rebuilt cluster is followed. */
    private boolean isTrusted(MemberReport report, boolean present) {
        boolean continues = report.list().stream().anyMatch(entry -> lists(list, entry.id()));
        boolean rebuilt = present && voters(report.list()) > voters(list) / 2;
        return lists(report.list(), report.id()) && (list.isEmpty() || (report.hasLeader() && (continues || rebuilt)));
    }

    /**
     * A scaling group also replaces a leader that is only cut off, so a replacement releases it only after its page. An operator releases it by a
     * {@code committee-size} that the others reach.
     */
    private Predicate<MemberConfig> keptLeaders(ClusterConfig cluster, Found present) {
        boolean keeps = Objects.requireNonNull(cluster.discover()).mayOmitRunningMembers()
                && present.members().size() < cluster.parameters().committeeSize(Integer.MAX_VALUE);
        return member -> keeps
                && leaders.contains(key(member))
                && !(reported.contains(key(member))
                        && present.members().size() >= nodesUnderLeader.getOrDefault(key(member), 0))
                && !reports.getOrDefault(key(member), MemberReport.DOWN).up();
    }

    private List<MemberConfig> absentVoters(
            List<MemberConfig> present,
            MemberTerms terms,
            List<Listed> expected,
            long votes,
            Predicate<MemberConfig> keptLeader) {
        List<MemberConfig> absent = new ArrayList<>();
        long counted = present.stream()
                .filter(member -> terms.voters().contains(member.role()))
                .count();
        Set<String> addresses = keys(present);
        // Those with an id come first, because the others only fill the seats that remain.
        List<MemberConfig> gone = discovered.stream()
                .filter(each -> !addresses.contains(key(each)))
                .sorted(Comparator.comparing(each -> id(each) == null))
                .toList();
        for (MemberConfig member : gone) {
            String id = id(member);
            boolean replaced = Stream.concat(present.stream(), absent.stream())
                    .anyMatch(other -> other.name().equals(member.name()) || (id != null && id.equals(id(other))));
            boolean votesStill = (id == null || list.isEmpty())
                    ? terms.voters().contains(member.role()) && counted + absent.size() < votes
                    : votes(expected, id);
            if ((votesStill || keptLeader.test(member)) && !replaced) {
                absent.add(member);
            }
        }
        return absent;
    }

    /** If a stored list leads to no member, all may have been replaced meanwhile, so each given address is tried once. */
    private Found withSeeds(Found listed, List<MemberConfig> seeds) {
        boolean lost = listed.members().isEmpty()
                || (!listConfirmed && listed.members().stream().allMatch(this::isDown));
        List<MemberConfig> tried = seeds.stream()
                .filter(seed -> lost && (listed.members().isEmpty() || !isDown(seed)))
                .toList();
        return new Found(
                MemberMerge.of(listed.members(), List.of(new Found(tried, List.of())))
                        .members(),
                listed.problems());
    }

    private boolean isDown(MemberConfig member) {
        return MemberReport.DOWN.equals(reports.get(key(member)));
    }

    private @Nullable String id(MemberConfig member) {
        return ids.get(key(member));
    }

    static boolean votes(List<Listed> list, String id) {
        return list.stream().anyMatch(entry -> entry.id().equals(id) && !entry.learner());
    }

    static boolean lists(List<Listed> list, @Nullable String id) {
        return list.stream().anyMatch(entry -> entry.id().equals(id));
    }

    static long voters(List<Listed> list) {
        return list.stream().filter(entry -> !entry.learner()).count();
    }

    private static Set<String> keys(List<MemberConfig> members) {
        return members.stream().map(Roster::key).collect(Collectors.toCollection(HashSet::new));
    }

    private static String key(MemberConfig member) {
        return Urls.fingerprint(String.valueOf(member.address()));
    }
}
