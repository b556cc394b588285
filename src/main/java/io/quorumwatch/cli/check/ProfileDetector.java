package io.quorumwatch.cli.check;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.profile.ConfigVocabulary.ProfileTerms;
import io.quorumwatch.profile.ProfileMatch;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.scrape.reader.Look;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Finds the built-in profile and the URL that fit a member. It sends only read requests, and only to the member's host and port. */
final class ProfileDetector {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    record Detection(ProfileMatch match, URI url) {}

    private record Attempt(MemberConfig member, String profile, URI url) {}

    private final OneShotScraper scraper;
    private final Map<MemberConfig, Detection> detected = new HashMap<>();
    private final Map<MemberConfig, Look> firstScrapes = new HashMap<>();
    private final Map<MemberConfig, Set<String>> refusals = new HashMap<>();
    private final Map<Map.Entry<MemberConfig, String>, Look> lastScrapes = new HashMap<>();
    private final Set<Attempt> attempted = new HashSet<>();

    private ProfileDetector(OneShotScraper scraper) {
        this.scraper = scraper;
    }

    /** Tries every format at each member's own path, then without its trailing slash, then at the format's default path, and then the requests of each declarative profile. */
    static ProfileDetector run(OneShotScraper scraper, List<MemberConfig> members) {
        ProfileDetector detector = new ProfileDetector(scraper);
        for (String profile : ProfileMatch.detectors()) {
            detector.attempt(members, profile, path -> path);
            detector.attempt(members, profile, path -> path.replaceFirst("(?<=.)/$", ""));
        }
        for (String profile : ProfileMatch.detectors()) {
            detector.attempt(members, profile, path -> "");
        }
        // Parsing these profiles takes time, so it is left until it is needed.
        if (members.stream().anyMatch(detector::isOpen)) {
            for (String profile : ProfileMatch.declarative()) {
                detector.attempt(members, profile, path -> path.replaceFirst("/$", ""));
                detector.attempt(members, profile, path -> "");
            }
        }
        return detector;
    }

    /** Tries only the format and default path of one profile. */
    static @Nullable Detection runOnly(OneShotScraper scraper, MemberConfig member, String profile) {
        ProfileDetector detector = new ProfileDetector(scraper);
        detector.attempt(List.of(member), profile, path -> "");
        return detector.detection(member);
    }

    /** A cluster with the profile's defaults and a generous timeout. */
    static ClusterConfig cluster(String profile, List<MemberConfig> members) {
        return cluster(profile, members, 0);
    }

    /** The same with a gRPC port, unless that is 0. */
    static ClusterConfig cluster(String profile, List<MemberConfig> members, int grpcPort) {
        Map<String, Object> values =
                new HashMap<>(Profiles.load().profile(profile).terms().defaults());
        if (grpcPort != 0) {
            values.put(Parameters.GRPC_PORT, (long) grpcPort);
        }
        return new ClusterConfig(
                profile, profile, TIMEOUT, TIMEOUT, false, new Parameters(values), Map.of(), members, null);
    }

    /** Whether a scrape with this outcome reached a server on which another path or format may work. */
    static boolean reachedServer(@Nullable ScrapeFailure failure) {
        return failure == null
                || failure == ScrapeFailure.BAD_STATUS
                || failure == ScrapeFailure.BAD_BODY
                || failure == ScrapeFailure.REDIRECT;
    }

    @Nullable
    Detection detection(MemberConfig member) {
        return detected.get(member);
    }

    /** The first scrape of the member, which explains a failed detection best. */
    Look firstScrape(MemberConfig member) {
        return Objects.requireNonNull(firstScrapes.get(member));
    }

    /** The member's last scrape with this profile; its first scrape if the search ended earlier. */
    Look scrape(MemberConfig member, String profile) {
        return lastScrapes.getOrDefault(Map.entry(member, profile), firstScrape(member));
    }

    /** The declarative profiles whose requests the member refused for lack of credentials. */
    Set<String> refusedProfiles(MemberConfig member) {
        return refusals.getOrDefault(member, Set.of());
    }

    private void attempt(List<MemberConfig> members, String profile, UnaryOperator<String> paths) {
        List<MemberConfig> open = members.stream().filter(this::isOpen).toList();
        if (open.isEmpty()) {
            return;
        }
        ProfileTerms terms = Profiles.load().profile(profile).terms();
        Map<String, Attempt> attempts = new HashMap<>();
        List<MemberConfig> targets = new ArrayList<>();
        for (MemberConfig member : open) {
            URI configured = Objects.requireNonNull(member.metrics());
            String path = paths.apply(configured.getRawPath());
            Attempt attempt = new Attempt(
                    member,
                    profile,
                    UrlHost.withPath(configured, path.isEmpty() ? terms.pages().path() : path));
            if (attempted.add(attempt)) {
                String name = "m" + targets.size();
                attempts.put(name, attempt);
                targets.add(new MemberConfig(name, terms.defaultRole(), attempt.url(), member.access(), null));
            }
        }
        scraper.scrape(List.of(cluster(profile, targets)), scrape -> {
            Look result = scrape.result();
            Attempt attempt =
                    Objects.requireNonNull(attempts.get(result.member().name()));
            firstScrapes.putIfAbsent(attempt.member(), result);
            lastScrapes.put(Map.entry(attempt.member(), profile), result);
            if (result.failure() == ScrapeFailure.UNAUTHORIZED
                    && ProfileMatch.declarative().contains(profile)) {
                refusals.computeIfAbsent(attempt.member(), member -> new TreeSet<>())
                        .add(profile);
            }
            ProfileMatch.of(profile, result)
                    .ifPresent(match -> detected.put(attempt.member(), new Detection(match, attempt.url())));
        });
    }

    /** RPC providers reject a GET in many ways, so a 401 or 403 does not end the search. */
    private boolean isOpen(MemberConfig member) {
        Look first = firstScrapes.get(member);
        return !detected.containsKey(member)
                && (first == null || reachedServer(first.failure()) || first.failure() == ScrapeFailure.UNAUTHORIZED);
    }
}
