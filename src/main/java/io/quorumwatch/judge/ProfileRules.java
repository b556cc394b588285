package io.quorumwatch.judge;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.time.Instants;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The built-in rules of a concern together with the Java and YAML rules that the cluster's profile adds to it. */
public final class ProfileRules implements Rules {

    private final List<Rules> javaRules;
    private final Rules thresholdRules;
    private final List<Rules> all;

    private ProfileRules(List<Rules> javaRules, Rules thresholdRules) {
        this.javaRules = javaRules;
        this.thresholdRules = thresholdRules;
        this.all = Stream.concat(javaRules.stream(), Stream.of(thresholdRules)).toList();
    }

    /** Extends a factory of built-in rules with each profile's rules of the same concern. */
    public static Function<WatchPlan, Rules> with(Function<WatchPlan, Rules> factory) {
        return plan -> {
            Rules builtIn = factory.apply(plan);
            Stream<Rules> contributed =
                    plan.catalogue().javaRules().stream().flatMap(name -> instantiate(name, plan, builtIn.concern()));
            List<Rules> javaRules =
                    Stream.concat(Stream.of(builtIn), contributed).toList();
            ThresholdRules thresholds = new ThresholdRules(plan, builtIn.concern());
            return javaRules.size() == 1 && thresholds.isEmpty() ? builtIn : new ProfileRules(javaRules, thresholds);
        };
    }

    /** Returns the rules together with more of the same concern. */
    static Rules join(Rules rules, Rules more, WatchPlan plan) {
        ProfileRules parts = rules instanceof ProfileRules joined
                ? joined
                : new ProfileRules(List.of(rules), new ThresholdRules(plan, rules.concern()));
        return new ProfileRules(
                Stream.concat(parts.javaRules.stream(), Stream.of(more)).toList(), parts.thresholdRules);
    }

    /** Whether the name is valid under {@code java-rules}. The class is not initialized. */
    public static boolean isRulesClass(String name) {
        try {
            int modifiers = constructor(name).getDeclaringClass().getModifiers();
            return Modifier.isPublic(modifiers) && !Modifier.isAbstract(modifiers);
        } catch (ReflectiveOperationException | ClassCastException | LinkageError e) {
            return false;
        }
    }

    private static Constructor<? extends Rules> constructor(String name) throws ReflectiveOperationException {
        return Class.forName(name, false, Rules.class.getClassLoader())
                .asSubclass(Rules.class)
                .getConstructor(WatchPlan.class);
    }

    /** Returns the rules if they belong to the concern. Those that cannot be created may belong to any. */
    private static Stream<Rules> instantiate(String name, WatchPlan plan, Concern concern) {
        try {
            Rules rules = constructor(name).newInstance(plan);
            return rules.concern() == concern ? Stream.of(rules) : Stream.empty();
        } catch (Throwable error) {
            return Stream.of(new FailedRules(name, concern, error));
        }
    }

    /** Returns these rules with each part replaced. */
    ProfileRules map(UnaryOperator<Rules> replacement) {
        return new ProfileRules(javaRules.stream().map(replacement).toList(), replacement.apply(thresholdRules));
    }

    @Override
    public Concern concern() {
        return thresholdRules.concern();
    }

    @Override
    public void read(ClusterView view, MemberReading reading) {
        all.forEach(rules -> rules.read(view, reading));
    }

    @Override
    public boolean hearsEvents() {
        return all.stream().anyMatch(Rules::hearsEvents);
    }

    @Override
    public void hear(ClusterView view, LogEvent event) {
        for (Rules rules : all) {
            if (rules.hearsEvents()) {
                rules.hear(view, event);
            }
        }
    }

    @Override
    public void resume(Verdict before, Instant now) {
        all.forEach(rules -> rules.resume(before, now));
    }

    @Override
    public Duration timeToShow(Verdict fired) {
        return all.stream()
                .map(rules -> rules.timeToShow(fired))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    @Override
    public void change(WatchPlan plan, Set<String> members) {
        all.forEach(rules -> rules.change(plan, members));
    }

    @Override
    public void assess(Instant now, ClusterView view, Findings findings) {
        Findings remaining = new UnlessReplaced(view.plan().catalogue(), findings);
        javaRules.forEach(rules -> rules.assess(now, view, remaining));
        thresholdRules.assess(now, view, findings);
    }

    @Override
    public void assessScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {
        Findings remaining = new UnlessReplaced(view.plan().catalogue(), findings);
        javaRules.forEach(rules -> rules.assessScrape(now, view, scraped, remaining));
        thresholdRules.assessScrape(now, view, scraped, findings);
    }

    @Override
    public void assessHeartbeat(Instant now, ClusterView view, Findings findings) {
        Findings remaining = new UnlessReplaced(view.plan().catalogue(), findings);
        javaRules.forEach(rules -> rules.assessHeartbeat(now, view, remaining));
        thresholdRules.assessHeartbeat(now, view, findings);
    }

    @Override
    public long figuresMoved() {
        long sum = 0;
        for (Rules rules : javaRules) {
            sum += rules.figuresMoved();
        }
        return sum;
    }

    @Override
    public Instant nextDeadline(Instant now) {
        Instant next = Instant.MAX;
        for (Rules rules : all) {
            next = Instants.earlier(next, rules.nextDeadline(now));
        }
        return next;
    }

    /** Drops Java findings for a condition that the profile evaluates with a YAML rule instead. */
    private record UnlessReplaced(Catalogue catalogue, Findings findings) implements SpecFindings {

        @Override
        public void reportTrue(
                ConditionSpec condition,
                @Nullable String subject,
                Instant since,
                Severity atMost,
                Supplier<Map<String, Object>> evidence) {
            if (catalogue.rule(condition.key()) == null) {
                findings.reportTrue(condition, subject, since, atMost, evidence);
            }
        }

        @Override
        public void reportFalse(
                ConditionSpec condition, @Nullable String subject, Supplier<Map<String, Object>> evidence) {
            if (catalogue.rule(condition.key()) == null) {
                findings.reportFalse(condition, subject, evidence);
            }
        }

        @Override
        public void reportUnsettled(
                ConditionSpec condition,
                @Nullable String subject,
                Instant since,
                Supplier<Map<String, Object>> evidence) {
            if (catalogue.rule(condition.key()) == null) {
                findings.reportUnsettled(condition, subject, since, evidence);
            }
        }

        @Override
        public void reportUnknown(
                ConditionSpec condition,
                @Nullable String subject,
                UnknownReason reason,
                Supplier<Map<String, Object>> evidence) {
            if (catalogue.rule(condition.key()) == null) {
                findings.reportUnknown(condition, subject, reason, evidence);
            }
        }
    }
}
