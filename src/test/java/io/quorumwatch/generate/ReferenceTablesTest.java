package io.quorumwatch.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.cli.CliHarness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Keeps the manual's reference tables current. Run with {@code UPDATE_DOCS=1} in the environment to rewrite them. */
class ReferenceTablesTest {

    private final Scope scope = Scope.builtIn();

    @Test
    void conditionsAndLimitsAreCurrent() throws IOException {
        StringBuilder conditions = new StringBuilder();
        Map<String, StringBuilder> byConcern = new TreeMap<>();
        StringBuilder limits = table("Condition", "Limit and default");
        scope.byCondition().forEach((key, users) -> {
            byConcern
                    .computeIfAbsent(
                            users.get(0).spec(key).concern().word(),
                            unused -> table("Condition", "Meaning", "Profiles and severity"))
                    .append(row(
                            "`" + key + "`",
                            RunbookPage.capitalised(RunbookPage.withCluster(
                                    users.get(0).plan().text().summary(key, null), null)),
                            perProfile(
                                    users,
                                    rules -> List.of(rules.severities(key)
                                            + (rules.plan().availability(key) == Availability.NOT_READY
                                                    ? ", **503**"
                                                    : "")))));
            String values = perProfile(
                    users,
                    rules -> rules.limits(key).entrySet().stream()
                            .map(limit -> "`" + limit.getKey() + "` " + limit.getValue())
                            .toList());
            if (!values.isEmpty()) {
                limits.append(row("`" + key + "`", values));
            }
        });
        byConcern.forEach((concern, rows) -> conditions.append("\n## Concern: " + concern + "\n\n" + rows));
        assertCurrent("conditions.md", "conditions", conditions);
        assertCurrent("conditions.md", "limits", limits);
    }

    @Test
    void causesAreCurrent() throws IOException {
        StringBuilder table = table("Cause", "Meaning", "Profiles");
        RunbookPage.byCause(scope)
                .forEach((key, users) -> table.append(row(
                        "`" + key + "`",
                        RunbookPage.withCluster(RunbookPage.causeSummary(key, users.get(0)), null),
                        users.stream().flatMap(rules -> rules.names().stream()).collect(Collectors.joining(", ")))));
        assertCurrent("causes.md", "causes", table);
    }

    @Test
    void endpointsAreCurrent() throws IOException {
        JsonNode api = new ObjectMapper()
                .valueToTree(new Yaml()
                        .load(Files.readString(Path.of("src/main/resources/io/quorumwatch/web/openapi.yaml"))));
        StringBuilder table = table("Endpoint", "Purpose", "Status codes");
        for (var path : api.path("paths").properties()) {
            for (var method : path.getValue().properties()) {
                JsonNode operation = method.getValue();
                table.append(row(
                        "`" + method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey() + "`",
                        operation.path("summary").asText(),
                        String.join(
                                ", ",
                                operation.path("responses").properties().stream()
                                        .map(Map.Entry::getKey)
                                        .toList())));
            }
        }
        assertCurrent("http-api.md", "endpoints", table);
    }

    @Test
    void commandsAreCurrent() throws IOException {
        String help = CliHarness.ofProgram().run("--help").out();
        StringBuilder table = table("Command", "Purpose");
        Pattern.compile("(?m)^  ([a-z][a-z-]+) +(.+)$")
                .matcher(help.replaceAll("\\R {6,}", " "))
                .results()
                .forEach(command -> table.append(row("`" + command.group(1) + "`", command.group(2))));
        assertCurrent("operating.md", "commands", table);
    }

    private static String perProfile(List<RuleSet> users, Function<RuleSet, List<String>> texts) {
        return RuleSet.variants(users, texts).entrySet().stream()
                .map(variant -> String.join(", ", variant.getValue()) + ": " + variant.getKey())
                .collect(Collectors.joining("<br>"));
    }

    private static StringBuilder table(String... headings) {
        return new StringBuilder(row(headings))
                .append("|---".repeat(headings.length))
                .append("|\n");
    }

    private static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static void assertCurrent(String page, String name, CharSequence table) throws IOException {
        Path file = Path.of("src/docs", page);
        String text = Files.readString(file);
        String marker = "<!-- generated: " + name + " -->\n";
        assertThat(text).contains(marker);
        int start = text.indexOf(marker) + marker.length();
        String expected = text.substring(0, start) + table + text.substring(text.indexOf("<!-- end -->", start));
        if (System.getenv("UPDATE_DOCS") != null) {
            Files.writeString(file, expected);
        }
        assertThat(file)
                .as("regenerate with: UPDATE_DOCS=1 ./mvnw test -Dtest=ReferenceTablesTest")
                .usingCharset("UTF-8")
                .hasContent(expected);
    }
}
