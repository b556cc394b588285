package io.quorumwatch.config;

import io.quorumwatch.config.ClusterOptions.Backup;
import io.quorumwatch.config.ClusterOptions.WriteCheck;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.config.profile.ConfigVocabulary.PageTerms;
import io.quorumwatch.config.profile.ConfigVocabulary.ParameterType;
import io.quorumwatch.config.profile.ConfigVocabulary.ProfileTerms;
import io.quorumwatch.config.profile.ThresholdOverride;
import io.quorumwatch.internal.LimitText;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the clusters. */
final class ClusterReader {

    static final Duration FASTEST_POLL = Duration.ofMillis(100);
    static final Duration SLOWEST_POLL = Duration.ofHours(1);

    private static final Duration SHORTEST_LOOK = Duration.ofMillis(10);
    private static final Duration USUAL_POLL = Duration.ofSeconds(1);

    private final ConfigVocabulary vocabulary;
    private final FilePaths files;
    private final ClusterOptions defaults;

    private final Names names = new Names(Set.of(ClusterConfig.AGENT));

    /** The parameters that name another cluster, which may come later in the file, each with the name of its own cluster. */
    private final Map<Setting, String> references = new LinkedHashMap<>();

    /** The parameter that names each cluster's store. */
    private final Map<String, Setting> stores = new LinkedHashMap<>();

    ClusterReader(ConfigVocabulary vocabulary, FilePaths files, ClusterOptions defaults) {
        this.vocabulary = vocabulary;
        this.files = files;
        this.defaults = defaults;
    }

    /** {@code mayBeEmpty} accepts an empty list, but no missing one: that is more likely a file that was cut short. */
    List<ClusterConfig> readAll(Section root, boolean mayBeEmpty) {
        Setting clusters = root.require("clusters", "a list of at least one cluster");
        if (clusters != null && clusters.isScalar()) {
            clusters.refuse("a list");
            return List.of();
        }
        List<Setting> items = clusters == null ? List.of() : clusters.items();
        if (clusters != null && items.isEmpty() && (clusters.isNothing() || (clusters.isList() && !mayBeEmpty))) {
            clusters.refuse("no clusters", "a list of at least one cluster", null);
        }
        List<ClusterConfig> read = new ArrayList<>();
        int members = 0;
        for (Setting item : items) {
            ClusterConfig cluster = read(item.section());
            if (cluster != null) {
                read.add(cluster);
                members += cluster.members().size();
            }
            // Only aliases can list so many, and they would fill the heap.
            if (members > BoundedParser.MAX_NODES) {
                item.refuse(
                        "too many members", "at most " + LimitText.count(BoundedParser.MAX_NODES) + " in a file", null);
                break;
            }
        }
        references.forEach((setting, own) -> {
            List<String> others = read.stream()
                    .map(ClusterConfig::name)
                    .filter(name -> !name.equals(own))
                    .toList();
            String name = setting.characters();
            // A cluster that could not be read has its own error, and may be the one that is meant.
            if (read.size() == items.size() && !others.contains(name)) {
                setting.refuse(OneLine.quoted(name), "the name of another cluster here", NearestWord.of(name, others));
            }
        });
        stores.forEach(this::refuseCycle);
        return read;
    }

    /** A cluster that names itself has an error already. */
    private void refuseCycle(String cluster, Setting store) {
        List<String> path = new ArrayList<>(List.of(cluster));
        Setting next = store;
        while (next != null && !path.contains(next.characters())) {
            path.add(next.characters());
            next = stores.get(next.characters());
        }
        if (next != null && path.size() > 1 && next.characters().equals(cluster)) {
            store.refuse(
                    "the cycle " + String.join(" -> ", path) + " -> " + cluster,
                    "a store that does not depend on " + cluster,
                    null);
        }
    }

    private @Nullable ClusterConfig read(Section section) {
        Setting nameSetting = section.require("name", "the name of the cluster");
        Setting profileSetting = section.require("profile", "the name of a profile");
        String name = nameSetting == null ? null : names.read(nameSetting);
        String profile = profileSetting == null ? null : profileSetting.oneOf(vocabulary.profiles());
        ProfileTerms terms = profile == null ? null : vocabulary.profile(profile);

        Setting pollSetting = section.find("poll-every", "scrape-interval");
        Duration pollEvery = pollSetting == null ? null : pollSetting.duration(FASTEST_POLL, SLOWEST_POLL);
        Duration period = pollEvery != null ? pollEvery : terms != null ? terms.pollEvery() : USUAL_POLL;
        PageTerms pages = terms == null ? PageTerms.METRICS : terms.pages();
        Duration timeout = timeout(section, period, pages.patience());
        boolean critical = section.flag("critical", true);
        Setting backup = section.find("backup");
        ClusterOptions options = options(section).withBackup(BackupReader.read(backup, files));
        if (backup != null
                && profile != null
                && vocabulary.keys(profile).conditions().contains(Backup.CONDITION)) {
            backup.refuse("the profile has its own rule " + Backup.CONDITION, "another name for that rule", null);
        }
        Setting compression = section.find(Parameters.ENABLE_COMPRESSION);
        Boolean compresses = compression == null ? null : compression.flag();
        Section parameterSection = section.section("parameters");
        Parameters parameters = terms == null ? Parameters.NONE : ParametersReader.read(parameterSection, terms);
        for (String key : parameters.values().keySet()) {
            if (name != null && terms != null && terms.namesCluster(key)) {
                references.put(parameterSection.find(key), name);
                if (terms.parameters().get(key) == ParameterType.STORE || key.equals("dcs")) {
                    stores.put(name, parameterSection.find(key));
                }
            }
        }
        Section thresholdSection = section.section("thresholds");
        // The valid keys depend on the profile, so without one every complaint could be false.
        Map<String, ThresholdOverride> thresholds = profile == null
                ? Map.of()
                : new ThresholdsReader(vocabulary, vocabulary.keys(profile)).read(thresholdSection);
        int problemsBefore = section.problemCount();
        Access access = new AccessReader(files).read(section, Access.PLAIN, null);
        if (parameters.grpcPort() != 0) {
            access = access.withPasswordOnDemand();
        }
        boolean accessValid = section.problemCount() == problemsBefore;
        Setting memberList = section.find("members");
        List<Setting> items = memberList == null ? List.of() : memberList.items();
        List<MemberConfig> members = new MemberReader(terms, pages.path(), files).readAll(items, access);
        if (!members.isEmpty() && members.stream().allMatch(member -> EventBusAddress.of(member) != null)) {
            EventBusAddress.refuseHttpSettings(section);
            accessValid = false;
        }
        boolean lists = profile == null || vocabulary.listsMembers(profile, options.probeEvery() != null);
        // Discovery finds hosts and ports, and takes HTTP for granted.
        DiscoverConfig discover =
                new DiscoverReader(files).read(section.find("discover"), access.withSchemeAssumed(), lists);
        boolean discovers = discover != null && discover.hasSource();
        if (items.isEmpty() && !discovers && (memberList == null || memberList.isNothing() || memberList.isList())) {
            section.missing("members", "at least one member, or discover with file-sd, dns or kubernetes");
        }
        if (!discovers) {
            // A rejected TLS setting makes HOST:PORT default to HTTP, which is not a second mistake.
            // Client checks use it for a secure client port, whatever the scrapes use.
            if (accessValid && parameters.number("secure-client-port", 0) == 0 && parameters.grpcPort() == 0) {
                checkTls(section.find("tls", "tls-config"), members);
            }
            if (members.size() == items.size()) {
                ParametersReader.checkMembers(parameterSection, parameters, members);
            }
            if (profile != null) {
                checkCommittee(parameterSection, parameters, vocabulary.voters(profile), members);
            }
        }
        section.close();
        if (name == null || profile == null) {
            return null;
        }
        return new ClusterConfig(
                name,
                profile,
                period,
                timeout,
                critical,
                compresses == null ? parameters : parameters.withCompression(compresses),
                thresholds,
                members,
                discovers || (discover != null && discover.memberList() != null) ? discover : null,
                options,
                vocabulary.userProfile(profile));
    }

    private ClusterOptions options(Section section) {
        ClusterOptions options =
                defaults.withNotReadyOnPage(section.flag("not-ready-on-page", defaults.notReadyOnPage()));
        Setting probe = section.find("probe-every");
        if (probe != null) {
            boolean off = probe.characters().matches("(?i)off|none|false|no");
            options = options.withProbeEvery(off ? null : probe.duration(FASTEST_POLL, SLOWEST_POLL));
        }
        options = options.withAgents(section.items("agents").stream()
                .map(Names::one)
                .filter(Objects::nonNull)
                .distinct()
                .toList());
        Setting write = section.find("write-check");
        if (write != null && write.isMapping()) {
            Section keys = write.section();
            Duration every = Objects.requireNonNullElse(keys.duration("every", USUAL_POLL), WriteCheck.DEFAULT.every());
            options = options.withWriteCheck(
                    new WriteCheck(every, new AccessReader(files).read(keys, Access.PLAIN, null)));
            keys.close();
        } else if (write != null && write.startsWithDigit()) {
            write.refuse("true, false or a mapping such as {every: 30s}");
        } else if (section.flag("write-check", false)) {
            options = options.withWriteCheck(WriteCheck.DEFAULT);
        }
        options = options.withLabels(LabelsReader.read(section));
        Duration reconnect = section.duration("reconnect-every", FASTEST_POLL);
        return reconnect == null ? options : options.withReconnectEvery(reconnect);
    }

    /** On a member it would be refused beside a plain address; here it would only be overlooked. */
    private static void checkTls(@Nullable Setting tls, List<MemberConfig> members) {
        List<URI> pages = members.stream()
                .flatMap(member -> Stream.ofNullable(member.metrics()))
                .toList();
        if (tls != null && !pages.isEmpty() && pages.stream().noneMatch(HttpAddress::isHttps)) {
            if (tls.isNothing()) {
                tls.refuse(AccessReader.EXPECTED_TLS);
            } else {
                tls.refuse("tls is set, but all member URLs use HTTP", "at least one https:// URL", null);
            }
        }
    }

    /** What discovery will find is not known here. */
    private static void checkCommittee(
            Section section, Parameters parameters, Set<String> voters, List<MemberConfig> members) {
        Setting setting = section.find(Parameters.COMMITTEE_SIZE);
        long size = parameters.number(Parameters.COMMITTEE_SIZE, Long.MAX_VALUE);
        long voting = members.stream()
                .filter(member -> voters.contains(member.role()))
                .count();
        if (setting != null && size < voting) {
            setting.refuse(
                    "size " + size + " with " + voting + " voting members",
                    "at least the number of configured voters",
                    String.valueOf(voting));
        }
    }

    private static Duration timeout(Section section, Duration period, Duration patience) {
        Duration usual = period.multipliedBy(9).dividedBy(10);
        Setting setting = section.find("scrape-timeout");
        Duration timeout = setting == null ? null : setting.duration(SHORTEST_LOOK, SLOWEST_POLL);
        if (setting == null || timeout == null) {
            return usual.compareTo(patience) < 0 ? usual : patience;
        }
        if (timeout.compareTo(period) > 0) {
            setting.refuse(
                    DurationText.format(timeout) + " with a scrape interval of " + DurationText.format(period),
                    "a timeout of at most poll-every",
                    DurationText.format(usual));
        }
        return timeout;
    }
}
