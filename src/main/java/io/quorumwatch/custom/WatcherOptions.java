package io.quorumwatch.custom;

import io.quorumwatch.bus.Severity;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Declares the condition of a {@link Watcher}. The summary and the step are required. The options are validated at registration. */
public final class WatcherOptions {

    public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private final String condition;
    private String concern;
    private @Nullable String summary;
    private @Nullable String step;
    private Severity severity = Severity.WARNING;
    private Duration pendingPeriod = Duration.ZERO;
    private Duration interval = DEFAULT_INTERVAL;
    private Duration timeout = DEFAULT_TIMEOUT;
    private boolean outage;
    private boolean blocksRestarts;

    /** Names the condition, as health, metrics and alerts show it: lower-case letters, digits and hyphens, such as {@code backup-missing}. */
    public WatcherOptions(String condition) {
        this.condition = condition;
        concern = condition;
    }

    public String getCondition() {
        return condition;
    }

    public String getConcern() {
        return concern;
    }

    /** Names the health component {@code CLUSTER/CONCERN}, which several conditions can share. The default is the condition's name. */
    public WatcherOptions setConcern(String concern) {
        this.concern = concern;
        return this;
    }

    public @Nullable String getSummary() {
        return summary;
    }

    /**
     * Says what is wrong, in a clause that can follow "kv is serving, but".
     *
     * <p>It may use <code>{cluster}</code>.
     */
    public WatcherOptions setSummary(String summary) {
        this.summary = summary;
        return this;
    }

    public @Nullable String getStep() {
        return step;
    }

    /** Says what to do. It may use <code>{cluster}</code>, <code>{leader-name}</code> and <code>{detail.NAME}</code> for evidence. */
    public WatcherOptions setStep(String step) {
        this.step = step;
        return this;
    }

    public Severity getSeverity() {
        return severity;
    }

    /** Sets {@code WARNING}, which is the default, {@code PAGE} or {@code CRITICAL}. */
    public WatcherOptions setSeverity(Severity severity) {
        this.severity = severity;
        return this;
    }

    public Duration getPendingPeriod() {
        return pendingPeriod;
    }

    /** Sets how long the condition must hold before it fires; by default it fires at once. Recovery takes as long, and at least 5 s. */
    public WatcherOptions setPendingPeriod(Duration pendingPeriod) {
        this.pendingPeriod = pendingPeriod;
        return this;
    }

    public Duration getInterval() {
        return interval;
    }

    /**
     * Sets the time from one result to the next call, from 100 ms to a day.
     *
     * <p>The default is 10 s.
     */
    public WatcherOptions setInterval(Duration interval) {
        this.interval = interval;
        return this;
    }

    public Duration getTimeout() {
        return timeout;
    }

    /**
     * Sets how long a call may take, from 100 ms to a minute.
     *
     * <p>The default is 10 s.
     */
    public WatcherOptions setTimeout(Duration timeout) {
        this.timeout = timeout;
        return this;
    }

    public boolean isOutage() {
        return outage;
    }

    /**
     * Sets whether the cluster is {@code not_ready}, with status 503, while the condition fires. By default it is {@code affected}.
     *
     * <p>The cluster then counts as down, so a lasting outage pages.
     */
    public WatcherOptions setOutage(boolean outage) {
        this.outage = outage;
        return this;
    }

    public boolean isBlocksRestarts() {
        return blocksRestarts;
    }

    /** Sets whether restart advice refuses every member while the condition fires or is unknown. By default it does not. */
    public WatcherOptions setBlocksRestarts(boolean blocksRestarts) {
        this.blocksRestarts = blocksRestarts;
        return this;
    }
}
