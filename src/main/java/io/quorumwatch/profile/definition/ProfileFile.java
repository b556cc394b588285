package io.quorumwatch.profile.definition;

import io.quorumwatch.blindspot.CheckBlindSpots;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.catalogue.Layers;
import io.quorumwatch.catalogue.ProfileErrors;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.catalogue.RestartPolicyParser;
import io.quorumwatch.catalogue.runbook.RecoveryBook;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.config.profile.ConfigVocabulary.PageTerms;
import io.quorumwatch.config.profile.ConfigVocabulary.ParameterType;
import io.quorumwatch.config.profile.ConfigVocabulary.ProfileTerms;
import io.quorumwatch.incident.diagnosis.Diagnoses;
import io.quorumwatch.incident.diagnosis.Headlines;
import io.quorumwatch.incident.diagnosis.Measurements;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.reader.PageFormat;
import io.quorumwatch.source.scrape.reader.RequestPlan;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Parses a profile from YAML. Unknown keys and references are errors. */
public final class ProfileFile {

    private static final String DEFAULT_ROLE = "member";
    private static final Map<String, ParameterType> TYPES = Arrays.stream(ParameterType.values())
            .collect(Collectors.toMap(type -> type.name().toLowerCase(Locale.ROOT), type -> type));

    private ProfileFile() {}

    /** Builds a profile from its files, base first; empty if {@code errors} has any afterwards. */
    public static Optional<Profile> profile(List<ProfileLayer> chain, ProfileErrors errors) {
        Layers layers = new Layers(chain.stream().flatMap(ProfileLayer::files).toList(), errors);
        return errors.attempt(() -> parse(chain, layers)).flatMap(profile -> profile);
    }

    /** Throws an error after which nothing else can be checked, such as one in {@code roles}. */
    private static Optional<Profile> parse(List<ProfileLayer> chain, Layers layers) {
        ProfileErrors errors = layers.errors();
        Roles roles = Roles.read(layers.last("roles"));
        RequestParser requests = new RequestParser(layers);
        Sources sources = new Sources(layers, requests);
        Map<Signal, List<Source>> signals = sources.builtIn("signals");
        Map<Signal, List<Source>> groupSignals = sources.builtIn("group-signals");
        LinkRule links = layers.last("links", Sources::links).orElse(null);
        IdentityRule identity = sources.identity();
        RestartRule restart = errors.attempt(sources::restart).orElse(RestartRule.BY_ABSENCE_ALONE);
        List<NamedSignal> named = sources.named();
        List<PeerTable> peers = PeersParser.parse(layers, requests);
        SetupChecks setup = SetupChecks.parse(layers, requests);
        Map<String, IdentityRule> attributes = sources.attributes();
        CheckBlindSpots.Declared checks = ChecksParser.parse(layers);
        LogRules logs = LogRules.read(layers);
        String deriver = layers.last("deriver", node -> node.get("name").text()).orElse(null);
        Map<String, Long> settings =
                layers.last("deriver", ProfileFile::settings).orElse(Map.of());
        Endpoint endpoint = errors.attempt(() -> Endpoint.read(layers.last("pages"), requests))
                .orElse(Endpoint.DEFAULT);
        ProfileTerms terms = terms(layers, roles, endpoint.terms());
        Catalogue.Traits traits = TraitsParser.parse(layers, sources.families(), roles.all(), roles.inGroup());
        Catalogue conditions = new CatalogueParser(layers, traits, roles.all(), roles.inGroup()).parse(chain);
        Catalogue catalogue = conditions.withSections(List.of(
                checks,
                Runbook.parse(layers, conditions),
                new Headlines(layers),
                new Measurements(layers),
                new Diagnoses(layers),
                new RestartPolicyParser(layers, conditions).parse(roles.all()),
                Declarations.parse(layers, conditions),
                RecoveryBook.parse(layers, conditions)));
        if (!errors.problems().isEmpty()) {
            return Optional.empty();
        }
        RequestPlan plan = new RequestPlan(requests.requests(), endpoint.terms().path(), checks.checks());
        return Optional.of(new Profile(
                chain.get(chain.size() - 1).name(),
                terms,
                roles.voters(),
                roles.inGroup(),
                signals,
                groupSignals,
                links,
                identity,
                restart,
                catalogue.thresholds(),
                logs,
                deriver,
                settings,
                endpoint.format(),
                named,
                new JsonSources(plan, requests.sources(), peers, setup, attributes)));
    }

    /** The section {@code pages}. */
    private record Endpoint(PageFormat format, PageTerms terms) {

        static final Endpoint DEFAULT = new Endpoint(PageFormat.EXPOSITION, PageTerms.METRICS);

        static Endpoint read(ProfileNode pages, RequestParser requests) {
            pages.allowOnly("format", "path", "patience");
            PageFormat format = pages.get("format").oneOf(List.of(PageFormat.values()), DEFAULT.format);
            Duration patience = pages.has("patience") ? interval(pages.get("patience")) : DEFAULT.terms.patience();
            String path =
                    requests.isComplete() ? defaultPath(pages, format, requests.requests()) : DEFAULT.terms.path();
            return new Endpoint(format, new PageTerms(path, patience));
        }
    }

    /** The path of a member's URL unless it is configured. */
    private static String defaultPath(ProfileNode pages, PageFormat format, List<JsonRequest> requests) {
        ProfileNode path = pages.get("path");
        if (format != PageFormat.NONE) {
            return path.isAbsent() ? PageTerms.METRICS.path() : path(path);
        }
        if (!path.isAbsent()) {
            throw path.invalid("no path, because there is no metrics endpoint");
        }
        if (requests.isEmpty()
                || requests.get(0).every() != null
                || requests.get(0).port() != 0) {
            throw pages.get("format")
                    .invalid("nothing to scrape", "requests, the first of them without every and port");
        }
        return requests.get(0).path();
    }

    private record Roles(Set<String> all, String byDefault, Set<String> voters, Set<String> inGroup) {

        static Roles read(ProfileNode node) {
            if (node.isAbsent()) {
                Set<String> only = Set.of(DEFAULT_ROLE);
                return new Roles(only, DEFAULT_ROLE, only, only);
            }
            node.allowOnly("all", "default", "voters", "in-group", "auxiliary");
            node.get("all").nonEmpty().items().forEach(role -> role.checkName(role.text()));
            Set<String> all = Set.copyOf(node.get("all").texts());
            var unused = roles(node.get("auxiliary"), all);
            return new Roles(
                    all,
                    node.get("default").oneOf(all, "role"),
                    roles(node.get("voters"), all),
                    roles(node.get("in-group").nonEmpty(), all));
        }
    }

    static Set<String> roles(ProfileNode list, Set<String> allowed) {
        return list.items().stream().map(role -> role.oneOf(allowed, "role")).collect(Collectors.toSet());
    }

    private static ProfileTerms terms(Layers layers, Roles roles, PageTerms endpoint) {
        Map<String, ParameterType> parameters = new HashMap<>();
        Map<String, Object> defaults = new HashMap<>();
        Map<String, Duration> maxDurations = new HashMap<>();
        layers.errors().forEach(layers.merged("parameters"), (name, parameter) -> {
            parameter.checkName(name);
            parameter.allowOnly("type", "default", "max");
            ParameterType type = parameter.get("type").oneOf(TYPES);
            if (type == ParameterType.STORE && parameters.containsValue(type)) {
                throw parameter.get("type").invalid("only one parameter of the type store");
            }
            parameters.put(name, type);
            if (parameter.has("max")) {
                if (type != ParameterType.DURATION) {
                    throw parameter.get("max").invalid("max only on a duration parameter");
                }
                maxDurations.put(name, parameter.get("max").duration());
            }
            if (parameter.has("default")) {
                defaults.put(name, defaultValue(type, parameter.get("default")));
            }
        });
        return new ProfileTerms(
                roles.all(),
                roles.byDefault(),
                layers.last("poll-every", ProfileFile::interval).orElse(Declarations.DEFAULT_INTERVAL),
                parameters,
                defaults,
                endpoint,
                maxDurations);
    }

    private static Object defaultValue(ParameterType type, ProfileNode value) {
        return switch (type) {
            case DURATION -> value.duration();
            case NUMBER -> value.wholeNumber();
            case NUMBERS -> throw value.invalid("no default for a list");
            case TIMES -> throw value.invalid("no default for times");
            case CLUSTER, STORE -> throw value.invalid("no default for a cluster");
            case TEXT -> value.text();
        };
    }

    static String path(ProfileNode node) {
        String path = node.text();
        if (!path.matches("/([\\w./~?&=:,+-]|%\\p{XDigit}{2})*")) {
            throw node.invalid("a URL path such as /metrics");
        }
        return path;
    }

    private static Duration interval(ProfileNode node) {
        Duration interval = node.duration();
        if (interval.toMillis() < 100 || interval.compareTo(Duration.ofHours(1)) > 0) {
            throw node.invalid("a duration from 100ms to 1h");
        }
        return interval;
    }

    private static Map<String, Long> settings(ProfileNode deriver) {
        Map<String, Long> settings = new HashMap<>();
        deriver.entries().forEach((key, value) -> {
            if (!key.equals("name")) {
                settings.put(key, value.wholeNumber());
            }
        });
        return settings;
    }
}
