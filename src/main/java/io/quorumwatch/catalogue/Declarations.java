package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Word;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a profile declares beside its conditions, its runbook, its recovery plans and its restart policy. Add a single value here.
 *
 * @param diagnoses the class names of the profile's diagnoses
 * @param loggedEvents the keys under {@code logs}
 * @param parameterDefaults the defaults that are single values, as they are written
 * @param storeParameter the parameter of the type {@code store}; null if there is none
 * @param pathSegments the segments of every path that the profile requests
 * @param loopbackCorrection see {@link RestartPolicy#loopbackCorrection}
 * @param interval the default of {@code poll-every}
 * @param auxiliaryRoles the roles whose members are deployed several at a time
 * @param dropoutWait how long a voter that responded but did not serve blocks the restart of its peers; zero for the usual wait
 * @param startPause null if members may start under writes
 * @param fullDatabaseRepair how to make room in the database of a stopped member; empty if the profile does not say
 * @param wrongData the conditions that take a member out of its readiness route
 * @param stopsWrites the outages that take every member out of its readiness route
 * @param userRules the rules that a user's file defines
 * @param remedies the keys under {@code remedies}, without those that all profiles share
 * @hidden
 */
public record Declarations(
        List<String> diagnoses,
        Set<String> loggedEvents,
        Map<String, String> parameterDefaults,
        @Nullable String storeParameter,
        Set<String> pathSegments,
        String loopbackCorrection,
        LinkSource links,
        Duration interval,
        Set<String> auxiliaryRoles,
        Duration dropoutWait,
        @Nullable StartPause startPause,
        String fullDatabaseRepair,
        Map<String, WrongDataScope> wrongData,
        Set<String> stopsWrites,
        Set<String> userRules,
        Set<String> remedies,
        List<Chart> charts,
        List<Question> questions) {

    /** When a condition proves that its subjects are the ones with the wrong data. */
    public enum WrongDataScope implements Word {
        ANY,
        /** Members compare themselves with the leader, so if most of them differ, the leader may be wrong. */
        MINORITY
    }

    /** While the leader's signal is above 0, writes must pause before a member starts, as the message says. */
    public record StartPause(String signal, String message) {}

    /** The scrape interval of a profile that gives none. */
    public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(1);

    public static Declarations of(Catalogue catalogue) {
        return catalogue.section(Declarations.class, Declarations::parse);
    }

    /** Parses them while the profile is loaded. */
    public static Declarations parse(Layers layers, Catalogue catalogue) {
        RestartPolicyParser restarts = new RestartPolicyParser(layers, catalogue);
        Layers advice = restarts.section();
        Set<String> stopsWrites = new HashSet<>();
        Set<String> userRules = new HashSet<>();
        Map<String, WrongDataScope> wrongData = new HashMap<>();
        layers.all("rules")
                .forEach(rules -> layers.forEach(rules, (name, rule) -> {
                    if (rule.get("stops-writes").flag()) {
                        stopsWrites.add(name);
                    } else {
                        stopsWrites.remove(name);
                    }
                    if (rule.has("wrong-data")) {
                        wrongData.put(
                                name,
                                rule.get("wrong-data").oneOf(List.of(WrongDataScope.values()), WrongDataScope.ANY));
                    }
                    if (!rule.isBuiltIn() && !rule.isAbsent()) {
                        userRules.add(name);
                    }
                }));
        return new Declarations(
                layers.allItems("diagnoses", ProfileNode::text),
                Set.copyOf(layers.merged("logs").keySet()),
                readDefaults(layers),
                readStoreParameter(layers),
                readPathSegments(layers),
                advice.last("loopback-address", ProfileNode::text).orElse(""),
                readLinks(layers, catalogue.topology()),
                layers.last("poll-every", ProfileNode::duration).orElse(DEFAULT_INTERVAL),
                Set.copyOf(layers.last("roles").get("auxiliary").texts()),
                advice.last("dropout-wait", ProfileNode::duration).orElse(Duration.ZERO),
                advice.last("pause-writes-for-start", pause -> restarts.signalWithMessage(pause, StartPause::new))
                        .orElse(null),
                advice.last("full-database", ProfileNode::text).orElse(""),
                Map.copyOf(wrongData),
                Set.copyOf(stopsWrites),
                Set.copyOf(userRules),
                Set.copyOf(layers.merged("remedies").keySet()),
                Chart.parseAll(layers, catalogue),
                new QuestionParser(catalogue).parse(layers));
    }

    private static Map<String, String> readDefaults(Layers layers) {
        Map<String, String> defaults = new HashMap<>();
        layers.all("parameters")
                .forEach(parameters -> layers.forEach(parameters, (name, parameter) -> {
                    ProfileNode value = parameter.get("default");
                    if (!value.isAbsent() && !value.isList() && !value.isMap()) {
                        defaults.put(name, value.textOrEmpty());
                    }
                }));
        return Map.copyOf(defaults);
    }

    private static @Nullable String readStoreParameter(Layers layers) {
        return layers.merged("parameters").entrySet().stream()
                .filter(parameter ->
                        "store".equals(parameter.getValue().get("type").optionalText()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    private static Set<String> readPathSegments(Layers layers) {
        return Stream.concat(
                        layers.all("pages"),
                        layers.all("requests").flatMap(requests -> requests.entries().values().stream()))
                .filter(ProfileNode::isMap)
                .flatMap(request -> Stream.ofNullable(request.get("path").optionalText()))
                .flatMap(path -> Stream.of(path.replaceFirst("\\?.*", "").split("/")))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static LinkSource readLinks(Layers layers, Topology topology) {
        boolean namesPeers = !layers.last("links").isAbsent();
        boolean derivesCount = Stream.concat(layers.all("signals"), layers.all("group-signals"))
                .flatMap(signals -> signals.get("bonds").items().stream())
                .anyMatch(source ->
                        source.isMap() && "derived".equals(source.get("how").optionalText()));
        return topology == Topology.MESH && (namesPeers || !derivesCount) ? LinkSource.REPORTED : LinkSource.DERIVED;
    }
}
