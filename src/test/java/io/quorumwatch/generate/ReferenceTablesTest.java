package io.quorumwatch.generate;

import static io.quorumwatch.testing.ManualBlocks.assertCurrent;
import static io.quorumwatch.testing.ManualTables.UNDESCRIBED;
import static io.quorumwatch.testing.ManualTables.assertDescribes;
import static io.quorumwatch.testing.ManualTables.row;
import static io.quorumwatch.testing.ManualTables.rows;
import static io.quorumwatch.testing.ManualTables.table;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.SignalNeeds;
import io.quorumwatch.config.ConfigProblem;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.recovery.RecoveryAdvice.Refusal;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.testing.CustomProfiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps the manual's reference tables current. Run with {@code UPDATE_DOCS=1} in the environment to rewrite them. */
class ReferenceTablesTest {

    private final Scope scope = Scope.builtIn();

    /** Each system has its own table, because one condition can mean different things in two systems. */
    @Test
    void conditionsAndLimitsAreCurrent() throws IOException {
        Map<String, RuleSet> systems = new TreeMap<>();
        profileRules().forEach(rules -> rules.names().forEach(name -> systems.put(name, rules)));
        StringBuilder tables = new StringBuilder(systems.keySet().stream()
                .map(name -> "[" + name + "](#" + name + ")")
                .collect(Collectors.joining(" · ", "", "\n")));
        systems.forEach((name, rules) -> {
            tables.append("\n## " + name + "\n\n")
                    .append(table(
                            "Condition",
                            "Meaning",
                            "Severity",
                            "Causes 503",
                            "Blocks restarts",
                            "Limits",
                            "Component"));
            for (String key : new TreeSet<>(rules.conditions())) {
                Stream<String> subject = Stream.of("`" + key + "`", meaning(rules, key));
                tables.append(row(
                        Stream.concat(subject, defaults(rules, key).stream()).toArray(String[]::new)));
            }
        });
        assertCurrent("reference/conditions.md", "conditions", tables);
    }

    private static List<String> defaults(RuleSet rules, String key) {
        return List.of(
                key.equals("cluster-not-ready")
                        ? "page; [the delay depends on the evidence](../guide/alerts.md#when-you-are-notified)"
                        : rules.severities(key).replace(" after ", ": ").replace(" immediately", ": 0s"),
                rules.plan().availability(key) == Availability.AFFECTED ? "" : "yes",
                switch (RestartPolicy.worsenedByRestart(rules.plan().catalogue(), key)) {
                    case ANY -> "yes";
                    case PEER -> "of peers";
                    case NONE -> "";
                },
                limits(rules, key),
                rules.spec(key).concern().word());
    }

    /** The table is written in the page, and the page of conditions only repeats its names. */
    @Test
    void theFailuresOfTheAgentNameEveryGeneratedRule() throws IOException {
        List<String> failures = Files.readString(Path.of("src/docs/reference/alerting.md"))
                .lines()
                .dropWhile(line -> !line.equals("## Failures of the agent"))
                .filter(line -> line.startsWith("| `"))
                .toList();
        RuleSet agent =
                scope.ruleSets().stream().filter(RuleSet::isAgent).findFirst().orElseThrow();

        assertThat(failures)
                .filteredOn(row -> row.endsWith("| Yes |"))
                .map(ReferenceTablesTest::firstKey)
                .containsExactlyInAnyOrderElementsOf(agent.conditions());
        assertThat(agent.conditions()).map(agent::severities).containsOnly("warning immediately");
        assertCurrent(
                "reference/conditions.md",
                "agent conditions",
                failures.stream()
                        .map(row -> "`" + firstKey(row) + "`")
                        .sorted()
                        .collect(Collectors.joining(", ", "", ".\n")));
    }

    private static String firstKey(String row) {
        return row.split("`", 3)[1];
    }

    /** Meanings are written in the page. Regenerating adds a row for each new limit, and the test fails until it has a meaning. */
    @Test
    void limitsThatNoConditionShowsAreCurrent() throws IOException {
        Map<String, String> meanings = new HashMap<>();
        rows("reference/conditions.md", "further limits").forEach(row -> meanings.put(row.get(0), row.get(3)));
        Set<String> shown = new HashSet<>();
        profileRules()
                .forEach(rules -> rules.conditions()
                        .forEach(key -> shown.addAll(rules.limits(key).keySet())));
        Map<List<String>, List<String>> users = RuleSet.variants(
                profileRules(),
                rules -> Stream.concat(
                                Limit.ranges().keySet().stream(), rules.plan().catalogue().declaredLimits().stream())
                        .filter(key -> !shown.contains(key))
                        .sorted()
                        .map(key -> List.of(
                                "`" + key + "`", RuleSet.number(rules.plan().limit(key))))
                        .toList());

        StringBuilder table = table("Limit", "Systems", "Default", "Meaning");
        users.forEach((limit, names) -> table.append(
                row(limit.get(0), profiles(names), limit.get(1), meanings.getOrDefault(limit.get(0), UNDESCRIBED))));
        assertCurrent("reference/conditions.md", "further limits", table);
        assertThat(table).doesNotContain(UNDESCRIBED);
    }

    @Test
    void defaultScrapeIntervalsAreCurrent() throws IOException {
        StringBuilder table = table("Profiles", "Default of `poll-every`");
        RuleSet.variants(profileRules(), rules -> List.of(rules.plan().terms().pollEvery()))
                .forEach((interval, names) ->
                        table.append(row(String.join(", ", names), DurationText.format(interval))));
        assertCurrent("reference/configuration.md", "intervals", table);
    }

    private List<RuleSet> profileRules() {
        return scope.ruleSets().stream().filter(rules -> !rules.isAgent()).toList();
    }

    private static String meaning(RuleSet rules, String key) {
        return RunbookPage.capitalised(
                RunbookPage.withCluster(rules.plan().text().summary(key, null), null));
    }

    /** Each limit as it is written under {@code thresholds}. */
    private static String limits(RuleSet rules, String key) {
        return rules.limits(key).entrySet().stream()
                .filter(limit ->
                        !(limit.getKey().contains("above") && limit.getValue().equals("0")))
                .map(limit -> "`" + limit.getKey().replaceAll(".*\\{(.*)}", "$1") + ": " + limit.getValue() + "`")
                .collect(Collectors.joining("<br>"));
    }

    /** Names the profiles, or those that are left out if they are few. */
    private String profiles(List<String> names) {
        List<String> others = scope.profiles().stream()
                .map(profile -> profile.name())
                .filter(name -> !names.contains(name))
                .toList();
        if (others.isEmpty()) {
            return "all profiles";
        }
        return others.size() <= 3 ? "all but " + String.join(", ", others) : String.join(", ", names);
    }

    /** Meanings are written in the page. Regenerating adds a row for each new signal, and the test fails until it has a meaning. */
    @Test
    void signalsAreCurrent() throws IOException {
        Map<String, String> meanings = new HashMap<>();
        rows("extending/new-system.md", "signals").stream()
                .skip(2)
                .forEach(row -> meanings.put(row.get(0), row.get(1)));
        StringBuilder table = table("Signal", "Meaning", "Required by");
        String page = Files.readString(Path.of("src/docs/extending/new-system.md"));
        String namesOnly = page.substring(page.indexOf("These names are also built in"));
        for (Signal signal : Signal.values()) {
            String name = "`" + signal.word() + "`";
            if (namesOnly.contains(name)) {
                continue;
            }
            table.append(row(
                    name,
                    meanings.getOrDefault(name, UNDESCRIBED),
                    SignalNeeds.blindedWithout(signal).stream()
                            .map(condition -> "`" + condition.key() + "`")
                            .collect(Collectors.joining(", "))));
        }
        assertCurrent("extending/new-system.md", "signals", table);
        assertThat(table).doesNotContain(UNDESCRIBED);
    }

    /** The keys come from the parser, which lists them when it meets the unknown key {@code x} in each of the profiles. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            extending/new-system.md | profile keys   | x: 1
            extending/profiles.md | rule keys      | rules: {a: {x: 1}}
            extending/profiles.md | source keys    | signals: {a: {x: 1}}
            extending/profiles.md | log keys       | logs: {a: {x: 1}}
            extending/new-system.md | role keys      | roles: {x: 1}
            extending/new-system.md | pages keys     | pages: {x: 1}
            extending/new-system.md | parameter keys | parameters: {a: {x: 1}}
            extending/new-system.md | link keys      | links: {x: 1}
            extending/new-system.md | restart keys   | restart: {x: 1}
            extending/profiles.md | condition keys | conditions: {partition: {x: 1}}
            extending/json-profiles.md | request keys     | requests: {a: {x: 1}}
            extending/json-profiles.md | JSON source keys | signals: {a: {request: r, x: 1}}
            extending/json-profiles.md | peers keys       | peers: {x: 1};peers: {label: a, x: 1}
            """)
    void profileKeysAreCurrent(String page, String name, String profiles) throws IOException {
        Set<String> undescribed = new TreeSet<>();
        for (String profile : profiles.split(";", -1)) {
            InvalidConfigException refusal =
                    assertThrows(InvalidConfigException.class, () -> CustomProfiles.with(profile));
            ConfigProblem unknown = refusal.problems().get(0);
            assertThat(unknown.found()).isEqualTo("unknown key \"x\"");
            undescribed.addAll(List.of(unknown.allowed().replace("one of ", "").split(", ", -1)));
        }
        assertDescribes(page, name, undescribed);
    }

    @Test
    void recoveryRefusalsAreCurrent() throws IOException {
        assertDescribes(
                "reference/recovery.md",
                "refusals",
                Stream.of(Refusal.values()).map(Refusal::word).toList());
    }

    /** An unknown member has no reason, and only the route itself adds {@code wrong-data}. */
    @Test
    void memberReadinessReasonsAreCurrent() throws IOException {
        Stream<String> failures = Stream.of(Serving.Reason.values())
                .filter(reason -> reason != Serving.Reason.UNKNOWN)
                .map(Serving.Reason::word);
        assertDescribes(
                "reference/members.md",
                "reasons",
                Stream.concat(failures, Stream.of("wrong-data")).toList());
    }

    /** This also covers the mappings that are described in prose, and new ones that have no table yet. */
    @Test
    void theManualNamesEveryKeyThatAProfileParserAccepts() throws IOException {
        Set<String> named = new HashSet<>();
        for (String page : List.of(
                "extending/profiles",
                "extending/new-system",
                "extending/json-profiles",
                "extending/runbooks",
                "extending/questions",
                "extending/recovery-plans")) {
            matches("`+([^`]+)`+", Files.readString(Path.of("src/docs", page + ".md")))
                    .flatMap(code -> matches("([a-z-]+)", code))
                    .forEach(named::add);
        }
        Set<String> accepted = new TreeSet<>();
        Path main = Path.of("src/main/java/io/quorumwatch");
        try (Stream<Path> files = Files.walk(main)) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(each ->
                            each.startsWith(main.resolve("catalogue")) || each.startsWith(main.resolve("profile")))
                    .toList()) {
                matches(
                                "(?:\\.allowOnly\\(|\\.section\\(|(?:\\bKEYS|ATTRIBUTE_KEYS) =)([^);]*)",
                                Files.readString(file))
                        .flatMap(arguments -> matches("\"([^\"]+)\"", arguments))
                        .forEach(accepted::add);
            }
        }
        assertThat(accepted).contains("extends", "idle-rate", "only-with-leader", "needs-dcs", "lock-holder");
        assertThat(accepted).filteredOn(key -> !named.contains(key)).isEmpty();
    }

    private static Stream<String> matches(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }
}
