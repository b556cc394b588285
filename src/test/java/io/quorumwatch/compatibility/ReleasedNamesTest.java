package io.quorumwatch.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.generate.Scope;
import io.quorumwatch.metrics.MetricNames;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.CustomProfiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** The names and keys that alerting rules, scripts, configurations and custom profiles rely on. */
@Tag("slow")
class ReleasedNamesTest {

    private static final ProfileVocabulary VOCABULARY =
            new ProfileVocabulary(Profiles.load(), Condition.keysOfClusters(), Limit.ranges());

    @Test
    void keepsMetricsSignalsConditionsCausesAndLimits() throws IOException {
        Set<String> missing = new TreeSet<>(Files.readAllLines(Released.fileOfLast("names.txt")));

        missing.removeAll(names());

        assertThat(missing).isEmpty();
    }

    @Test
    void keepsDocumentedRoutesAndJsonFields() throws IOException {
        Set<String> missing = api(Released.fileOfLast("openapi.yaml"));
        assertThat(missing).contains("/paths//health/get");

        missing.removeAll(api(Path.of("src/main/resources/io/quorumwatch/web/openapi.yaml")));

        assertThat(missing).isEmpty();
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/released/" + Released.LAST + "/keys.txt", delimiter = '|')
    void keepsConfigurationAndProfileKeys(String file, String template, String keys) {
        assertThat(isUnknown(file, template, "no-such-key")).isTrue();
        assertThat(List.of(keys.split(" ", -1)))
                .filteredOn(key -> isUnknown(file, template, key))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            notify: {slack-configs: []}          | slack
            notify: {slack: [{api-url: a}]}      | url
            notify: {slack: [{http-headers: a}]} | headers
            notify: {email: [{smarthost: a}]}    | smtp
            """)
    void suggestsOurKeyForOneOfAlertmanager(String file, String key) {
        assertThatThrownBy(() -> ConfigLoader.parse(file, Path.of("test.yaml"), VOCABULARY))
                .hasMessageContaining("did you mean \"" + key + "\"");
    }

    @Test
    void keepsChartValues() throws IOException {
        Set<String> missing = valuePaths("", yaml(Released.fileOfLast("chart-values.yaml")));
        assertThat(missing).contains(".guard.certManager.enabled");

        missing.removeAll(valuePaths("", yaml(Path.of("conf/helm/quorumwatch/values.yaml"))));

        assertThat(missing).isEmpty();
    }

    /** Whether the key is refused where the template has {@code KEY}. Errors about its value do not count. */
    static boolean isUnknown(String file, String template, String key) {
        String text = template.replace("KEY", key);
        try {
            var unused = file.equals("profile")
                    ? CustomProfiles.with(text)
                    : ConfigLoader.parse(text, Path.of("test.yaml"), VOCABULARY);
            return false;
        } catch (InvalidConfigException e) {
            return e.problems().stream()
                    .anyMatch(each -> each.found().matches("(unknown|unsupported Prometheus) .*")
                            && (each.key().endsWith(key) || each.found().contains('"' + key + '"')));
        }
    }

    static Set<String> names() {
        Set<String> names = new TreeSet<>();
        for (MetricNames metric : MetricNames.values()) {
            names.add("metric " + metric.fullName());
            metric.labels().forEach(label -> names.add("label " + metric.fullName() + " " + label));
        }
        List.of(Signal.values()).forEach(signal -> names.add("signal " + signal.word()));
        Limit.ranges().keySet().forEach(key -> names.add("limit " + key));
        Scope.builtIn().conditionsByName().forEach((profile, keys) -> {
            names.add("profile " + profile);
            keys.forEach(key -> names.add("condition " + key));
        });
        Profiles profiles = Profiles.load();
        for (String name : profiles.names()) {
            Runbook runbook = Runbook.of(profiles.profile(name)
                    .plan(TestClusters.of("c", name, Map.of(), "m0"))
                    .catalogue());
            runbook.causes().forEach(cause -> names.add("cause " + cause.key()));
        }
        return names;
    }

    private static JsonNode yaml(Path file) throws IOException {
        return new ObjectMapper().valueToTree(new Yaml().load(Files.readString(file)));
    }

    private static Set<String> valuePaths(String path, JsonNode values) {
        Set<String> paths = new TreeSet<>(Set.of(path));
        values.properties().forEach(each -> paths.addAll(valuePaths(path + "." + each.getKey(), each.getValue())));
        return paths;
    }

    /** Every route with its method, and every schema property with its enumerated values. */
    private static Set<String> api(Path file) throws IOException {
        JsonNode api = yaml(file);
        Set<String> names = new TreeSet<>();
        for (var path : api.path("paths").properties()) {
            path.getValue()
                    .fieldNames()
                    .forEachRemaining(method -> names.add("/paths/" + path.getKey() + "/" + method));
        }
        api.at("/components/schemas").properties().forEach(each -> fields(each.getKey(), each.getValue(), names));
        return names;
    }

    private static void fields(String path, JsonNode schema, Set<String> names) {
        names.add(path);
        schema.path("enum").forEach(value -> names.add(path + "=" + value.asText()));
        schema.path("properties")
                .properties()
                .forEach(each -> fields(path + "." + each.getKey(), each.getValue(), names));
        for (String nested : List.of("items", "additionalProperties")) {
            if (schema.has(nested)) {
                fields(path, schema.get(nested), names);
            }
        }
        List.of("allOf", "oneOf", "anyOf").forEach(key -> schema.path(key).forEach(each -> fields(path, each, names)));
    }
}
