package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Word;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The single values of a profile that are not part of the API, as those of {@link Catalogue.Traits} are. Add such a
 * value here, so that no other code reads the YAML of {@link Catalogue#runbook()}. A whole section, such as {@code charts}, has its own parser.
 *
 * @param diagnoses the class names of the profile's diagnoses
 * @param loggedEvents the keys under {@code logs}
 * @param parameterDefaults the defaults that are single values, as they are written
 * @param pathSegments the segments of every path that the profile requests
 * @param loopbackCorrection see {@link RestartPolicy#loopbackCorrection}
 * @param interval the default of {@code poll-every}
 * @param auxiliaryRoles the roles whose members are deployed several at a time
 * @param dropoutWait how long a voter that responded but did not serve blocks the restart of its peers; zero for the usual wait
 * @param startPause null if members may start under writes
 * @param fullDatabaseRepair how to make room in the database of a stopped member; empty if the profile does not say
 * @param wrongData the conditions that take a member out of its readiness route
 * @param stopsWrites the outages that take every member out of its readiness route
 * @hidden
 */
public record Declarations(
        List<String> diagnoses,
        Set<String> loggedEvents,
        Map<String, String> parameterDefaults,
        Set<String> pathSegments,
        String loopbackCorrection,
        LinkSource links,
        Duration interval,
        Set<String> auxiliaryRoles,
        Duration dropoutWait,
        @Nullable StartPause startPause,
        String fullDatabaseRepair,
        Map<String, WrongDataScope> wrongData,
        Set<String> stopsWrites) {

    /** When a condition proves that its subjects are the ones with the wrong data. */
    public enum WrongDataScope implements Word {
        ANY,
        /** Members compare themselves with the leader, so if most of them differ, the leader may be wrong. */
        MINORITY;

        public static WrongDataScope read(ProfileNode rule) {
            return rule.get("wrong-data").oneOf(List.of(values()), ANY);
        }
    }

    /** While the leader's signal is above 0, writes must pause before a member starts, as the message says. */
    public record StartPause(String signal, String message) {}

    /** The scrape interval of a profile that gives none. */
    public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(1);

    /** Parses them on first use, which must follow the profile's validation. */
    public static Declarations of(Catalogue catalogue) {
        return catalogue.parsed(Declarations.class, Declarations::parse);
    }

    private static Declarations parse(Catalogue catalogue) {
        List<ProfileNode> files = catalogue.runbook();
        return new Declarations(
                sections(files, "diagnoses")
                        .flatMap(list -> list.texts().stream())
                        .toList(),
                sections(files, "logs").flatMap(logs -> logs.keys().stream()).collect(Collectors.toUnmodifiableSet()),
                readDefaults(files),
                readPathSegments(files),
                sections(files, "restart-advice")
                        .flatMap(advice ->
                                Stream.ofNullable(advice.get("loopback-address").optionalText()))
                        .reduce("", (inherited, own) -> own),
                readLinks(files, catalogue.topology()),
                sections(files, "poll-every")
                        .flatMap(interval -> Stream.ofNullable(interval.optionalDuration()))
                        .reduce(DEFAULT_INTERVAL, (inherited, own) -> own),
                last(sections(files, "roles"))
                        .map(roles -> Set.copyOf(roles.get("auxiliary").texts()))
                        .orElse(Set.of()),
                restartAdvice(files, "dropout-wait")
                        .map(ProfileNode::optionalDuration)
                        .orElse(Duration.ZERO),
                restartAdvice(files, "pause-writes-for-start")
                        .map(pause -> new StartPause(
                                pause.get("signal").text(), pause.get("message").text()))
                        .orElse(null),
                restartAdvice(files, "full-database").map(ProfileNode::text).orElse(""),
                readWrongData(files),
                readStopsWrites(files));
    }

    private static Set<String> readStopsWrites(List<ProfileNode> files) {
        Set<String> conditions = new HashSet<>();
        sections(files, "rules")
                .forEach(rules -> rules.entries().forEach((name, rule) -> {
                    if (rule.isMap() && rule.get("stops-writes").flag()) {
                        conditions.add(name);
                    } else {
                        conditions.remove(name);
                    }
                }));
        return Set.copyOf(conditions);
    }

    private static Map<String, WrongDataScope> readWrongData(List<ProfileNode> files) {
        Map<String, WrongDataScope> scopes = new HashMap<>();
        sections(files, "rules")
                .forEach(rules -> rules.entries().forEach((name, rule) -> {
                    if (rule.isMap() && rule.has("wrong-data")) {
                        scopes.put(name, WrongDataScope.read(rule));
                    }
                }));
        return Map.copyOf(scopes);
    }

    private static Optional<ProfileNode> restartAdvice(List<ProfileNode> files, String key) {
        return last(sections(files, "restart-advice").map(advice -> advice.get(key)));
    }

    private static Optional<ProfileNode> last(Stream<ProfileNode> nodes) {
        return nodes.filter(node -> !node.isAbsent()).reduce((inherited, own) -> own);
    }

    private static Map<String, String> readDefaults(List<ProfileNode> files) {
        Map<String, String> defaults = new HashMap<>();
        sections(files, "parameters")
                .forEach(parameters -> parameters.entries().forEach((name, parameter) -> {
                    ProfileNode value = parameter.get("default");
                    if (!value.isAbsent() && !value.isList() && !value.isMap()) {
                        defaults.put(name, value.textOrEmpty());
                    }
                }));
        return Map.copyOf(defaults);
    }

    private static Set<String> readPathSegments(List<ProfileNode> files) {
        return Stream.concat(
                        sections(files, "pages"),
                        sections(files, "requests").flatMap(requests -> requests.entries().values().stream()))
                .filter(ProfileNode::isMap)
                .flatMap(request -> Stream.ofNullable(request.get("path").optionalText()))
                .flatMap(path -> Stream.of(path.replaceFirst("\\?.*", "").split("/")))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static LinkSource readLinks(List<ProfileNode> files, Topology topology) {
        boolean namesPeers = files.stream().anyMatch(file -> file.has("links"));
        boolean derivesCount = Stream.concat(sections(files, "signals"), sections(files, "group-signals"))
                .flatMap(signals -> signals.get("bonds").items().stream())
                .anyMatch(source ->
                        source.isMap() && "derived".equals(source.get("how").optionalText()));
        return topology == Topology.MESH && (namesPeers || !derivesCount) ? LinkSource.REPORTED : LinkSource.DERIVED;
    }

    /** That section of each file, base profile first. */
    private static Stream<ProfileNode> sections(List<ProfileNode> files, String key) {
        return files.stream().map(file -> file.get(key));
    }
}
