package io.quorumwatch.measure;

import io.quorumwatch.log.Logging;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Measures and prints the table. Arguments: {@code --quick} to measure for a short time only, and the names of measures, all when
 * there are none. The exit code is 1 when a goal is missed.
 */
final class Measurements {

    private static final List<Measure> ALL = List.of(
            new DetectionMeasure(),
            new HealthyMeasure(),
            new ThreeMembersMeasure("three-members", false),
            new ThreeMembersMeasure("three-members-tls", true),
            new ThrottledMeasure(),
            new StarvedMeasure(),
            new PrometheusMeasure("prometheus", clusters -> ManyTargets.start(clusters, 0), 0.25, 0.33),
            new PrometheusMeasure("prometheus-small", ManyTargets::startSmall, 0.7, 0.96),
            CostMeasure.PLAIN,
            CostMeasure.TLS,
            CostMeasure.SMALL,
            CostMeasure.FAULTS,
            CostMeasure.FLEET,
            new ScaleMeasure(),
            new ScaleMeasure.Brief(),
            new DiscoveryMeasure(),
            new FailoverMeasure(),
            new HostMeasure(),
            new StartMeasure(),
            new InterfacesMeasure(),
            new HangingMeasure(),
            new ParserMeasure(),
            new BackfillMeasure(),
            new LogDelayMeasure(),
            new LogFloodMeasure());

    private Measurements() {}

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.ROOT);
        Logging.warningsOnly();
        List<String> wanted = new ArrayList<>(List.of(arguments));
        Measure.Effort effort = wanted.remove("--quick") ? Measure.Effort.QUICK : Measure.Effort.FULL;
        List<String> names = ALL.stream().map(Measure::name).toList();
        if (!names.containsAll(wanted)) {
            System.err.println("Unknown benchmark in " + wanted + "; available: " + names);
            System.exit(2);
        }
        System.out.println("| Measure | Result | Target | Method |\n|---|---|---|---|");
        List<Row> rows = new ArrayList<>();
        for (Measure measure : ALL) {
            if (wanted.isEmpty() || wanted.contains(measure.name())) {
                System.err.println("Running " + measure.name());
                run(measure, effort, row -> {
                    System.out.println(row.markdown());
                    rows.add(row);
                });
            }
        }

        System.exit(rows.stream().allMatch(Row::reached) ? 0 : 1);
    }

    /** A measure that breaks costs its own row, not the table. */
    private static void run(Measure measure, Measure.Effort effort, Consumer<Row> rows) {
        try {
            measure.report(effort, rows);
        } catch (RuntimeException | AssertionError e) {
            e.printStackTrace();
            String why = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            rows.accept(Row.withGoal(measure.name(), "not measured", "", false, why));
        }
    }
}
