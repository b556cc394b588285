package io.quorumwatch.lab.score;

import io.quorumwatch.lab.score.Score.Check;
import io.quorumwatch.lab.score.Score.Samples;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats scores as Markdown. */
public record Report(List<Score> scores) {

    private static final double CAUSE_TARGET = 0.9;
    private static final double CONFIDENCE_TARGET = 0.95;

    /** Whether no check was missed, except first causes within their target. */
    public boolean meetsTargets() {
        return rightCauses() >= CAUSE_TARGET * scores.size()
                && scores.stream()
                        .flatMap(score -> score.misses().stream())
                        .allMatch(miss -> miss.check() == Check.CAUSE || miss.check() == Check.OVERCONFIDENT)
                && confident().wrong() <= (1 - CONFIDENCE_TARGET) * confident().scored();
    }

    private Samples confident() {
        return sum(Score::confident);
    }

    private Samples sum(Function<Score, Samples> kind) {
        return scores.stream().map(kind).reduce(new Samples(0, 0), Samples::plus);
    }

    /** One row per trial, then every miss, then the totals. */
    public String markdown() {
        List<String> lines = new ArrayList<>(List.of(
                "| Trial | Members | Health: wrong s | Readiness: wrong s | First cause | Restarts | Other misses | Notifications | Lag s |",
                "|---|---|---|---|---|---|---|---|---|"));
        scores.forEach(score -> lines.add(row(score)));
        lines.add("");
        for (Score score : scores) {
            score.misses()
                    .forEach(miss -> lines.add(
                            "- %s, %s: %s".formatted(score.truth().cluster(), miss.check().label, miss.detail())));
        }
        lines.addAll(List.of("", "| Measure | Result | Target |", "|---|---|---|"));
        lines.addAll(totals());
        if (scores.stream().anyMatch(score -> score.truth().followsPair())) {
            for (Check check : EnumSet.range(Check.WRONG_STEP, Check.NO_RESOLUTION)) {
                lines.add("| Pairs with: %s | %d | 0 |".formatted(check.label, trialsWith(check)));
            }
        }
        if (scores.stream().anyMatch(score -> score.truth().matrix())) {
            for (Check check : EnumSet.range(Check.HIDDEN_OUTAGE, Check.FALSE_PAGE)) {
                lines.add("| Faults with: %s | %d | 0 |".formatted(check.label, trialsWith(check)));
            }
        }
        return String.join("\n", lines);
    }

    /** Everything that happened in a trial, in order. */
    public static String timeline(Score score) {
        Truth truth = score.truth();
        Observed observed = score.observed();
        Map<Long, List<String>> events = new TreeMap<>();
        Function<Long, List<String>> at = time -> events.computeIfAbsent(time, key -> new ArrayList<>());
        at.apply(truth.injectedAt())
                .add("LAB injects " + faults(truth) + " at " + Instant.ofEpochMilli(truth.injectedAt()));
        if (truth.followsPair()) {
            for (Truth.Injected fault : truth.faults()) {
                at.apply(fault.injectedAt()).add("LAB begins " + fault.kind() + " " + fault.members());
                at.apply(fault.repairedAt()).add("LAB ends " + fault.kind() + " " + fault.members());
            }
        }
        observed.chat()
                .forEach(message ->
                        at.apply(message.at()).add("CHAT " + message.text().replace("\n", " | ")));
        at.apply(truth.repairedAt()).add("LAB has repaired the fault");
        at.apply(truth.endedAt()).add("LAB ends the trial");
        for (Truth.Restart restart : truth.restarts()) {
            at.apply(restart.stoppedAt()).add("LAB stops " + restart.member() + ", as approved");
            at.apply(restart.startedAt()).add("LAB starts " + restart.member());
        }
        truth.writes()
                .forEach((member, writes) -> new ClientView(writes)
                        .outages()
                        .forEach(outage -> at.apply(outage.from())
                                .add("CLIENT of " + member + " fails until " + truth.relative(outage.until()))));
        observed.health()
                .forEach(status -> at.apply(status.at()).add("health " + status.code() + " " + status.reason()));
        observed.members()
                .forEach((member, statuses) -> statuses.forEach(
                        status -> at.apply(status.at()).add(member + " " + status.code() + " " + status.reason())));
        observed.incidents()
                .forEach(change -> at.apply(change.at())
                        .add("incident " + (change.resolved() ? "resolved: " : change.pages() ? "pages: " : "open: ")
                                + change.diagnosis() + (change.isVeryLikely() ? " (very likely) " : " ")
                                + change.conditions() + " "
                                + Objects.toString(change.impact(), "")));
        observed.messages()
                .forEach(message -> at.apply(
                                Instant.parse((String) message.get("at")).toEpochMilli())
                        .add("MESSAGE " + message.get("summary")));
        Map<String, String> lastAdvice = new TreeMap<>();
        for (Observed.Advice advice : observed.advice()) {
            if (!advice.reason().equals(lastAdvice.put(advice.member(), advice.reason()))) {
                at.apply(advice.at())
                        .add("restart of " + advice.member() + (advice.safe() ? " approved: " : " refused: ")
                                + advice.reason());
            }
        }
        StringBuilder text = new StringBuilder(truth.cluster() + "\n");
        events.forEach((time, lines) ->
                lines.forEach(line -> text.append("%7s  %s\n".formatted(truth.relative(time), line))));
        return text.toString();
    }

    private static String faults(Truth truth) {
        return truth.faults().stream()
                .map(fault -> fault.kind() + " " + fault.members())
                .collect(Collectors.joining(" and "));
    }

    private static String row(Score score) {
        String others = score.misses().stream()
                .map(Score.Miss::check)
                .filter(check -> check.compareTo(Check.CAUSE) > 0)
                .distinct()
                .map(check -> check.label)
                .collect(Collectors.joining(", "));
        return "| %s | %d | %d of %d | %d of %d | %s%s | %d | %s | %d | %d |"
                .formatted(
                        score.truth().cluster(),
                        score.truth().writes().size(),
                        score.health().wrong(),
                        score.health().scored(),
                        score.members().wrong(),
                        score.members().scored(),
                        score.count(Check.CAUSE) == 0 ? "" : "MISS: ",
                        score.cause(),
                        score.restarts(),
                        others,
                        score.observed().notifications(),
                        score.observed().lagging());
    }

    private List<String> totals() {
        int restarts = scores.stream().mapToInt(Score::restarts).sum();
        List<Long> notifications = scores.stream()
                .map(score -> (long) score.observed().notifications())
                .toList();
        Samples statements = sum(score -> score.statements().statements());
        Samples guesses = sum(score -> score.statements().guesses());
        List<Score> single = scores.stream()
                .filter(score -> score.truth().faults().size() == 1
                        && !score.observed().messages().isEmpty())
                .toList();
        return List.of(
                "| Faults | %d, of which %d pairs and %d on five members | |"
                        .formatted(
                                scores.size(),
                                scores.stream()
                                        .filter(score -> score.truth().faults().size() > 1)
                                        .count(),
                                scores.stream()
                                        .filter(score -> score.truth().writes().size() == 5)
                                        .count()),
                samples("Cluster health", Score::health),
                samples("Member readiness", Score::members),
                samples("Member readiness, by writes alone", Score::membersByWrites),
                "| Right first cause | %d of %d (%.0f%%) | %.0f%% |"
                        .formatted(
                                rightCauses(),
                                scores.size(),
                                100.0 * rightCauses() / scores.size(),
                                100 * CAUSE_TARGET),
                "| Right causes among those called very likely | %d of %d | %.0f%% |"
                        .formatted(
                                confident().scored() - confident().wrong(),
                                confident().scored(),
                                100 * CONFIDENCE_TARGET),
                "| False statements in messages | %d of %d | 0 |".formatted(statements.wrong(), statements.scored()),
                "| Faults with a wrong proven cause | %d | 0 |".formatted(trialsWith(Check.WRONG_PROOF)),
                "| Notified single faults with a right proven cause | %d of %d | 50%% |"
                        .formatted(
                                single.stream()
                                        .filter(score -> score.statements().proven())
                                        .count(),
                                single.size()),
                "| Right guesses | %d of %d | |".formatted(guesses.scored() - guesses.wrong(), guesses.scored()),
                "| Faults with an unsafe restart approval | %d; %d approved restarts were carried out | 0 |"
                        .formatted(trialsWith(Check.UNSAFE_RESTART), restarts),
                "| Approved restarts after which the member did not serve | %d | 0 |"
                        .formatted(trialsWith(Check.LOST_MEMBER)),
                "| Faults with an early resolution | %d | 0 |".formatted(trialsWith(Check.EARLY_RESOLUTION)),
                "| Faults with a false data-loss alert | %d | 0 |".formatted(trialsWith(Check.DATA_LOSS)),
                "| Routine operations with a false alarm | %d | 0 |".formatted(trialsWith(Check.FALSE_ALARM)),
                "| Rolling restarts that could not finish | %d | 0 |".formatted(trialsWith(Check.REFUSED_RESTART)),
                "| Notifications per fault | %s | |".formatted(spread(notifications, 1)),
                "| Seconds from the first failed write to 503 | %s | |".formatted(spread(all(Score::detections), 1000)),
                "| Seconds from the first successful write to 200 | %s | |"
                        .formatted(spread(all(Score::recoveries), 1000)),
                "| Faults during which the agent reported its own lag | %d | |"
                        .formatted(scores.stream()
                                .filter(score -> score.observed().lagging() > 0)
                                .count()));
    }

    private String samples(String name, Function<Score, Samples> kind) {
        Samples total = sum(kind);
        return "| %s: seconds that contradict the client | %d of %d, in %d faults | 0 |"
                .formatted(
                        name,
                        total.wrong(),
                        total.scored(),
                        scores.stream()
                                .map(kind)
                                .filter(samples -> samples.wrong() > 0)
                                .count());
    }

    private List<Long> all(Function<Score, List<Long>> values) {
        return scores.stream().flatMap(score -> values.apply(score).stream()).toList();
    }

    private static String spread(List<Long> values, double unit) {
        List<Long> sorted = values.stream().sorted().toList();
        return sorted.isEmpty()
                ? "none"
                : "median %.0f, maximum %.0f (n = %d)"
                        .formatted(
                                sorted.get(sorted.size() / 2) / unit,
                                sorted.get(sorted.size() - 1) / unit,
                                sorted.size());
    }

    private long rightCauses() {
        return scores.size() - trialsWith(Check.CAUSE);
    }

    private long trialsWith(Check check) {
        return scores.stream().filter(score -> score.count(check) > 0).count();
    }
}
