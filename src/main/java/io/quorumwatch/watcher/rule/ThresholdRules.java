package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.catalogue.RuleValue;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.catalogue.ThresholdRule.Comparison;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Evaluates the declarative rules of one concern for one cluster. */
final class ThresholdRules implements ConcernRule {

    private record Enabled(ConditionSpec condition, ThresholdRule rule, double threshold, boolean readsMetrics) {}

    /** The result of a comparison. The greatest result of a rule's comparisons is the result of the rule. */
    private enum Result {
        TRUE,
        WARMING_UP,
        MISSING,
        FALSE
    }

    private final Concern concern;
    private final List<RuleValue> values;
    private final boolean countsEvents;

    /** The rules that have the name of a log event. The fields of its latest line are part of their evidence. */
    private final Set<String> logged;

    private final Map<String, RuleInputs> inputs = new HashMap<>();
    private WatchPlan plan;
    private List<Enabled> rules;

    ThresholdRules(WatchPlan plan, Concern concern) {
        this.plan = plan;
        this.concern = concern;
        this.rules = enabled(plan, concern);
        this.values = rules.stream()
                .flatMap(each -> each.rule().values(RuleValue.class).stream())
                .distinct()
                .toList();
        this.countsEvents = values.stream().anyMatch(RuleValue.Count.class::isInstance);
        this.logged = rules.stream()
                .map(each -> each.condition().key())
                .filter(Declarations.of(plan.catalogue()).loggedEvents()::contains)
                .collect(Collectors.toSet());
    }

    private static List<Enabled> enabled(WatchPlan plan, Concern concern) {
        List<Enabled> enabled = new ArrayList<>();
        for (ConditionSpec condition : plan.enabled()) {
            ThresholdRule rule = plan.catalogue().rule(condition.key());
            if (rule != null && condition.concern() == concern) {
                enabled.add(new Enabled(
                        condition,
                        rule,
                        plan.threshold(condition.key()),
                        !rule.signals().isEmpty()));
            }
        }
        return enabled;
    }

    boolean isEmpty() {
        return rules.isEmpty();
    }

    @Override
    public Concern concern() {
        return concern;
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        plan = changed;
        rules = enabled(changed, concern);
        inputs.keySet().retainAll(members);
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        if (reading.seen()) {
            inputsOf(reading.member()).add(reading);
        }
    }

    @Override
    public boolean readsLogEvents() {
        return countsEvents || !logged.isEmpty();
    }

    @Override
    public void onLogEvent(ClusterView view, LogEvent event) {
        inputsOf(event.member()).add(event);
        if (logged.contains(event.name())) {
            inputsOf(event.member()).lastFields.put(event.name(), event.fields());
        }
    }

    private RuleInputs inputsOf(String member) {
        return inputs.computeIfAbsent(member, unused -> new RuleInputs(values));
    }

    @Override
    public void restore(Verdict before, Instant now) {
        ConditionSpec condition = plan.condition(before.condition());
        String member = before.subject() != null ? before.subject() : before.text(Figures.LEADER);
        if (condition != null && member != null && before.firing()) {
            inputsOf(member).remember(condition, true);
            ThresholdRule rule = plan.catalogue().rule(condition.key());
            if (rule != null && rule.success() != null && !before.recovering()) {
                inputsOf(member).episodeOf(rule).resume();
            }
        }
    }

    @Override
    public Duration timeToDetect(Verdict fired) {
        ThresholdRule rule = plan.catalogue().rule(fired.condition());
        if (rule == null) {
            return Duration.ZERO;
        }
        Stream<Duration> guards = rule.guards().stream().map(guard -> history(guard, guard.threshold(plan)));
        return Stream.concat(guards, Stream.of(history(rule.comparison(), plan.threshold(fired.condition()))))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** How much history a comparison needs before a false result is conclusive. */
    private static Duration history(Comparison comparison, double threshold) {
        if (comparison.value() instanceof RuleValue.Unchanged) {
            return Duration.ofSeconds((int) Math.ceil(Math.max(0, threshold)));
        }
        return comparison
                .value()
                .flatten()
                .map(RuleInputs::window)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    @Override
    public void refreshFigures(Instant now, ClusterView view, Findings findings) {}

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        evaluate(now, view, view.members(), findings);
    }

    @Override
    public void evaluateScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {
        evaluate(now, view, List.of(scraped), findings);
    }

    private void evaluate(Instant now, ClusterView view, Collection<MemberView> members, Findings findings) {
        for (Enabled each : rules) {
            if (each.rule().leaderOnly()) {
                evaluateLeader(each, now, view, findings);
                continue;
            }
            for (MemberView member : members) {
                if (each.rule().appliesTo(member.role()) && (member.hasPage() || !each.readsMetrics())) {
                    evaluate(each, member, now, findings);
                }
            }
        }
    }

    private void evaluateLeader(Enabled enabled, Instant now, ClusterView view, Findings findings) {
        MemberView leader = view.singleLeader(now);
        if (leader != null) {
            evaluate(enabled, leader, now, findings);
        } else {
            UnknownReason reason = Objects.requireNonNullElse(view.blind(now), UnknownReason.NO_SINGLE_LEADER);
            findings.reportUnknown(enabled.condition(), null, reason(enabled.rule(), reason), Map::of);
        }
    }

    private void evaluate(Enabled enabled, MemberView member, Instant now, Findings findings) {
        ThresholdRule rule = enabled.rule();
        RuleInputs input = inputsOf(member.name());
        String subject = rule.leaderOnly() ? null : member.name();
        Supplier<Map<String, Object>> evidence = () -> evidence(enabled, member, now);
        if (enabled.readsMetrics() && !member.seen(now)) {
            findings.reportUnknown(enabled.condition(), subject, reason(rule, member.whyUnseen()), evidence);
            return;
        }
        Result result = compare(rule.comparison(), enabled.threshold(), input, now);
        for (Comparison guard : rule.guards()) {
            Result guarded = compare(guard, guard.threshold(plan), input, now);
            result = guarded.compareTo(result) > 0 ? guarded : result;
        }
        if (result == Result.MISSING
                && !input.wasTrue(enabled.condition())
                && "none".equals(plan.text().blindSpot(enabled.condition().key(), subject))) {
            result = Result.FALSE;
        }
        if (rule.success() != null && (result == Result.TRUE || result == Result.FALSE)) {
            reportErrorRate(enabled, member, result == Result.TRUE, now, findings);
        } else if (result == Result.TRUE || result == Result.FALSE) {
            input.remember(enabled.condition(), result == Result.TRUE);
            findings.reportSeen(result == Result.TRUE, enabled.condition(), subject, now, evidence);
        } else {
            // A percentile compares two scrapes, so the first scrape of a process does not show that it is missing.
            boolean early = result == Result.WARMING_UP || (enabled.readsMetrics() && input.isFirstScrape());
            UnknownReason reason = early ? UnknownReason.NEEDS_TIME : UnknownReason.NO_SIGNAL;
            findings.reportUnknown(
                    enabled.condition(),
                    subject,
                    input.wasTrue(enabled.condition()) ? reason(rule, reason) : reason,
                    evidence);
        }
    }

    /** Only a success starts the recovery period. A guard without a rate says whether the rule applies at all, so it ends the alert too. */
    private void reportErrorRate(Enabled enabled, MemberView member, boolean above, Instant now, Findings findings) {
        ThresholdRule rule = enabled.rule();
        ConditionSpec condition = enabled.condition();
        RuleInputs input = inputsOf(member.name());
        ErrorEpisode episode = input.episodeOf(rule);
        String subject = rule.leaderOnly() ? null : member.name();
        Supplier<Map<String, Object>> evidence = () -> evidence(enabled, member, now);
        Instant since = episode.failingSince(above, now, Objects.requireNonNull(plan.timing(condition)));
        boolean unrepaired = input.wasTrue(condition)
                && episode.lastFailed()
                && rule.guards().stream()
                        .filter(guard -> guard.value().flatten().noneMatch(RuleValue.Rate.class::isInstance))
                        .noneMatch(guard -> compare(guard, guard.threshold(plan), input, now) == Result.FALSE);
        input.remember(condition, since != null || unrepaired);
        if (since != null) {
            findings.reportTrue(condition, subject, since, evidence);
        } else if (unrepaired) {
            findings.reportUnsettled(condition, subject, now, () -> {
                Map<String, Object> marked = new HashMap<>(evidence.get());
                marked.put(Figures.AWAITS_SUCCESS, true);
                return marked;
            });
        } else {
            findings.reportFalse(condition, subject, evidence);
        }
    }

    private static UnknownReason reason(ThresholdRule rule, UnknownReason reason) {
        return rule.keepFiring() && reason.handsOver() ? UnknownReason.MEMBER_HIDDEN : reason;
    }

    private static Result compare(Comparison comparison, double threshold, RuleInputs input, Instant now) {
        RuleValue value = comparison.value();
        if (!input.has(value)) {
            return Result.MISSING;
        }
        boolean lowerBoundSuffices = comparison.above() && worksOnPartialWindow(value);
        if (!lowerBoundSuffices && !input.isComplete(value, now)) {
            return Result.WARMING_UP;
        }
        double number = input.compute(value, now);
        return (comparison.above() ? number > threshold : number < threshold) ? Result.TRUE : Result.FALSE;
    }

    /** A partly filled window underestimates a rate or count, and cancels out in a ratio over equal windows. */
    private static boolean worksOnPartialWindow(RuleValue value) {
        if (value instanceof RuleValue.Ratio ratio) {
            Duration window = RuleInputs.window(ratio.dividend());
            return !window.isZero() && window.equals(RuleInputs.window(ratio.divisor()));
        }
        return !(value instanceof RuleValue.Difference);
    }

    private Map<String, Object> evidence(Enabled enabled, MemberView member, Instant now) {
        MemberReading reading = member.page();
        RuleInputs input = inputsOf(member.name());
        RuleValue value = enabled.rule().comparison().value();
        Evidence evidence = new Evidence();
        for (Map.Entry<String, String> field : input.lastFields
                .getOrDefault(enabled.condition().key(), Map.of())
                .entrySet()) {
            evidence = evidence.with(field.getKey(), field.getValue());
        }
        return evidence.with("role", member.role())
                .with(Figures.LEADER, enabled.rule().leaderOnly() ? member.name() : null)
                .with("says", reading == null ? null : reading.complaint())
                .with("line", input.lastLine(value, now))
                .number("value", input.has(value) ? input.compute(value, now) : Double.NaN)
                .number("limit", enabled.threshold())
                .get();
    }

    @Override
    public Instant nextDeadline(Instant now) {
        Instant next = Instant.MAX;
        if (countsEvents) {
            for (RuleInputs input : inputs.values()) {
                next = Instants.earlier(next, input.nextCountChange(now));
            }
        }
        return next;
    }
}
