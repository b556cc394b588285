package io.quorumwatch.generate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.metrics.MetricNames;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rules and panels ask for nothing that the agent does not export. */
class ExpressionsTest {

    private static final Map<String, MetricNames> EXPORTED =
            Arrays.stream(MetricNames.values()).collect(Collectors.toMap(MetricNames::fullName, Function.identity()));

    private static final Pattern METRIC = Pattern.compile("\\b(quorumwatch_[a-z_]+)(?:\\{([^}]*)})?");
    private static final Pattern MATCHED_LABEL = Pattern.compile("(\\w+) *(?:=~|!~|!=|=) *[\"']");
    private static final Pattern GROUPED_LABELS = Pattern.compile("\\b(?:by|on) \\(([^)]+)\\)");

    /** What Prometheus adds by itself, and what histograms have. */
    private static final Set<String> ALWAYS_THERE = Set.of("instance", "job", "le");

    /** Prometheus adds these to a target that it has discovered in Kubernetes. */
    private static final Set<String> POD_LABELS = Set.of("namespace", "pod");

    static Stream<String> expressions() {
        return Stream.of(
                        Arrays.stream(RecordingRule.values()).map(RecordingRule::expression),
                        Alert.all(Scope.builtIn()).stream().map(Alert::expression),
                        shown())
                .flatMap(Function.identity());
    }

    private static Stream<String> shown() {
        return PanelLibrary.BUILT_IN
                .all()
                .flatMap(panel -> panel.queries().stream().map(Panel.Query::expr));
    }

    @ParameterizedTest
    @MethodSource("expressions")
    void everyMetricAndEveryLabelIsExported(String expression) {
        // The recorded name stands for the one metric that it is made of.
        String plain =
                expression.replaceAll("quorumwatch:condition_firing:\\w+", MetricNames.CONDITION_FIRING.fullName());
        Set<String> labels = new HashSet<>(ALWAYS_THERE);
        Matcher metric = METRIC.matcher(plain);
        while (metric.find()) {
            MetricNames name = EXPORTED.get(metric.group(1).replaceFirst("_bucket$", ""));
            assertThat(name).as(metric.group(1)).isNotNull();
            Set<String> own = new HashSet<>(name.labels());
            if (name.fullName().equals("quorumwatch_info")) {
                own.addAll(POD_LABELS);
            }
            labels.addAll(own);
            Matcher matched = MATCHED_LABEL.matcher(String.valueOf(metric.group(2)));
            while (matched.find()) {
                assertThat(own).as(metric.group()).contains(matched.group(1));
            }
        }
        assertThat(labels).as("metrics are named").hasSizeGreaterThanOrEqualTo(ALWAYS_THERE.size());
        Matcher grouped = GROUPED_LABELS.matcher(plain);
        while (grouped.find()) {
            assertThat(labels).contains(grouped.group(1).split(", *"));
        }
    }

    @Test
    void aChosenClusterIsMatchedAsGrafanaWritesIt() {
        assertThat(shown().filter(expression -> expression.contains("$watched")))
                .isNotEmpty()
                .allSatisfy(expression -> assertThat(expression.replace("watched=~'$watched'", ""))
                        .doesNotContain("$watched"));
    }

    @Test
    void everyMetricIsShownSomewhere() {
        String all = Dashboard.json(Scope.builtIn());
        // The labels of clusters are only for joins in the user's own queries.
        assertThat(EXPORTED.keySet())
                .filteredOn(name -> !name.equals(MetricNames.CLUSTER_LABELS.fullName()))
                .allSatisfy(name -> assertThat(all).containsPattern("\\b" + name + "(_bucket)?\\b"));
    }
}
