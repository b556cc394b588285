package io.quorumwatch.cli.check;

import io.quorumwatch.blindspot.CheckBlindSpots;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.cli.check.ProfileDetector.Detection;
import io.quorumwatch.cli.check.StarterConfig.Cluster;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.console.Complaints;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.console.Prompt;
import io.quorumwatch.cli.console.TerminalText;
import io.quorumwatch.client.TlsPortGuard;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.ConfigProblem;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.profile.ProfileMatch;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.scrape.reader.Look;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code init}: detects the profile of running members and prints a configuration for them. */
@Command(
        description = {
            "Detect the profile of running members and print a configuration.",
            "If a system lists its members, one address of each cluster is enough.",
            "Example: quorumwatch init --name kv host1:2379 > quorumwatch.yaml"
        },
        exitCodeList = {
            ExitCode.OK_HELP,
            "1:A given member is unreachable or matches no built-in profile, or sending credentials was not confirmed",
            ExitCode.USAGE_HELP
        })
public final class InitCommand implements Callable<Integer> {

    private final Console console;
    private final Supplier<ConfigVocabulary> vocabulary;
    private final Prompt prompt;

    @Parameters(
            arity = "1..*",
            paramLabel = "URL",
            description = "The URL or HOST:PORT of one or more members, separated by spaces or commas")
    private List<String> urls = new ArrayList<>();

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description =
                    "Cluster name, or the prefix of several; default: the name that the cluster reports, or that of the profile")
    private @Nullable String name;

    @Option(
            names = "--trust-member-list",
            description = "Send the credentials to the addresses in the cluster's member list without asking")
    private boolean trustMemberList;

    @Option(
            names = "--grpc-port",
            paramLabel = "PORT",
            description = "Client port, if the URLs serve only metrics; default: detected for the usual ports")
    private int grpcPort;

    @Mixin
    private AccessOptions access = new AccessOptions();

    public InitCommand(Console console, Supplier<ConfigVocabulary> vocabulary, Prompt prompt) {
        this.console = console;
        this.vocabulary = vocabulary;
        this.prompt = prompt;
    }

    @Override
    public Integer call() {
        StarterConfig config = new StarterConfig(name, access, vocabulary.get());
        List<MemberConfig> given = members(config);
        try (OneShotScraper scraper = new OneShotScraper()) {
            ProfileDetector detector = ProfileDetector.run(scraper, given);
            GrpcPorts ports = new GrpcPorts(scraper);
            List<Detection> detected = new ArrayList<>();
            List<MemberConfig> failed = new ArrayList<>();
            for (MemberConfig member : given) {
                Optional.ofNullable(detector.detection(member))
                        .or(() -> ports.recognize(detector.firstScrape(member)).flatMap(ports::findMetrics))
                        .ifPresentOrElse(detected::add, () -> failed.add(member));
            }
            MemberFinder finder = new MemberFinder(scraper, access.hasCredentials(), this::approve);
            List<Cluster> clusters = new ArrayList<>();
            MemberConfig.Access shared = sharedAccess(given);
            Map<Detection, Integer> knownPorts = new HashMap<>();
            ToIntFunction<List<Detection>> port = members -> knownPorts.computeIfAbsent(
                    members.get(0),
                    first -> grpcPort == 0
                            ? ports.findGrpcPort(first, shared)
                            : givenGrpcPort(first.match().profile()));
            for (List<Detection> ofProfile : byProfile(detected).values()) {
                for (List<Detection> members : finder.separate(ofProfile, shared, port.applyAsInt(ofProfile))) {
                    clusters.add(finder.complete(members, failed, shared, port.applyAsInt(members)));
                }
            }
            int code = ExitCode.OK;
            for (MemberConfig member : failed) {
                if (!finder.isListed(member)) {
                    code = new Complaints(console)
                            .say(member.displayUrl() + ": " + explain(scraper, detector, member), ExitCode.FAILED);
                }
            }
            // A configuration with only some of the members would have the wrong quorum.
            if (code == ExitCode.OK) {
                List<String> warnings = new ArrayList<>(finder.warnings());
                clusters.forEach(each -> warnings.addAll(StarterConfig.replacedNames(each.profile(), each.members())));
                print(config, clusters, warnings);
                noteUnwritten(given, clusters);
            }
            return code;
        }
    }

    private int givenGrpcPort(String profile) {
        if (GrpcPorts.layout(profile) == null) {
            throw CommandFailure.usage("--grpc-port does not apply to the " + profile + " profile");
        }
        return grpcPort;
    }

    /** An HTTP member drops the TLS options, which the HTTPS members need. */
    private static MemberConfig.Access sharedAccess(List<MemberConfig> given) {
        return given.stream()
                .map(MemberConfig::access)
                .max(Comparator.comparing(MemberConfig.Access::speaksTls))
                .orElseThrow();
    }

    private static Map<String, List<Detection>> byProfile(List<Detection> detections) {
        Set<String> profiles =
                detections.stream().map(each -> each.match().profile()).collect(Collectors.toSet());
        return detections.stream()
                .distinct()
                .map(each -> new Detection(each.match().among(profiles), each.url()))
                .collect(
                        Collectors.groupingBy(each -> each.match().profile(), LinkedHashMap::new, Collectors.toList()));
    }

    /** A refusal prints no configuration either, because the agent would then send the credentials. */
    private void approve(List<URI> listed) {
        if (listed.isEmpty() || trustMemberList || !access.hasCredentials()) {
            return;
        }
        String addresses = listed.stream().map(URI::toString).collect(Collectors.joining(", "));
        if (!prompt.confirm("The cluster lists members at " + addresses + ". Send your credentials to them?")) {
            throw CommandFailure.failed(
                    "the cluster lists members at " + addresses
                            + "; to send your credentials to them, add --trust-member-list, or give the address of every member");
        }
    }

    private void print(StarterConfig config, List<Cluster> clusters, List<String> warnings) {
        config.render(clusters, warnings).lines().forEach(console.out()::println);
        warnings.forEach(this::warn);
        clusters.stream().map(Cluster::profile).distinct().forEach(this::noteUncheckedWrites);
        if (clusters.stream()
                .flatMap(cluster -> cluster.members().stream())
                .anyMatch(member -> !Urls.secrets(member.detection().url()).isEmpty())) {
            warn("if a URL contains a key, replace it with ${NAME} or use url-file");
        }
    }

    /** A given address is replaced if its member has another, such as the one that it advertises. */
    private void noteUnwritten(List<MemberConfig> given, List<Cluster> clusters) {
        Set<String> written = clusters.stream()
                .flatMap(cluster -> cluster.members().stream())
                .map(member -> UrlHost.memberName(member.detection().url()))
                .collect(Collectors.toSet());
        List<String> replaced = given.stream()
                .map(member -> UrlHost.memberName(Objects.requireNonNull(member.metrics())))
                .filter(address -> !written.contains(address))
                .distinct()
                .toList();
        if (!replaced.isEmpty()) {
            console.err()
                    .println("quorumwatch: note: replaced by another address of the same member: "
                            + String.join(", ", replaced));
        }
    }

    /** The configuration has a comment too, but it is usually redirected to a file unread. */
    private void noteUncheckedWrites(String profile) {
        String unseen =
                CheckBlindSpots.withoutWrites(Profiles.load().profile(profile).catalogue());
        if (unseen != null) {
            console.err()
                    .println("quorumwatch: note: writes to " + profile + " are not checked: " + unseen.strip()
                            + ". To check them, add to the cluster: write-check: " + StarterConfig.writeCheck(profile));
        }
    }

    private void warn(String text) {
        console.err().println("quorumwatch: warning: " + TerminalText.escape(text));
    }

    private List<MemberConfig> members(StarterConfig config) {
        // A comma within a path or query is not a separator.
        List<String> separate = urls.stream()
                .flatMap(list -> Stream.of(list.split(",(?=https?://|\\[|[\\w.-]+:\\d)", -1)))
                .toList();
        if (separate.stream().anyMatch(UrlHost::hasCredentials)) {
            throw CommandFailure.usage(new ConfigProblem(
                            "URL",
                            0,
                            "",
                            "URL contains credentials",
                            "a URL without user:password@ (use --username and --password-file)",
                            null)
                    .oneLine());
        }
        try {
            List<MemberConfig> members = ConfigLoader.parse(
                            config.draft(separate, grpcPort), Path.of("init"), config.vocabulary())
                    .clusters()
                    .get(0)
                    .members();
            return IntStream.range(0, members.size())
                    .mapToObj(i -> withTypedPath(members.get(i), separate.get(i)))
                    .toList();
        } catch (InvalidConfigException invalid) {
            throw CommandFailure.usage(
                    invalid.problems().stream().map(InitCommand::describe).collect(Collectors.joining("\n")));
        }
    }

    /** Removes the default path of the draft's profile, so that each profile can try its own. */
    private static MemberConfig withTypedPath(MemberConfig member, String typed) {
        String path = URI.create(UrlHost.withScheme(typed, false)).getRawPath();
        URI url = UrlHost.withPath(Objects.requireNonNull(member.metrics()), path);
        return new MemberConfig(member.name(), member.role(), url, member.access(), null);
    }

    /** Names the argument instead of the position in the draft. */
    private static String describe(ConfigProblem problem) {
        String key = problem.key().substring(problem.key().lastIndexOf('.') + 1);
        String argument = switch (key) {
            case "metrics", "tls" -> "URL";
            case "basic-auth" -> "--username";
            default -> "--" + key;
        };
        String allowed = problem.allowed();
        if (key.equals("tls")) {
            allowed += ", or --grpc-port";
        }
        return new ConfigProblem(argument, 0, "", problem.found(), allowed, problem.nearest()).oneLine();
    }

    private static String explain(OneShotScraper scraper, ProfileDetector detector, MemberConfig member) {
        Optional<GrpcPorts.GrpcOnly> grpc = new GrpcPorts(scraper).recognize(detector.firstScrape(member));
        if (grpc.isPresent()) {
            return grpc.get().describe() + "; give the metrics URL and --grpc-port "
                    + grpc.get().port();
        }
        for (String profile : Stream.concat(ProfileMatch.declarative().stream(), ProfileMatch.detectors().stream())
                .toList()) {
            Look failed = detector.scrape(member, profile);
            String hint = SetupAdvice.hint(scraper, Profiles.load().profile(profile), failed);
            if (hint != null) {
                return (failed.failure() == null ? "" : failed.failure().text(SetupAdvice.error(failed)) + "; ") + hint;
            }
        }
        return explain(detector.firstScrape(member), detector.refusedProfiles(member));
    }

    private static String explain(Look scrape, Set<String> refusedProfiles) {
        ScrapeFailure failure = scrape.failure();
        String credentials = "set --bearer-token-file, or --username and --password-file";
        if (failure != ScrapeFailure.UNAUTHORIZED && !refusedProfiles.isEmpty()) {
            return "access is denied to the API of " + String.join(" or ", refusedProfiles) + "; " + credentials
                    + ", and grant the permissions that the profile's manual page lists";
        }
        if (TlsPortGuard.USES_TLS.equals(scrape.cause())) {
            return TlsPortGuard.USES_TLS.message();
        }
        String unknown =
                "no built-in profile matches; check the port and path, wait until the member has started, or write a custom profile";
        if (failure == null) {
            return unknown;
        }
        String advice = switch (failure) {
            case UNAUTHORIZED -> credentials;
            case TLS, CLOSED ->
                SetupAdvice.isNameMismatch(scrape)
                        ? "set --server-name to a name in the certificate"
                        : "check the scheme (http or https), --ca-file, --cert-file and --key-file";
            default ->
                ProfileDetector.reachedServer(failure) ? unknown : "check the URL and that the member is running";
        };
        return failure.text(SetupAdvice.error(scrape)) + "; " + advice;
    }
}
