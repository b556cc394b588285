package io.quorumwatch.profile.definition;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Chart;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.catalogue.Question;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.runbook.RecoveryBook;
import io.quorumwatch.config.profile.ConfigVocabulary.PageTerms;
import io.quorumwatch.config.profile.ConfigVocabulary.ParameterType;
import io.quorumwatch.config.profile.ConfigVocabulary.ProfileTerms;
import io.quorumwatch.incident.diagnosis.Diagnoses;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.reader.PageFormat;
import io.quorumwatch.source.scrape.reader.RequestPlan;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Parses a profile from YAML. Unknown keys and references are errors. */
public final class ProfileFile {

    private static final String DEFAULT_ROLE = "member";
    private static final Map<String, ParameterType> TYPES = Arrays.stream(ParameterType.values())
            .collect(Collectors.toMap(type -> type.name().toLowerCase(Locale.ROOT), type -> type));

    private ProfileFile() {}

    /**
     * Builds a profile from its files, base first.
     *
     * @throws ProfileNode.Invalid if a file is invalid
     */
    public static Profile profile(List<ProfileLayer> chain) {
        Layers layers = new Layers(chain);
        Roles roles = Roles.read(layers.last("roles"));
        ProfileNode pages = layers.last("pages");
        pages.allowOnly("format", "path", "patience");
        ProfileNode deriver = layers.last("deriver");
        Catalogue catalogue = new CatalogueParser(layers, roles.all(), roles.inGroup()).parse();
        Diagnoses.validate(catalogue);
        List<Chart> unusedCharts = Chart.of(catalogue);
        List<Question> unusedQuestions = Question.of(catalogue);
        RecoveryBook unusedPlans = RecoveryBook.of(catalogue);
        RestartPolicy unusedPolicy = RestartPolicy.of(catalogue);
        catalogue.runbook().forEach(file -> RestartPolicy.validateRoles(file, roles.all()));
        RequestParser requests = new RequestParser(layers);
        Sources sources = new Sources(layers, requests);
        PageFormat format = pages.get("format").oneOf(List.of(PageFormat.values()), PageFormat.EXPOSITION);
        String path = defaultPath(pages, format, requests.requests());
        return new Profile(
                layers.top().name(),
                terms(layers, roles, pages, path),
                roles.voters(),
                roles.inGroup(),
                sources.builtIn("signals"),
                sources.builtIn("group-signals"),
                Sources.links(layers.last("links")),
                sources.identity(layers.last("identity")),
                sources.restart(),
                catalogue.thresholds(),
                LogRules.read(layers),
                deriver.isAbsent() ? null : deriver.get("name").text(),
                settings(deriver),
                format,
                sources.named(),
                // Last, because parsing the other sections collects the JSON sources.
                new JsonSources(
                        new RequestPlan(requests.requests(), path, ChecksParser.parse(layers)),
                        requests.sources(),
                        PeersParser.parse(layers.last("peers"), requests),
                        SetupChecks.parse(layers, requests),
                        sources.attributes()));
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
            node.get("all").nonEmpty().items().forEach(role -> Layers.checkName(role.text(), role));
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

    private static ProfileTerms terms(Layers layers, Roles roles, ProfileNode pages, String path) {
        Map<String, ParameterType> parameters = new HashMap<>();
        Map<String, Object> defaults = new HashMap<>();
        Map<String, Duration> maxDurations = new HashMap<>();
        layers.merged("parameters").forEach((name, parameter) -> {
            Layers.checkName(name, parameter);
            parameter.allowOnly("type", "default", "max");
            ParameterType type = parameter.get("type").oneOf(TYPES);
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
        PageTerms endpoint = new PageTerms(path, interval(pages.get("patience"), PageTerms.METRICS.patience()));
        return new ProfileTerms(
                roles.all(),
                roles.byDefault(),
                interval(layers.last("poll-every"), Declarations.DEFAULT_INTERVAL),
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
            case CLUSTER -> throw value.invalid("no default for a cluster");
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

    private static Duration interval(ProfileNode node, Duration otherwise) {
        Duration interval = node.isAbsent() ? otherwise : node.duration();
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
