package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The identity and default timing of a condition: either a built-in {@link Condition} or one that a profile defines. Whatever
 * depends on the profile or the configuration, such as text and availability, comes from the {@link WatchPlan}.
 */
public interface ConditionSpec {

    /**
     * Built-in conditions in declaration order, then the others by key.
     *
     * @hidden
     */
    Comparator<ConditionSpec> ORDER = (one, other) -> {
        int order = Integer.compare(one.ordinal(), other.ordinal());
        return order != 0 ? order : one.key().compareTo(other.key());
    };

    /** The name in configuration, verdicts, metrics and alerts. */
    String key();

    /** The watcher that evaluates it. */
    Concern concern();

    /**
     * The name of its component in health, after {@code CLUSTER/}.
     *
     * @hidden
     */
    default String component() {
        return concern().word();
    }

    /**
     * Whether it belongs to a registered watcher, and not to the cluster's profile.
     *
     * @hidden
     */
    default boolean isRegistered() {
        return false;
    }

    /**
     * The highest severity that it reaches by default.
     *
     * @hidden
     */
    Severity loudest();

    /**
     * Who is notified.
     *
     * @hidden
     */
    Audience audience();

    /**
     * The title of its section in the generated runbook.
     *
     * @hidden
     */
    String runbook();

    /**
     * The default pending period before it warns; null if it never warns.
     *
     * @hidden
     */
    @Nullable
    Hold warning();

    /**
     * The default pending period before it pages; null if it never pages.
     *
     * @hidden
     */
    @Nullable
    Hold page();

    /**
     * The position among the built-in conditions; all others come last.
     *
     * @hidden
     */
    default int ordinal() {
        return Integer.MAX_VALUE;
    }

    /** Whether the verdict is about this condition. */
    default boolean isOf(Verdict verdict) {
        return key().equals(verdict.condition());
    }

    /**
     * Whether it describes the agent instead of a cluster.
     *
     * @hidden
     */
    default boolean aboutTheAgent() {
        return false;
    }

    /**
     * Whether its severity can decrease while it is firing.
     *
     * @hidden
     */
    default boolean growsQuieter() {
        return false;
    }
}
