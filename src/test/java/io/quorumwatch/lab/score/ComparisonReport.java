package io.quorumwatch.lab.score;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.quorumwatch.lab.score.ComparedTrial.Alert;
import io.quorumwatch.lab.score.ComparedTrial.Rule;
import io.quorumwatch.lab.score.ComparisonScore.Impact;
import io.quorumwatch.lab.score.ComparisonScore.Pages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The comparison with Prometheus as Markdown tables: the totals, each rule and each trial. */
public final class ComparisonReport {

    private final List<ComparisonScore> scores;

    public ComparisonReport(List<ComparedTrial> trials) {
        scores = trials.stream().map(ComparisonScore::of).toList();
    }

    public String markdown() {
        return String.join("\n", conditions(), noise(), totals(), rules(), trials());
    }

    private String conditions() {
        int jobs = where(score -> score.trial().routine()).size();
        Map<String, Long> codes = new TreeMap<>();
        scores.forEach(
                score -> score.trial().grpcWrites().forEach((code, count) -> codes.merge(code, count, Long::sum)));
        return "Faults: %d. Routine jobs: %d. Trials in which the agent was short of CPU: %d. Writes in the gRPC metrics: %s.\n"
                .formatted(
                        scores.size() - jobs,
                        jobs,
                        where(score -> score.trial().lagging() > 0).size(),
                        codes);
    }

    private String totals() {
        var outages = where(ComparisonScore::isOutage);
        var memberFailures = where(score -> !score.trial().routine() && score.impact() == Impact.MEMBER_FAILED);
        var otherFaults = where(score -> !score.trial().routine() && score.impact() == Impact.NONE);
        var jobs = where(score -> score.trial().routine() && !score.isOutage());
        return header("Measure", "Quorumwatch", "Prometheus")
                + measure("Outages that paged", outages, ComparisonReport::paged)
                + measure(
                        "Median delay of those pages",
                        outages,
                        side -> median(side, pages -> pages.onlyFired().delayMillis()))
                + measure("The same with the pending ones", outages, side -> median(side, Pages::delayMillis))
                + row(
                        "The same if every `for` were 0",
                        "–",
                        median(outages.stream().map(ComparisonScore::prometheus).toList(), Pages::activeMillis))
                + measure(
                        "Pages without an outage: a member failed its clients", memberFailures, ComparisonReport::paged)
                + measure("Pages without an outage: other faults", otherFaults, ComparisonReport::paged)
                + measure("Pages without an outage: routine jobs", jobs, ComparisonReport::paged)
                + measure(
                        "Pages that named a faulty member",
                        where(ComparisonScore::hasFaultyMember),
                        ComparisonReport::named);
    }

    /** On a slow machine, a rule can be active for a healthy cluster. It then adds both right and false pages by chance. */
    private String noise() {
        Map<String, Long> noisy = scores.stream()
                .flatMap(score -> score.trial().rulesActiveBeforeFault().stream())
                .collect(groupingBy(name -> name, TreeMap::new, counting()));
        return noisy.isEmpty()
                ? "No rule was active before a fault.\n"
                : "The machine was too busy. Trials in which a rule was active before the fault: " + noisy + ".\n";
    }

    private static String measure(String title, List<ComparisonScore> trials, Function<List<Pages>, String> figure) {
        return row(
                title,
                figure.apply(trials.stream().map(ComparisonScore::agent).toList()),
                figure.apply(trials.stream().map(ComparisonScore::prometheus).toList()));
    }

    private static String paged(List<Pages> side) {
        long fired = count(side, Pages::fired);
        long pending = count(side, Pages::paged) - fired;
        return fired + " of " + side.size() + (pending == 0 ? "" : " (" + pending + " more pending)");
    }

    private static String named(List<Pages> side) {
        return count(side, pages -> pages.onlyFired().namesFaultyMember()) + " of " + count(side, Pages::fired);
    }

    private static String median(List<Pages> side, Function<Pages, Optional<Long>> millis) {
        List<Long> sorted =
                side.stream().map(millis).flatMap(Optional::stream).sorted().toList();
        return sorted.isEmpty()
                ? "–"
                : seconds((sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2);
    }

    private String rules() {
        return header(
                        "Rule",
                        "Severity",
                        "`for`",
                        "Trials: fired",
                        "Only pending",
                        "Of both: outages",
                        "The agent paged",
                        "The agent sent any message")
                + scores.stream()
                        .flatMap(score -> score.trial().rules().stream())
                        .distinct()
                        .map(this::ruleRow)
                        .collect(joining());
    }

    private String ruleRow(Rule rule) {
        var active = where(score -> !alerts(score, rule).isEmpty());
        long fired = count(active, score -> alerts(score, rule).stream().anyMatch(Alert::fired));
        return row(
                rule.name(),
                rule.severity(),
                seconds(rule.forMillis()),
                fired,
                active.size() - fired,
                count(active, ComparisonScore::isOutage),
                count(active, score -> score.agent().fired()),
                count(active, score -> !score.messages().isEmpty()));
    }

    private String trials() {
        return header(
                        "Trial",
                        "Members",
                        "Impact",
                        "Longest pause of all writes",
                        "The agent's first page",
                        "Prometheus's first page",
                        "Named by the agent",
                        "Named by Prometheus",
                        "Critical alerts",
                        "Other alerts")
                + scores.stream().map(ComparisonReport::trialRow).collect(joining());
    }

    private static String trialRow(ComparisonScore score) {
        ComparedTrial trial = score.trial();
        return row(
                trial.name() + (trial.routine() ? " (routine)" : ""),
                String.join(", ", trial.fault().members()) + " of "
                        + trial.writes().size(),
                switch (score.impact()) {
                    case OUTAGE -> "**outage**";
                    case MEMBER_FAILED -> "a member failed";
                    case NONE -> "none";
                },
                seconds(score.pauseMillis()),
                firstPage(score.agent()).orElse(score.messages().isEmpty() ? "none" : "none, but a message"),
                firstPage(score.prometheus()).orElse("none"),
                naming(score, score.agent()),
                naming(score, score.prometheus()),
                alertList(score, Rule::pages),
                alertList(score, rule -> !rule.pages()));
    }

    private static Optional<String> firstPage(Pages pages) {
        return pages.first()
                .map(page -> seconds(page.delayMillis()) + ": " + page.title() + (page.fired() ? "" : " (pending)"));
    }

    private static String naming(ComparisonScore score, Pages pages) {
        if (!score.hasFaultyMember() || !pages.paged()) {
            return "–";
        }
        return pages.namesFaultyMember() ? "yes" : "no";
    }

    private static String alertList(ComparisonScore score, Predicate<Rule> selected) {
        return score.trial().rules().stream()
                .filter(rule -> selected.test(rule) && !alerts(score, rule).isEmpty())
                .map(rule -> describe(score, rule))
                .collect(joining("; "));
    }

    /** Such as {@code NoLeader fired on m2, active from +7 s}. */
    private static String describe(ComparisonScore score, Rule rule) {
        List<Alert> alerts = alerts(score, rule);
        String instances =
                alerts.stream().map(Alert::instance).distinct().sorted().collect(joining(" "));
        long activeAt = alerts.stream().mapToLong(Alert::activeAt).min().orElseThrow();
        return "%s %s%s, active from %+d s"
                .formatted(
                        rule.name(),
                        alerts.stream().anyMatch(Alert::fired) ? "fired" : "pending",
                        instances.isEmpty() ? "" : " on " + instances,
                        Math.round((activeAt - score.trial().injectedAt()) / 1000.0));
    }

    private static List<Alert> alerts(ComparisonScore score, Rule rule) {
        return score.trial().alerts().stream()
                .filter(alert -> alert.rule().equals(rule) && alert.counts())
                .toList();
    }

    private List<ComparisonScore> where(Predicate<ComparisonScore> condition) {
        return scores.stream().filter(condition).toList();
    }

    private static <T> long count(List<T> items, Predicate<T> condition) {
        return items.stream().filter(condition).count();
    }

    private static String seconds(long millis) {
        return Math.round(millis / 1000.0) + " s";
    }

    private static String header(Object... titles) {
        return row(titles) + "|---".repeat(titles.length) + "|\n";
    }

    private static String row(Object... cells) {
        return Stream.of(cells).map(String::valueOf).collect(joining(" | ", "| ", " |\n"));
    }
}
