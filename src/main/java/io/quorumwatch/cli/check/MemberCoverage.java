package io.quorumwatch.cli.check;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.console.Counted;
import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.profile.definition.Profile;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the configured members of a cluster with those that the cluster itself reports. */
final class MemberCoverage {

    /** The reason of the only warning that fails {@code check --live}. */
    static final String NO_LEADER = "no_leader";

    private static final int USUAL_SIZE = 3;

    private MemberCoverage() {}

    /** Also reports a cluster that should have a leader and shows none, unless the leader may be a member that was not read. */
    static List<ConfigWarning> warnings(
            ClusterConfig cluster, Profile profile, List<Observation> observed, List<MemberConfig> failed) {
        List<ConfigWarning> missing = missing(cluster, observed, failed);
        List<ConfigWarning> coverage = isPartialOnPurpose(cluster, observed) ? List.of() : missing;
        List<MemberReading> voters = observed.stream()
                .filter(each -> profile.voters().contains(each.member().role()))
                .map(Observation::reading)
                .toList();
        WatchPlan plan = profile.plan(cluster);
        boolean needsLeader = plan.catalogue().conditions().stream()
                .anyMatch(condition ->
                        condition.key().equals(Condition.LEADER_ABSENT.key()) && plan.timing(condition) != null);
        // Java code may need several scrapes to derive the signal.
        boolean known = profile.deriver() == null
                || voters.stream().allMatch(voter -> voter.signals().has(Signal.LEADS));
        boolean followed = voters.stream().anyMatch(voter -> voter.signals().isTrue(Signal.HEARS_LEADER));
        boolean othersExist = ListedMember.of(observed).isEmpty() ? countedMembers(voters) > 0 : !missing.isEmpty();
        if (!needsLeader
                || !known
                || voters.isEmpty()
                || !failed.isEmpty()
                || (followed && othersExist)
                || voters.stream().anyMatch(voter -> voter.signals().isTrue(Signal.LEADS))) {
            return coverage;
        }
        ConfigWarning noLeader = new ConfigWarning(
                cluster.name(),
                NO_LEADER,
                followed
                        ? "no member leads, although they report a leader; add every member, or correct the profile's signal leads"
                        : "no member leads; wait for an election, add every member, or correct the profile's signal leads");
        return Stream.concat(
                        coverage.stream()
                                .filter(warning ->
                                        othersExist || !warning.reason().equals("unwatched_members")),
                        Stream.of(noLeader))
                .toList();
    }

    /** Whether {@code committee-size} exceeds the configured members, and accounts for all voters that the cluster shows. */
    private static boolean isPartialOnPurpose(ClusterConfig cluster, List<Observation> observed) {
        List<ListedMember> list = ListedMember.of(observed);
        long shown = list.isEmpty()
                ? observed.size()
                        + otherMembers(
                                observed.stream().map(Observation::reading).toList())
                : list.stream().filter(entry -> !entry.peer().learner()).count();
        int declared = cluster.parameters().committeeSize(0);
        return declared > cluster.members().size() && declared >= shown;
    }

    /**
     * Warns of voters that are not watched, and of a member list that cannot be read.
     *
     * @param failed the configured members that did not respond, whose ids are therefore unknown
     */
    static List<ConfigWarning> missing(ClusterConfig cluster, List<Observation> observed, List<MemberConfig> failed) {
        List<ListedMember> list = ListedMember.of(observed);
        String key = cluster.name() + ".members";
        if (list.isEmpty()) {
            return withoutList(key, cluster, observed, failed.size());
        }
        AllowedHosts followed =
                cluster.discover() == null ? null : cluster.discover().memberList();
        boolean unidentified =
                failed.stream().anyMatch(member -> list.stream().noneMatch(entry -> mayBe(entry, member)));
        return list.stream()
                .filter(entry -> !entry.peer().learner())
                .filter(entry -> followed == null
                        || entry.urls().stream().noneMatch(url -> followed.covers(String.valueOf(UrlHost.host(url)))))
                .filter(entry -> observed.stream().noneMatch(entry::is))
                .filter(entry -> failed.stream().noneMatch(member -> mayBe(entry, member)))
                .map(entry -> new ConfigWarning(
                        key,
                        "unwatched_voter",
                        "voter " + entry.label() + " (" + address(entry) + ") is not watched"
                                + (unidentified ? ", unless it is a member that did not respond" : "")
                                + "; add it to the configuration"))
                .toList();
    }

    private static boolean mayBe(ListedMember entry, MemberConfig member) {
        return entry.isAt(member) || entry.peer().name().equals(member.name());
    }

    private static String address(ListedMember entry) {
        if (entry.urls().isEmpty()) {
            return entry.peer().started() ? "no HTTP client URL" : "never started";
        }
        return entry.urls().stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    private static List<ConfigWarning> withoutList(
            String key, ClusterConfig cluster, List<Observation> observed, int failed) {
        List<MemberReading> readings =
                observed.stream().map(Observation::reading).toList();
        List<ConfigWarning> warnings = new ArrayList<>();
        readings.stream()
                .map(reading -> reading.status().probesUnavailable())
                .filter(Objects::nonNull)
                .distinct()
                .forEach(reason -> warnings.add(new ConfigWarning(key, "no_member_list", reason)));
        int others = otherMembers(readings);
        int configured = readings.size() + failed;
        if (others > failed) {
            boolean onlyLearners =
                    readings.stream().allMatch(reading -> reading.signals().isTrue(Signal.LEARNER));
            warnings.add(new ConfigWarning(
                    key,
                    "unwatched_members",
                    "the metrics show at least " + Counted.of(others - failed, "more member")
                            + " than the configuration has; "
                            + (onlyLearners
                                    ? "a learner cannot list them, so run init with the address of a voter"
                                    : "add every member")));
        } else if (cluster.parameters().committeeSize(0) == 0
                && configured < USUAL_SIZE
                && observed.stream().anyMatch(MemberCoverage::isElectedExternally)) {
            warnings.add(new ConfigWarning(
                    key,
                    "members_unknown",
                    "the configuration has only " + Counted.of(configured, "member")
                            + ", and the cluster does not show whether it has more; add every member, or set"
                            + " parameters: {committee-size: " + configured + "} if there is no other"));
        }
        return warnings;
    }

    /** Such a member, as of Vault on Consul, neither lists nor counts the others. */
    static boolean isElectedExternally(Observation observed) {
        return observed.reading().signals().get("elected-externally") > 0;
    }

    /** The least number of members that exist beside those that were read. */
    private static int otherMembers(List<MemberReading> readings) {
        boolean ledByAnother = readings.stream().allMatch(each -> each.signals().isFalse(Signal.LEADS))
                && readings.stream().anyMatch(each -> each.signals().isTrue(Signal.HEARS_LEADER));
        return Math.max(countedMembers(readings), ledByAnother ? 1 : 0);
    }

    /** The other members that the readings name or count. */
    private static int countedMembers(List<MemberReading> readings) {
        Set<String> named = new TreeSet<>();
        readings.forEach(reading -> named.addAll(reading.status().knownIds()));
        named.removeIf(id -> readings.stream().anyMatch(reading -> id.equals(reading.identity())));
        List<Signals> signals = readings.stream().map(MemberReading::signals).toList();
        int counted = signals.stream()
                .mapToInt(each -> (int) each.get(Signal.COMMITTEE_SIZE))
                .max()
                .orElse(0);
        return Math.max(named.size(), counted - readings.size());
    }
}
