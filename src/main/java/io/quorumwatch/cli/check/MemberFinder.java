package io.quorumwatch.cli.check;

import io.quorumwatch.cli.check.ProfileDetector.Detection;
import io.quorumwatch.cli.check.StarterConfig.Cluster;
import io.quorumwatch.cli.check.StarterConfig.Member;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.profile.ProfileMatch;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.probe.ProbePlan.Listener;
import io.quorumwatch.source.scrape.reader.Look;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sorts the members that were given to {@code init} into clusters, and completes each from its member list. The list is foreign input: a listed address
 * is contacted only after approval, and is left out if it leads to a different member.
 */
final class MemberFinder {

    private static final String LEARNER = "learner";

    private final OneShotScraper scraper;
    private final Consumer<List<URI>> approval;
    private final boolean hasCredentials;
    private final List<String> warnings = new ArrayList<>();
    private final List<ListedMember> listed = new ArrayList<>();
    private final Set<String> grpcAddresses = new HashSet<>();

    /** @param approval receives the listed addresses before any is contacted, and throws to prevent it */
    MemberFinder(OneShotScraper scraper, boolean hasCredentials, Consumer<List<URI>> approval) {
        this.scraper = scraper;
        this.hasCredentials = hasCredentials;
        this.approval = approval;
    }

    /** What the user must review. */
    List<String> warnings() {
        return warnings;
    }

    /** Whether a member list had this member's address. */
    boolean isListed(MemberConfig member) {
        return listed.stream().anyMatch(entry -> entry.isAt(member))
                || grpcAddresses.contains(UrlHost.memberName(url(member)));
    }

    /** Sorts detected members of one profile into their clusters. */
    List<List<Detection>> separate(List<Detection> given, Access access, int grpcPort) {
        if (given.size() == 1) {
            return List.of(given);
        }
        // A reader takes all its members for one cluster, so each is read alone.
        List<Observation> observed = new ArrayList<>();
        ClusterConfig all = cluster(given, access, grpcPort);
        scrape(all, new HashMap<>()).forEach(scrape -> observed.addAll(scraper.observe(all, List.of(scrape))));
        List<List<Observation>> clusters = ClusterMarks.clusters(observed);
        if (clusters.size() < 2) {
            return List.of(given);
        }
        return List.copyOf(given.stream()
                .collect(Collectors.groupingBy(
                        each -> clusterOf(each.url(), clusters), LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /** A member that shows no cluster, such as a sealed Vault node, may be in a list. Otherwise its port is the best guess. */
    private List<Observation> clusterOf(URI url, List<List<Observation>> clusters) {
        return first(clusters, each -> url(each.member()).equals(url))
                .or(() -> first(
                        clusters,
                        each -> ListedMember.of(List.of(each)).stream()
                                .flatMap(entry -> entry.urls().stream())
                                .anyMatch(advertised -> ListedMember.sameOrigin(advertised, url))))
                .orElseGet(() -> {
                    List<Observation> guess = first(
                                    clusters, each -> url(each.member()).getPort() == url.getPort())
                            .orElse(clusters.get(0));
                    warnings.add(UrlHost.memberName(url) + " does not show its cluster, and is written beside "
                            + UrlHost.memberName(url(guess.get(0).member())) + "; move it if that is wrong");
                    return guess;
                });
    }

    private static Optional<List<Observation>> first(List<List<Observation>> clusters, Predicate<Observation> member) {
        return clusters.stream()
                .filter(cluster -> cluster.stream().anyMatch(member))
                .findFirst();
    }

    /**
     * Returns the whole cluster. If the given addresses already cover it, they are kept and no other is contacted.
     *
     * @param given detected members of one cluster
     * @param failed given members that were not detected
     * @param grpcPort where to request the list; 0 for the members' own URLs
     */
    Cluster complete(List<Detection> given, List<MemberConfig> failed, Access access, int grpcPort) {
        ClusterConfig cluster = cluster(given, access, grpcPort);
        Profile profile = Profiles.load().profile(cluster.profile());
        if (profile.json().peers().isEmpty()
                && Profiles.load().readerFor(cluster).probes().memberList() == null) {
            return new Cluster(cluster.profile(), null, grpcPort, false, unlisted(given));
        }
        List<Look> scrapes = scrape(cluster, new HashMap<>());
        List<Observation> observed = scraper.observe(cluster, scrapes);
        return new Cluster(
                cluster.profile(),
                observed.stream()
                        .flatMap(each -> Stream.ofNullable(each.clusterName()))
                        .findFirst()
                        .orElse(null),
                grpcPort,
                DcsWarning.appliesTo(profile.catalogue()) || SetupAdvice.showStore(profile, scrapes),
                members(cluster, given, observed, failed, access));
    }

    private static List<Member> unlisted(List<Detection> given) {
        return given.stream().map(each -> new Member(null, each)).toList();
    }

    private List<Member> members(
            ClusterConfig cluster,
            List<Detection> given,
            List<Observation> observed,
            List<MemberConfig> failed,
            Access access) {
        String profile = cluster.profile();
        int grpcPort = cluster.parameters().grpcPort();
        List<ListedMember> list = ListedMember.of(observed);
        listed.addAll(list);
        if (grpcPort != 0) {
            Listener grpc = new Listener("https", grpcPort);
            list.forEach(entry -> entry.urls().forEach(url -> grpcAddresses.add(UrlHost.memberName(grpc.on(url)))));
        }
        if (list.isEmpty()) {
            Profile definition = Profiles.load().profile(profile);
            List<ConfigWarning> missing = MemberCoverage.missing(cluster, observed, failed);
            String subject = profile + " at " + UrlHost.memberName(given.get(0).url()) + ": ";
            missing.forEach(warning -> warnings.add(subject + warning.text()));
            if (!missing.isEmpty()
                    && !hasCredentials
                    && observed.stream().noneMatch(MemberCoverage::isElectedExternally)
                    && definition.json().plan().requests().stream().anyMatch(JsonRequest::needsCredentials)) {
                warnings.add("the member list needs credentials; with --bearer-token-file, one address is enough");
            }
            return unlisted(given);
        }
        List<Member> members = new ArrayList<>();
        if (list.stream().allMatch(entry -> observed.stream().anyMatch(entry::is))) {
            list.forEach(entry ->
                    members.add(member(profile, entry, find(entry, observed).orElseThrow())));
        } else {
            members.addAll(follow(cluster, list, observed, failed, access));
        }
        for (Detection detection : given) {
            boolean covered = list.stream()
                    .anyMatch(entry -> observed.stream()
                            .anyMatch(each -> entry.is(each) && detection.url().equals(url(each.member()))));
            if (!covered
                    && members.stream().noneMatch(each -> each.detection().url().equals(detection.url()))) {
                warnings.add(UrlHost.memberName(detection.url())
                        + " is not in the member list; remove it if it belongs to another cluster or is only a client");
                members.add(new Member(null, detection));
            }
        }
        return members;
    }

    /** Advertised addresses are preferred, because a given one may be a load balancer or a forwarded port. */
    private List<Member> follow(
            ClusterConfig given,
            List<ListedMember> list,
            List<Observation> observed,
            List<MemberConfig> failed,
            Access access) {
        String profile = given.profile();
        List<URI> urls = list.stream()
                .flatMap(entry -> candidates(entry, given))
                .distinct()
                .toList();
        approval.accept(urls.stream()
                .filter(url -> Stream.concat(given.members().stream(), failed.stream())
                        .noneMatch(member -> ListedMember.sameOrigin(url, url(member))))
                .toList());
        Map<URI, String> errors = new HashMap<>();
        ClusterConfig advertised =
                cluster(profile, urls, access, given.parameters().grpcPort());
        List<Observation> reached = scraper.observe(advertised, scrape(advertised, errors));
        List<Member> members = new ArrayList<>();
        for (ListedMember entry : list) {
            Optional<URI> confirmed = find(entry, reached).or(() -> find(entry, observed));
            Optional<URI> unreachable = candidates(entry, given)
                    .filter(errors::containsKey)
                    .filter(url -> members.stream()
                            .noneMatch(other -> other.detection().url().equals(url)))
                    .findFirst();
            if (confirmed.isPresent()) {
                members.add(member(profile, entry, confirmed.get()));
            } else if (unreachable.isPresent()) {
                members.add(member(profile, entry, unreachable.get()));
                warnings.add("cannot reach " + entry.label() + " at " + unreachable.get() + ": "
                        + errors.get(unreachable.get()) + "; start it, or correct its URL");
            } else {
                warnings.add(entry.label() + " is left out because " + whyUnusable(entry)
                        + "; add it with a URL that reaches it");
            }
        }
        ProbePlan.GrpcLayout layout = GrpcPorts.layout(profile);
        if (layout != null && given.parameters().grpcPort() != 0 && !errors.isEmpty()) {
            warnings.add(layout.advice());
        }
        return members;
    }

    /** Credentials that were given for HTTPS never go to plain HTTP, and a remote member's loopback address is not this host's. */
    private Stream<URI> candidates(ListedMember entry, ClusterConfig given) {
        List<URI> known = given.members().stream().map(MemberFinder::url).toList();
        boolean httpsOnly = hasCredentials && known.stream().allMatch(MemberFinder::isHttps);
        boolean local = known.stream().anyMatch(MemberFinder::isLocal);
        String path = Profiles.load().profile(given.profile()).terms().pages().path();
        return entry.urls().stream()
                .filter(url -> (isHttps(url) || !httpsOnly) && (local || !isLocal(url)))
                .sorted(Comparator.comparing(MemberFinder::isLocal))
                .map(url -> UrlHost.withPath(url, path));
    }

    private static String whyUnusable(ListedMember entry) {
        if (!entry.peer().started()) {
            return "it was added but has never started";
        }
        return entry.urls().isEmpty()
                ? "it advertises no HTTP client URL"
                : "it advertises only " + entry.urls()
                        + ", which is local to its host, leads to another member or would receive credentials without TLS";
    }

    private List<Look> scrape(ClusterConfig cluster, Map<URI, String> errors) {
        List<Look> scrapes = new ArrayList<>();
        scraper.scrape(List.of(cluster), scrape -> {
            Look result = scrape.result();
            if (result.failure() == null) {
                scrapes.add(result);
            } else {
                errors.put(url(result.member()), result.failure().text(SetupAdvice.error(result)));
            }
        });
        scrapes.sort(Comparator.comparing(scrape -> cluster.members().indexOf(scrape.member())));
        return scrapes;
    }

    private static ClusterConfig cluster(List<Detection> given, Access access, int grpcPort) {
        return cluster(
                given.get(0).match().profile(),
                given.stream().map(Detection::url).toList(),
                access,
                grpcPort);
    }

    private static ClusterConfig cluster(String profile, List<URI> urls, Access access, int grpcPort) {
        String role = Profiles.load().profile(profile).terms().defaultRole();
        List<MemberConfig> members = new ArrayList<>();
        urls.forEach(url -> members.add(new MemberConfig("m" + members.size(), role, url, access, null)));
        return ProfileDetector.cluster(profile, members, grpcPort);
    }

    private static Optional<URI> find(ListedMember entry, List<Observation> observed) {
        return observed.stream()
                .filter(entry::is)
                .map(each -> url(each.member()))
                .findFirst();
    }

    private static Member member(String profile, ListedMember entry, URI url) {
        boolean learner = entry.peer().learner()
                && Profiles.load().profile(profile).terms().roles().contains(LEARNER);
        ProfileMatch match = new ProfileMatch(profile, learner ? LEARNER : null);
        return new Member(entry.peer().name(), new Detection(match, url));
    }

    private static URI url(MemberConfig member) {
        return Objects.requireNonNull(member.metrics());
    }

    private static boolean isHttps(URI url) {
        return "https".equalsIgnoreCase(url.getScheme());
    }

    private static boolean isLocal(URI url) {
        return String.valueOf(UrlHost.host(url)).matches("(?i)localhost|127\\.[\\d.]+|0\\.0\\.0\\.0|\\[::1?]");
    }
}
