package io.quorumwatch.cli.check;

import io.quorumwatch.blindspot.CheckBlindSpots;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.cli.check.ProfileDetector.Detection;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.Names;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.config.ProfileFiles;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.config.profile.ConfigVocabulary.ProfileTerms;
import io.quorumwatch.profile.ProfileMatch;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.check.Protocol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * Writes the configuration that {@code init} prints.
 *
 * @param name the name of the only cluster, or the prefix of several; null for none
 */
record StarterConfig(@Nullable String name, AccessOptions access, ConfigVocabulary vocabulary) {

    /**
     * A member to write.
     *
     * @param listedName its name in the cluster's member list; null without one
     */
    record Member(@Nullable String listedName, Detection detection) {}

    /**
     * A cluster to write.
     *
     * @param ownName the name that it gives itself; null without one
     * @param grpcPort 0 for none
     * @param hasStore whether it depends on a store that the agent could watch
     */
    record Cluster(String profile, @Nullable String ownName, int grpcPort, boolean hasStore, List<Member> members) {

        Catalogue catalogue() {
            return Profiles.load().profile(profile).catalogue();
        }
    }

    private static final String NOTIFY_EXAMPLE = """

            # Incidents are not sent anywhere until you add a receiver:
            # notify:
            #   slack: [{url-file: slack.url}]
            #   pagerduty: [{routing-key-file: pagerduty.key}]
            #   alertmanagers: ["http://127.0.0.1:9093"]
            """;

    private static final String LOGIN_EXAMPLE = """
            # Only that check shows a full or hung disk. It needs a line in pg_hba.conf, a role and a table:
            #   CREATE ROLE NAME LOGIN PASSWORD '...';
            #   CREATE TABLE quorumwatch (id int PRIMARY KEY, at timestamptz);
            #   GRANT SELECT, INSERT, UPDATE ON quorumwatch TO NAME;
            """;

    private static final String PARAMETERS_EXAMPLE = """
            # The alert for rounds without participants needs the logs. Add to each member:
            #   logs: {file: /var/log/MEMBER.log}
            # The agent cannot read the servers' settings, or when a ticket expires. Add to the cluster, with your own values:
            #   parameters:
            #     min-participants: 1
            #     round-period: 3s
            #     round-deadline: 15s
            #     fold-deadline: 2s
            #     ticket-expiry: {MEMBER: "YYYY-MM-DDT00:00:00Z"}
            """;

    /** A configuration with an arbitrary profile, for validating the arguments before any request is sent. */
    String draft(List<String> urls, int grpcPort) {
        String profile = ProfileMatch.detectors().get(0);
        List<Map<String, String>> members = IntStream.range(0, urls.size())
                .mapToObj(i -> Map.of("name", String.valueOf(i + 1), "metrics", urls.get(i)))
                .toList();
        return yaml(List.of(cluster(name == null ? profile : name, profile, settings(grpcPort), members)));
    }

    /** The configuration of these clusters. The warnings become comments, so that they stay with the file. */
    String render(List<Cluster> clusters, List<String> warnings) {
        StringBuilder text = new StringBuilder(SchemaComment.ofThisInstallation());
        text.append("# Test this file with: quorumwatch check --live FILE\n");
        warnings.forEach(warning -> text.append("# Warning: " + warning.replaceAll("[^ -~]|\\$", "?") + "\n"));
        clusters.stream().flatMap(each -> advice(each).stream()).distinct().forEach(text::append);
        text.append("clusters:\n");
        Set<String> names = new HashSet<>(Set.of(ClusterConfig.AGENT));
        for (Cluster cluster : clusters) {
            text.append(entry(cluster, uniqueName(cluster, clusters.size(), names)));
        }
        return text + NOTIFY_EXAMPLE;
    }

    /** The comments about a cluster's profile. */
    private List<String> advice(Cluster cluster) {
        String profile = cluster.profile();
        ProfileTerms terms = vocabulary.profile(profile);
        List<String> comments = new ArrayList<>();
        boolean listed = cluster.members().stream().anyMatch(member -> member.listedName() != null);
        if (!listed) {
            comments.add("# Make sure that every " + profile + " member is listed.\n");
        }
        if (vocabulary.listsMembers(profile, true)) {
            comments.add("# To follow " + profile + "'s membership changes, add to its cluster, with your own hosts:\n"
                    + "#   discover: {member-list: {allow: [10.0.0.0/24, \"*.example.internal\"]}}\n");
        }
        if (!listed && terms.roles().size() > 1) {
            comments.add("# Check the role of each " + profile + " member: "
                    + String.join(", ", new TreeSet<>(terms.roles())) + " (default: " + terms.defaultRole() + ").\n");
        }
        if (CheckBlindSpots.withoutWrites(cluster.catalogue()) != null) {
            comments.add("# " + profile + " can fail writes unnoticed. To test them, add to the cluster: write-check: "
                    + writeCheck(profile) + "\n" + (needsLogin(profile) ? LOGIN_EXAMPLE : ""));
        }
        if (DcsWarning.appliesTo(cluster.catalogue())) {
            comments.add("# So that restart advice checks " + profile + "'s DCS, " + DcsWarning.REMEDY + "\n");
        }
        if (terms.parameters().containsKey("ticket-expiry")) {
            comments.add(PARAMETERS_EXAMPLE);
        }
        return comments;
    }

    private String uniqueName(Cluster cluster, int clusters, Set<String> taken) {
        String wanted = Stream.of(cluster.ownName(), cluster.profile())
                .flatMap(Stream::ofNullable)
                .map(own -> name == null ? own : clusters == 1 ? name : name + "." + own)
                .filter(Names::isName)
                .findFirst()
                .orElse(cluster.profile());
        String unique = wanted;
        for (int number = 2; !taken.add(unique); number++) {
            unique = wanted + "-" + number;
        }
        return unique;
    }

    /** Shared hosts do not prove which cluster is the store, and a wrong one would fold pages and refuse restarts. So it stays a comment. */
    private String entry(Cluster cluster, String clusterName) {
        Map<String, Object> settings = settings(cluster.grpcPort());
        if (cluster.grpcPort() == 0
                && cluster.members().stream()
                        .noneMatch(member -> "https"
                                .equalsIgnoreCase(member.detection().url().getScheme()))) {
            settings.remove("tls");
        }
        String entry = yaml(List.of(cluster(
                        clusterName, cluster.profile(), settings, members(cluster.profile(), cluster.members()))))
                .substring("clusters:\n".length());
        String store = Declarations.of(cluster.catalogue()).storeParameter();
        return cluster.hasStore() && store != null
                ? entry.replace(
                        "\n    members:\n",
                        "\n    # parameters: {" + store
                                + ": NAME}  # the watched cluster that this one depends on\n    members:\n")
                : entry;
    }

    /** Describes each name from a member list that the configuration cannot use. */
    static List<String> replacedNames(String profile, List<Member> found) {
        Map<String, String> readable = readableNames(profile, found);
        List<Map<String, String>> written = members(profile, found);
        List<String> replaced = new ArrayList<>();
        for (int i = 0; i < found.size(); i++) {
            String listed = found.get(i).listedName();
            String name = written.get(i).get("name");
            if (listed != null && !listed.isEmpty() && !Objects.equals(name, readable.get(listed))) {
                replaced.add(
                        "the member \"" + ProfileFiles.printable(listed) + "\" is named " + name
                                + " here, because a name must be unique and consist of at most 100 letters, digits and . _ : @ -");
            }
        }
        return replaced;
    }

    private static Map<String, String> readableNames(String profile, List<Member> found) {
        return ReadableNames.of(
                profile,
                found.stream().map(Member::listedName).filter(Objects::nonNull).toList());
    }

    static String writeCheck(String profile) {
        return needsLogin(profile) ? "{basic-auth: {username: NAME, password-file: FILE}}" : "true";
    }

    /** PostgreSQL does not accept the credentials of the scrapes. */
    private static boolean needsLogin(String profile) {
        return Profiles.load().readerFor(ProfileDetector.cluster(profile, List.of())).requests().checks().stream()
                .anyMatch(check -> check.protocol() == Protocol.POSTGRES);
    }

    private Map<String, Object> settings(int grpcPort) {
        Map<String, Object> settings = access.settings();
        if (grpcPort != 0) {
            settings.put("parameters", Map.of(Parameters.GRPC_PORT, grpcPort));
        }
        return settings;
    }

    private static List<Map<String, String>> members(String profile, List<Member> found) {
        Map<String, String> readable = readableNames(profile, found);
        Set<String> names = new HashSet<>();
        List<Map<String, String>> members = new ArrayList<>();
        for (Member each : found) {
            Detection detection = each.detection();
            Map<String, String> member = new LinkedHashMap<>();
            member.put(
                    "name",
                    Stream.of(
                                    readable.get(each.listedName()),
                                    ownHostName(each, found),
                                    UrlHost.memberName(detection.url()))
                            .filter(name -> name != null && Names.isName(name) && names.add(name))
                            .findFirst()
                            .orElse("member-" + (members.size() + 1)));
            if (detection.match().role() != null) {
                member.put("role", detection.match().role());
            }
            member.put("metrics", detection.url().toString());
            members.add(member);
        }
        return members;
    }

    /** The name of the member's host, if no other member shares it; null for an IP address. */
    private static @Nullable String ownHostName(Member member, List<Member> all) {
        String host = String.valueOf(UrlHost.host(member.detection().url()));
        long sharing = all.stream()
                .filter(each -> host.equals(UrlHost.host(each.detection().url())))
                .count();
        return sharing == 1 && !host.matches("[\\d.]+|localhost") ? host : null;
    }

    private static Map<String, Object> cluster(
            String name, String profile, Map<String, Object> settings, List<Map<String, String>> members) {
        Map<String, Object> cluster = new LinkedHashMap<>();
        cluster.put("name", name);
        cluster.put("profile", profile);
        cluster.putAll(settings);
        cluster.put("members", members);
        return cluster;
    }

    private static String yaml(List<Map<String, Object>> clusters) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setIndentWithIndicator(true);
        options.setIndicatorIndent(2);
        options.setSplitLines(false);
        return new Yaml(options).dump(Map.of("clusters", clusters)).replace("${", "$${");
    }
}
