package io.quorumwatch.cli.check;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.agent.DiscoveredMembers;
import io.quorumwatch.cli.check.ConfigReport.TargetLook;
import io.quorumwatch.cli.check.OneShotScraper.Scrape;
import io.quorumwatch.cli.check.ProfileDetector.Detection;
import io.quorumwatch.cli.inspect.MissingSignal;
import io.quorumwatch.cli.inspect.PageExplainer;
import io.quorumwatch.cli.inspect.PageExplainer.Explanation;
import io.quorumwatch.cli.inspect.PageExplainer.FoundSignal;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.reading.ProfileFit;
import io.quorumwatch.source.scrape.reader.Look;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks as the agent does: members are discovered, connected to, read and understood by the same parts. */
final class ScrapedLook {

    private final Profiles profiles = Profiles.load();
    private final ConfigReport output;
    private boolean passed = true;

    ScrapedLook(ConfigReport output) {
        this.output = output;
    }

    /** A failed scrape that another profile or path may fix. */
    private record Mismatch(String profile, MemberConfig member, TargetLook report) {}

    /** Scrapes every member, including discovered ones, and returns whether the check passed. Blocks until all results are reported. */
    boolean lookAtAll(AgentConfig config) {
        try (OneShotScraper scraper = new OneShotScraper()) {
            List<ClusterConfig> clusters = new DiscoveredMembers(scraper.vertx(), profiles, new SystemClock())
                    .of(config, (watched, members, problems) -> discovered(config, watched, members, problems))
                    .clusters();
            Map<String, List<Scrape>> scrapes = new HashMap<>();
            scraper.scrape(
                    clusters,
                    scrape -> scrapes.computeIfAbsent(scrape.result().watched(), name -> new ArrayList<>())
                            .add(scrape));
            List<Mismatch> mismatches = new ArrayList<>();
            List<ConfigWarning> warnings = new ArrayList<>();
            for (ClusterConfig cluster : clusters) {
                List<Scrape> own = scrapes.getOrDefault(cluster.name(), List.of());
                warnings.addAll(report(scraper, cluster, own, mismatches));
            }
            ProfileDetector detector = ProfileDetector.run(
                    scraper, mismatches.stream().map(Mismatch::member).toList());
            mismatches.forEach(each -> looked(withHint(each, detector.detection(each.member()))));
            warnings.forEach(output::warned);
            return passed
                    && warnings.stream().noneMatch(warning -> warning.reason().equals(MemberCoverage.NO_LEADER));
        }
    }

    private void discovered(AgentConfig config, String watched, int members, List<String> problems) {
        List<String> all = new ArrayList<>(problems);
        for (ClusterConfig cluster : config.clusters()) {
            if (members == 0
                    && all.isEmpty()
                    && cluster.name().equals(watched)
                    && cluster.members().isEmpty()) {
                all.add("no members found in " + String.join(", ", ConfigWords.discovery(cluster.discover())));
            }
        }
        output.discovered(watched, members, all);
        passed &= all.isEmpty();
    }

    private void looked(TargetLook look) {
        output.looked(look);
        passed &= look.failure() == null;
    }

    /** Reports the members in their configured order, except for mismatches, and returns the cluster's warnings. */
    private List<ConfigWarning> report(
            OneShotScraper scraper, ClusterConfig cluster, List<Scrape> scrapes, List<Mismatch> mismatches) {

        Map<MemberConfig, TargetLook> reports = new HashMap<>();
        List<Look> succeeded = new ArrayList<>();
        List<MemberConfig> failed = new ArrayList<>();
        for (Scrape scrape : scrapes) {
            Look look = scrape.result();
            TargetLook report = evaluate(scraper, cluster, look, scrape.took());
            if (report.failure() == null) {
                succeeded.add(look);
            } else {
                failed.add(look.member());
            }
            if (report.failure() != null && ProfileDetector.reachedServer(look.failure())) {
                mismatches.add(new Mismatch(cluster.profile(), look.member(), report));
            } else {
                reports.put(look.member(), report);
            }
        }
        List<Observation> observed = scraper.observe(cluster, succeeded);
        Profile profile = profiles.profile(cluster);
        WatchPlan plan = profile.plan(cluster);
        observed.forEach(each -> reports.computeIfPresent(
                each.member(),
                (member, report) ->
                        MissingSignals.narrow(report, plan, each.reading().signals())));
        cluster.members().stream().map(reports::get).filter(Objects::nonNull).forEach(this::looked);
        List<ConfigWarning> warnings = new ArrayList<>();
        succeeded.sort(Comparator.comparing(scrape -> scrape.member().name()));
        succeeded.forEach(scrape -> warnings.addAll(SetupAdvice.version(cluster, profile, scrape)));
        warnings.addAll(SetupAdvice.store(cluster, profile, succeeded));
        CheckWarnings checks = new CheckWarnings(cluster, profile.catalogue(), scraper.check(cluster, observed));
        passed &= checks.passed();
        warnings.addAll(checks.warnings());
        warnings.addAll(MemberCoverage.warnings(cluster, profile, observed, failed));
        return warnings;
    }

    private TargetLook evaluate(OneShotScraper scraper, ClusterConfig cluster, Look look, Duration took) {
        String member = look.member().name();
        Profile profile = profiles.profile(cluster);
        if (look.failure() != null) {
            String hint = SetupAdvice.isNameMismatch(look)
                    ? "set server-name to a name in the certificate"
                    : grpcHint(scraper, look).orElseGet(() -> SetupAdvice.hint(scraper, profile, look));
            return new TargetLook(
                    look.watched(),
                    member,
                    took,
                    look.failure().word(),
                    SetupAdvice.error(look),
                    List.of(),
                    hint,
                    null);
        }
        Explanation explanation = PageExplainer.explain(
                profilesOf(cluster),
                cluster.profile(),
                look.member().role(),
                profile.json().addTo(look.page(), look.responses()));
        MemberReading reading = profiles.readerFor(cluster).read(look);
        String error = look.responses().isEmpty()
                ? metricsMismatch(profile, look, explanation, reading)
                : responsesMismatch(profile, look, reading);
        return new TargetLook(
                look.watched(),
                member,
                took,
                error == null ? null : "no_signals",
                error,
                explanation.missing(),
                null,
                look.responses().isEmpty() || look.page().droppedLines() != null
                        ? look.page().droppedLines()
                        : problems(profile, look));
    }

    private static Optional<String> grpcHint(OneShotScraper scraper, Look failed) {
        return new GrpcPorts(scraper)
                .recognize(failed)
                .map(grpc -> grpc.describe() + "; use the metrics URL and set the parameter grpc-port: " + grpc.port());
    }

    private static @Nullable String metricsMismatch(
            Profile profile, Look look, Explanation explanation, MemberReading reading) {
        boolean expected = hasSystemMetrics(explanation.missing().stream().map(MissingSignal::families));
        boolean found = hasSystemMetrics(explanation.found().stream().map(FoundSignal::families));
        if ((found || !expected) && reading.seen()) {
            return null;
        }
        return look.page().bytes() == 0 ? "the response is empty" : "no " + profile.name() + " metrics found";
    }

    private static @Nullable String responsesMismatch(Profile profile, Look look, MemberReading reading) {
        if (!reading.seen()) {
            return Objects.requireNonNullElse(reading.error(), "the responses cannot be read");
        }
        return ProfileFit.isDisproven(profile, look) ? "the responses are not those of " + profile.name() : null;
    }

    /** Background requests and queries fail without failing the scrape. */
    private static @Nullable String problems(Profile profile, Look look) {
        Stream<String> requests = new TreeMap<>(look.responses())
                .entrySet().stream()
                        .filter(response -> response.getValue().failure() != null)
                        .map(response -> "request " + response.getKey() + " failed: "
                                + response.getValue().problem()
                                + (response.getValue().explanation() == null
                                        ? ""
                                        : ": \"" + response.getValue().explanation() + "\""));
        Stream<String> queries = profile.json().sources().values().stream()
                .flatMap(source -> Stream.ofNullable(source.problem(look.responses()))
                        .map(problem -> "query " + source.name() + " failed: " + problem));
        String failed = Stream.concat(requests, queries).collect(Collectors.joining(", "));
        return failed.isEmpty() ? null : failed;
    }

    /** Every Prometheus client exports process_*, so those metrics say nothing about the system. */
    private static boolean hasSystemMetrics(Stream<List<String>> families) {
        return families.flatMap(List::stream).anyMatch(family -> !family.startsWith("process_"));
    }

    private static TargetLook withHint(Mismatch mismatch, @Nullable Detection detection) {
        TargetLook report = mismatch.report();
        return new TargetLook(
                report.watched(),
                report.member(),
                report.took(),
                report.failure(),
                report.error(),
                detection == null ? report.missing() : List.of(),
                detection == null
                        ? Objects.requireNonNullElse(
                                report.hint(), "check the profile and URL, or wait until the member has started")
                        : hint(mismatch, detection),
                report.warning());
    }

    private static String hint(Mismatch mismatch, Detection detection) {
        String profile = detection.match().profile();
        String hint = Urls.redact(detection.url()) + " matches the " + profile + " profile";
        if (!profile.equals(mismatch.profile())) {
            return hint + "; set profile: " + profile
                    + (detection.url().equals(mismatch.member().metrics()) ? "" : " and use that URL");
        }
        URI configured = Objects.requireNonNull(mismatch.member().metrics());
        if (configured.equals(detection.url())) {
            return hint + "; check the member's role, or try again";
        }
        return hint + "; use that URL"
                + (configured.getRawPath().endsWith("/") ? " (a trailing slash counts as part of the path)" : "");
    }

    private Profiles profilesOf(ClusterConfig cluster) {
        UserProfile custom = cluster.userProfile();
        try {
            return custom == null ? profiles : profiles.with(custom.files());
        } catch (InvalidConfigException e) {
            throw new IllegalStateException("the profile was valid when it was loaded", e);
        }
    }
}
