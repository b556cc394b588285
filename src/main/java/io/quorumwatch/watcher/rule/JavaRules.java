package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.Rules;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.Optional;

/** Loads the classes that a profile lists under {@code java-rules}: a user's {@link Rules}, or a built-in {@link ConcernRule}. */
public final class JavaRules {

    private JavaRules() {}

    /** Whether the class is valid under {@code java-rules}. It is not initialized. */
    public static boolean isRulesClass(Class<?> type) {
        try {
            var unused = type.getConstructor(WatchPlan.class);
            return (Rules.class.isAssignableFrom(type) || ConcernRule.class.isAssignableFrom(type))
                    && Modifier.isPublic(type.getModifiers())
                    && !Modifier.isAbstract(type.getModifiers());
        } catch (NoSuchMethodException e) {
            return false;
        }
    }

    /** Returns a new instance if it belongs to the concern. A class that cannot be instantiated may belong to any. */
    static Optional<ConcernRule> create(String name, WatchPlan plan, Concern concern) {
        try {
            Object created = constructor(name).newInstance(plan);
            ConcernRule rule = created instanceof Rules rules ? new UserRules(rules) : (ConcernRule) created;
            return rule.concern() == concern ? Optional.of(rule) : Optional.empty();
        } catch (Throwable error) {
            return Optional.of(new FailedRules(name, concern, error));
        }
    }

    private static Constructor<?> constructor(String name) throws ReflectiveOperationException {
        return Class.forName(name, false, Rules.class.getClassLoader()).getConstructor(WatchPlan.class);
    }
}
