package io.quorumwatch.catalogue;

import static io.quorumwatch.catalogue.Hold.AT_ONCE;
import static io.quorumwatch.catalogue.Hold.minutes;
import static io.quorumwatch.catalogue.Hold.seconds;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.profile.ThresholdOverride;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Everything that can be wrong. The key is the same in configuration, verdicts, metrics, rules and runbook.
 *
 * <p>The holds are the defaults of the design's table of conditions; their reasons are in facts/mosaik.md 5.3 and facts/field.md
 * 5.1. The {@code runbook} names the section of the operators' documents that tells what to do.
 */
public enum Condition implements ConditionSpec {
    LEADER_ABSENT(Concern.LEADER, seconds(8), seconds(60), "the {term:cluster} has no {term:leader}", "No leader"),
    LEADER_MULTIPLE(
            Concern.LEADER,
            seconds(10),
            seconds(60),
            "more than one {term:member} reports being the {term:leader}",
            "Split-brain"),
    SPLIT_BRAIN_RISK(
            Concern.LEADER,
            AT_ONCE,
            AT_ONCE,
            "a former {term:leader} is unreachable and may still accept writes",
            "Split-brain"),
    LEADER_CHURN(Concern.LEADER, AT_ONCE, null, "the {term:leader} has changed too often", "Split-brain"),
    OUTAGES_REPEATED(Concern.LEADER, AT_ONCE, null, "there have been repeated short outages", "No leader"),
    ELECTION_FRUITLESS(Concern.LEADER, AT_ONCE, null, "elections keep failing", "No leader"),
    ELECTOR_ABSENT(Concern.LEADER, null, seconds(60), "there is no Elector, so failover is not possible", "Elector"),
    ELECTOR_MULTIPLE(
            Concern.LEADER, null, seconds(20), "more than one {term:member} reports being the Elector", "Elector"),

    BOND_MISSING(Concern.BOND, seconds(30), seconds(90), "a {term:member} is missing {term:links}", "Split-brain"),
    PARTITION(Concern.BOND, seconds(10), seconds(30), "the {term:cluster} is partitioned", "Split-brain"),
    BOND_FLAPPING(Concern.BOND, AT_ONCE, null, "{term:links} have dropped repeatedly", "Split-brain"),
    QUORUM_LOST(Concern.BOND, null, seconds(15), "the {term:cluster} has lost quorum", "Quorum loss"),
    QUORUM_MARGIN(Concern.BOND, seconds(30), null, "one more failure would lose quorum", "Quorum loss"),
    VOTER_UNWATCHED(Concern.BOND, seconds(30), null, "a voter is not watched", "Quorum loss"),
    /** Its pending period outlasts the drain of a node, during which pods may share another. */
    VOTERS_SHARE_HOST(Concern.BOND, minutes(30), null, "the loss of one host would lose quorum", "Quorum loss"),

    HISTORY_REWRITTEN(
            Concern.RAFT, null, AT_ONCE, Severity.CRITICAL, "committed entries were lost or skipped", "Lost data"),
    HISTORY_DIVERGING(
            Concern.RAFT,
            null,
            seconds(5),
            Severity.CRITICAL,
            "two {term:leaders} are committing, and one side's writes will be lost",
            "Split-brain"),
    HISTORY_LOST(
            Concern.RAFT,
            null,
            seconds(10),
            "the {term:cluster} restarted without some of its committed data",
            "Lost data"),
    LOG_RESTARTED(
            Concern.RAFT,
            seconds(10),
            null,
            "the {term:cluster} came back with a new log, at the revision that it had",
            "Lost data"),
    MEMBER_LAGGING(Concern.RAFT, AT_ONCE, seconds(30), "a {term:member} is lagging", "Replication lag"),
    CATCH_UP_STUCK(
            Concern.RAFT, seconds(30), seconds(120), "a lagging {term:member} is not catching up", "Replication lag"),
    COMMIT_FROZEN(
            Concern.RAFT,
            Hold.rounds(2),
            null,
            "nothing is being committed although there is a {term:leader}",
            "No progress"),
    PROPOSALS_FAILING(Concern.RAFT, minutes(15), null, "proposals are failing", "Failed proposals"),
    FSYNC_SLOW(Concern.RAFT, minutes(10), null, "write-ahead log fsync is slow", "Slow disk"),
    BACKEND_COMMIT_SLOW(Concern.RAFT, minutes(10), null, "backend commits are slow", "Slow disk"),
    PEER_ROUND_TRIP_SLOW(
            Concern.RAFT, minutes(10), null, "network latency between {term:members} is high", "Slow network"),
    DATABASE_QUOTA_LOW(Concern.RAFT, minutes(10), minutes(10), "the database is close to its quota", "Database quota"),
    DATABASE_FULL(
            Concern.RAFT,
            null,
            AT_ONCE,
            Severity.CRITICAL,
            "the database has reached its quota and rejects writes",
            "Database quota"),
    CORRUPTION_ALARM(
            Concern.RAFT,
            null,
            AT_ONCE,
            Severity.CRITICAL,
            "a corruption alarm is armed and the cluster rejects writes",
            "Inconsistent data"),
    REVISION_DIVERGED(
            Concern.RAFT,
            null,
            AT_ONCE,
            Severity.CRITICAL,
            "members have different data at the same applied index",
            "Inconsistent data"),
    APPLY_STALLED(
            Concern.RAFT,
            seconds(10),
            seconds(20),
            "the applied index of a member has not moved",
            "Client requests fail"),
    NO_SERVING_MEMBER(Concern.RAFT, seconds(10), seconds(20), "no member serves clients", "Client requests fail"),
    MEMBER_NOT_SERVING(
            Concern.RAFT, seconds(6), null, "a {term:member} does not serve its clients", "Client requests fail"),
    QUORUM_WRITES_LOST(Concern.RAFT, seconds(60), null, "too few {term:followers} acknowledge writes", "Write path"),
    OBJECT_STORAGE_BEHIND(
            Concern.RAFT, AT_ONCE, minutes(3), "committed writes are not reaching object storage", "Object storage"),

    ROUND_STALL(Concern.ROUND, null, AT_ONCE, "no round was finalized in time", "Stuck rounds"),
    ROUND_SLOW(Concern.ROUND, AT_ONCE, null, "rounds are slow", "Stuck rounds"),
    PARTICIPANTS_ZERO(Concern.ROUND, null, AT_ONCE, "rounds are finalized without participants", "Empty rounds"),

    CLIENTS_MISSING(
            Concern.DISCOVERY,
            seconds(90),
            null,
            "the client registry does not have the expected number of clients",
            "Stuck rounds: client bundles have not replicated"),
    SERVER_REGISTRY_INCOMPLETE(
            Concern.DISCOVERY,
            seconds(60),
            null,
            "the number of registered servers does not match the {term:cluster} size",
            "Stuck rounds: server bundles missing"),
    CATALOG_SHIFT(
            Concern.DISCOVERY, seconds(90), null, "the size of the discovery catalog has changed", "Discovery is slow"),
    DISCOVERY_SLOW(Concern.DISCOVERY, AT_ONCE, null, "a {term:member} cannot discover its peers", "Discovery is slow"),

    ATTESTATION_EXPIRING(
            Concern.ATTESTATION,
            AT_ONCE,
            AT_ONCE,
            Severity.CRITICAL,
            Audience.TEE_OPERATOR,
            "a {term:member}'s attestation ticket expires soon",
            "TDX attestation expiry"),
    ATTESTATION_REFUSED(
            Concern.ATTESTATION,
            AT_ONCE,
            seconds(60),
            Severity.PAGE,
            Audience.TEE_OPERATOR,
            "peers keep rejecting a {term:member} as unauthorized",
            "TDX attestation expiry"),

    MEMBER_DOWN(Concern.MEMBER, AT_ONCE, null, "a {term:member} is down or unreachable", "Quorum loss"),
    CONNECTIONS_FAILING(
            Concern.MEMBER,
            seconds(5),
            minutes(5),
            "a running member does not accept new connections",
            "Client requests fail"),
    CLIENT_CHECK_FAILING(
            Concern.MEMBER, seconds(10), null, "the agent's own client check keeps failing", "Client requests fail"),
    CERTIFICATE_EXPIRING(
            Concern.MEMBER, AT_ONCE, AT_ONCE, "a member's TLS certificate expires soon or has expired", "Certificates"),
    MEMBER_BOOTING(
            Concern.MEMBER,
            minutes(2),
            null,
            "a {term:member} is running but has not joined the {term:cluster}",
            "Node health"),
    MEMBER_HUNG(
            Concern.MEMBER,
            seconds(10),
            seconds(60),
            "a {term:member} responds to scrapes but makes no progress",
            "No progress"),
    MEMBER_DEGRADED(
            Concern.MEMBER, seconds(30), minutes(5), "a {term:member} reports that it is degraded", "Node health"),
    COMPONENT_AFFECTED(
            Concern.MEMBER,
            minutes(2),
            null,
            "a {term:member} has an affected component but still serves",
            "Node health"),
    MEMBER_UNREADY(
            Concern.MEMBER, seconds(30), minutes(2), "a {term:member} reports that it is not ready", "Node health"),
    DATA_DIVERGED(
            Concern.MEMBER,
            null,
            seconds(30),
            "a {term:member} reports data that is inconsistent with its chain",
            "Node health"),
    SYNC_BEHIND(Concern.MEMBER, minutes(2), null, "a {term:member} is behind the chain head", "Node health"),
    LEAD_CHANGE_STUCK(
            Concern.MEMBER, seconds(45), minutes(2), "a {term:leader} handover is stuck", "Preflight and draining"),
    MEMBER_UNSTABLE(Concern.MEMBER, seconds(150), null, "a {term:member} has failed repeatedly", "Node health"),
    CRASH_LOOP(Concern.MEMBER, AT_ONCE, AT_ONCE, "a {term:member} has restarted repeatedly", "Crash loop"),
    RESOURCES_OUTSIDE_BASELINE(
            Concern.MEMBER,
            minutes(5),
            null,
            "a {term:member}'s CPU or memory usage is outside the baseline for its role",
            "Baseline expectations at default parameters"),
    TRAFFIC_OUTSIDE_BASELINE(
            Concern.MEMBER,
            minutes(5),
            null,
            "a {term:member}'s traffic per round is above the baseline for its role",
            "Baseline expectations at default parameters"),

    MESSAGE_INVALID(
            Concern.MESSAGE,
            AT_ONCE,
            seconds(5),
            "a chain has executed an invalid cross-chain message",
            "Invalid messages"),
    CROSS_SAFETY_VIOLATED(
            Concern.MESSAGE,
            null,
            AT_ONCE,
            Severity.CRITICAL,
            "a block with an invalid message was marked safe",
            "Invalid messages"),
    MESSAGE_UNDECLARED(
            Concern.MESSAGE,
            null,
            AT_ONCE,
            Severity.CRITICAL,
            "a transaction executed a message that is not in its access list",
            "Invalid messages"),
    MESSAGE_UNVERIFIED(Concern.MESSAGE, AT_ONCE, minutes(4), "a cross-chain message cannot be verified", "Chains"),
    MESSAGES_UNREAD(
            Concern.MESSAGE, seconds(60), minutes(5), "recent blocks have not been checked for messages", "Chains"),
    FINALITY_VIOLATED(Concern.MESSAGE, null, AT_ONCE, Severity.CRITICAL, "a finalized block was replaced", "Chains"),
    CHAIN_STALLED(Concern.MESSAGE, AT_ONCE, minutes(2), "a chain has no new blocks", "Chains"),

    UNIVERSE_INCIDENT(
            Concern.UNIVERSE,
            null,
            AT_ONCE,
            "several {term:clusters} in one universe are affected at once",
            "Discovery is slow"),
    ESCALATION(
            Concern.ESCALATION,
            null,
            AT_ONCE,
            Severity.PAGE,
            Audience.SECURITY,
            "a log line requires escalation to the security team",
            "When to escalate"),

    WATCHER_BLIND(Concern.WATCHER, seconds(30), seconds(60), "the agent cannot reach enough {term:members}", "Agent"),
    WATCHER_PAUSED(Concern.WATCHER, AT_ONCE, null, "the agent was paused or its clock jumped", "Agent"),
    JOURNAL_UNWRITABLE(Concern.WATCHER, AT_ONCE, null, "the agent cannot write its journal", "Agent"),
    NOTIFIER_FAILING(Concern.WATCHER, AT_ONCE, null, "notification delivery is failing", "Agent"),
    CONFIG_RELOAD_FAILED(Concern.WATCHER, AT_ONCE, null, "the configuration reload failed", "Agent"),
    MEMBER_LIMIT_EXCEEDED(Concern.WATCHER, AT_ONCE, null, "members beyond the limit are not monitored", "Agent"),
    GUARD_BYPASSED(Concern.WATCHER, AT_ONCE, null, "the Kubernetes guard was bypassed", "Agent"),

    /** Evaluated from the cluster's health by its incident, so no watcher publishes verdicts on it. */
    CLUSTER_NOT_READY(Concern.WATCHER, null, seconds(60), "the {term:cluster} is not ready", "Agent");

    private static final Map<String, Condition> BY_KEY = new HashMap<>();

    static {
        Arrays.stream(values()).forEach(condition -> BY_KEY.put(condition.key, condition));
    }

    private final String key;
    private final Concern concern;
    private final @Nullable Hold warning;
    private final @Nullable Hold page;
    private final Severity loudest;
    private final Audience audience;
    private final String summary;
    private final String runbook;

    Condition(Concern concern, @Nullable Hold warning, @Nullable Hold page, String summary, String runbook) {
        this(concern, warning, page, Severity.PAGE, summary, runbook);
    }

    Condition(
            Concern concern,
            @Nullable Hold warning,
            @Nullable Hold page,
            Severity loudest,
            String summary,
            String runbook) {
        this(concern, warning, page, loudest, Audience.ON_CALL, summary, runbook);
    }

    Condition(
            Concern concern,
            @Nullable Hold warning,
            @Nullable Hold page,
            Severity loudest,
            Audience audience,
            String summary,
            String runbook) {
        this.key = name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
        this.concern = concern;
        this.warning = warning;
        this.page = page;
        this.loudest = page == null ? Severity.WARNING : loudest;
        this.audience = audience;
        this.summary = summary;
        this.runbook = runbook;
    }

    /** The condition of this key, or null when there is none. */
    public static @Nullable Condition ofKey(String key) {
        return BY_KEY.get(key);
    }

    /**
     * All keys.
     *
     * @hidden
     */
    public static Set<String> keys() {
        return Set.copyOf(BY_KEY.keySet());
    }

    /** The keys of those that are about clusters, which alone a cluster's configuration can change. */
    public static Set<String> keysOfClusters() {
        return Arrays.stream(values())
                .filter(condition -> !condition.aboutTheAgent())
                .map(Condition::key)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The condition's name everywhere. */
    @Override
    public String key() {
        return key;
    }

    /** Whether it is the one that the verdict is about. */
    @Override
    public boolean isOf(Verdict verdict) {
        return key.equals(verdict.condition());
    }

    /** Whether it is about the agent itself and not about any cluster. */
    @Override
    public boolean aboutTheAgent() {
        return switch (this) {
            case WATCHER_PAUSED,
                    JOURNAL_UNWRITABLE,
                    NOTIFIER_FAILING,
                    CONFIG_RELOAD_FAILED,
                    MEMBER_LIMIT_EXCEEDED,
                    GUARD_BYPASSED -> true;
            default -> false;
        };
    }

    /**
     * Whether it is judged where this is the last word on it, the operator's or else the profile's; null where nobody said any.
     *
     * @hidden
     */
    public boolean isOn(@Nullable ThresholdOverride word) {
        return word == null ? !isParticular() : word.enabled();
    }

    /** Whether only some kinds of system know it, so that it is judged only where a profile, or the operator, switches it on. */
    private boolean isParticular() {
        return switch (this) {
            case HISTORY_LOST,
                    LOG_RESTARTED,
                    OUTAGES_REPEATED,
                    SPLIT_BRAIN_RISK,
                    CORRUPTION_ALARM,
                    REVISION_DIVERGED,
                    APPLY_STALLED,
                    NO_SERVING_MEMBER,
                    MEMBER_NOT_SERVING,
                    CLIENT_CHECK_FAILING,
                    PROPOSALS_FAILING,
                    FSYNC_SLOW,
                    BACKEND_COMMIT_SLOW,
                    PEER_ROUND_TRIP_SLOW,
                    DATABASE_QUOTA_LOW,
                    DATABASE_FULL,
                    ELECTOR_ABSENT,
                    ELECTOR_MULTIPLE,
                    QUORUM_WRITES_LOST,
                    OBJECT_STORAGE_BEHIND,
                    LEAD_CHANGE_STUCK,
                    MEMBER_DEGRADED,
                    COMPONENT_AFFECTED,
                    MEMBER_UNREADY,
                    DATA_DIVERGED,
                    SYNC_BEHIND,
                    MESSAGE_INVALID,
                    CROSS_SAFETY_VIOLATED,
                    MESSAGE_UNDECLARED,
                    MESSAGE_UNVERIFIED,
                    MESSAGES_UNREAD,
                    FINALITY_VIOLATED,
                    CHAIN_STALLED -> true;
            default -> false;
        };
    }

    /**
     * Whether it grows quieter while it is true: a ticket that was renewed is not to be hurried about any more, although it ends within
     * the week. Of all others a little relief is no reason to be quieter.
     *
     * @hidden
     */
    @Override
    public boolean growsQuieter() {
        return this == ATTESTATION_EXPIRING || this == CERTIFICATE_EXPIRING;
    }

    /** Which judge judges it. */
    @Override
    public Concern concern() {
        return concern;
    }

    /** How loud it can become: {@code warning} for a condition that never pages. */
    @Override
    public Severity loudest() {
        return loudest;
    }

    /**
     * Who is to be told.
     *
     * @hidden
     */
    @Override
    public Audience audience() {
        return audience;
    }

    /**
     * What is wrong, in a few words.
     *
     * @hidden
     */
    public String summary() {
        return ConditionText.withDefaults(summary);
    }

    String summaryTemplate() {
        return summary;
    }

    /** Whether failed scrapes alone can cause it, unless the profile declares otherwise. */
    boolean secondOpinion() {
        return switch (this) {
            case MEMBER_DOWN,
                    MEMBER_HUNG,
                    MEMBER_NOT_SERVING,
                    MEMBER_UNSTABLE,
                    WATCHER_BLIND,
                    CLUSTER_NOT_READY,
                    CONNECTIONS_FAILING,
                    QUORUM_LOST,
                    QUORUM_MARGIN,
                    LEADER_ABSENT,
                    OUTAGES_REPEATED,
                    SPLIT_BRAIN_RISK,
                    ELECTOR_ABSENT,
                    NO_SERVING_MEMBER,
                    BOND_MISSING,
                    PARTITION,
                    ROUND_STALL,
                    CHAIN_STALLED,
                    MESSAGES_UNREAD,
                    MESSAGE_UNVERIFIED,
                    UNIVERSE_INCIDENT,
                    ESCALATION -> true;
            default -> false;
        };
    }

    /** The effect on availability unless the profile declares another. */
    Availability availability() {
        return switch (this) {
            case LEADER_ABSENT,
                    LEADER_MULTIPLE,
                    QUORUM_LOST,
                    HISTORY_REWRITTEN,
                    HISTORY_DIVERGING,
                    COMMIT_FROZEN,
                    DATABASE_FULL,
                    ROUND_STALL,
                    DATA_DIVERGED,
                    MESSAGE_INVALID,
                    CROSS_SAFETY_VIOLATED,
                    MESSAGE_UNDECLARED,
                    FINALITY_VIOLATED,
                    HISTORY_LOST,
                    CORRUPTION_ALARM,
                    REVISION_DIVERGED,
                    NO_SERVING_MEMBER,
                    MEMBER_UNREADY,
                    CHAIN_STALLED,
                    WATCHER_BLIND,
                    CLUSTER_NOT_READY -> Availability.NOT_READY;
            default -> Availability.AFFECTED;
        };
    }

    /**
     * The runbook's section that tells what to do.
     *
     * @hidden
     */
    @Override
    public String runbook() {
        return runbook;
    }

    /**
     * The default hold before it warns; null when it does not warn.
     *
     * @hidden
     */
    @Override
    public @Nullable Hold warning() {
        return warning;
    }

    /**
     * The default hold before it becomes as loud as it can; null when it never pages.
     *
     * @hidden
     */
    @Override
    public @Nullable Hold page() {
        return page;
    }

    /**
     * Whether the condition shows that committed entries are gone.
     *
     * @hidden
     */
    public static boolean isLossOfData(String key) {
        return HISTORY_LOST.key().equals(key) || HISTORY_REWRITTEN.key().equals(key);
    }
}
