package io.quorumwatch.catalogue;

import static io.quorumwatch.catalogue.Hold.AT_ONCE;
import static io.quorumwatch.catalogue.Hold.minutes;
import static io.quorumwatch.catalogue.Hold.seconds;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ThresholdOverride;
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
    LEADER_ABSENT(
            Concern.LEADER,
            seconds(8),
            seconds(60),
            "no committee member leads",
            "Stuck rounds: committee has no leader"),
    LEADER_MULTIPLE(Concern.LEADER, seconds(10), seconds(60), "two or more members lead", "Split-brain"),
    LEADER_CHURN(Concern.LEADER, AT_ONCE, null, "the leader changes too often", "Split-brain"),
    ELECTION_FRUITLESS(
            Concern.LEADER, AT_ONCE, null, "elections bring no leader", "Stuck rounds: committee has no leader"),
    ELECTOR_ABSENT(
            Concern.LEADER,
            null,
            seconds(60),
            "nobody runs elections, so that nobody can take the lead over",
            "Netsy: Elector"),
    ELECTOR_MULTIPLE(Concern.LEADER, null, seconds(20), "two or more members run elections", "Netsy: Elector"),

    BOND_MISSING(
            Concern.BOND,
            seconds(30),
            seconds(90),
            "a reachable member lacks bonds to its living peers",
            "Split-brain"),
    PARTITION(Concern.BOND, seconds(10), seconds(30), "the bonds do not connect all reachable members", "Split-brain"),
    BOND_FLAPPING(Concern.BOND, AT_ONCE, null, "bonds are lost again and again", "Split-brain"),
    QUORUM_LOST(Concern.BOND, null, seconds(15), "no connected fragment has a majority", "Committee quorum loss"),
    QUORUM_MARGIN(Concern.BOND, seconds(30), null, "one more failure loses the majority", "Committee quorum loss"),

    HISTORY_REWRITTEN(
            Concern.RAFT,
            null,
            AT_ONCE,
            Severity.CRITICAL,
            "committed entries were lost or skipped",
            "When to escalate"),
    HISTORY_DIVERGING(
            Concern.RAFT,
            null,
            seconds(5),
            Severity.CRITICAL,
            "two leaders both go on committing: one side's entries will be thrown away",
            "Split-brain"),
    HISTORY_LOST(
            Concern.RAFT,
            seconds(10),
            null,
            "the cluster came back from a restart without what it had committed",
            "etcd: lost data"),
    MEMBER_LAGGING(Concern.RAFT, AT_ONCE, seconds(30), "a member is behind its leader", "Is the committee healthy?"),
    CATCH_UP_STUCK(
            Concern.RAFT,
            seconds(30),
            seconds(120),
            "a member catches up without progress",
            "Is the committee healthy?"),
    COMMIT_FROZEN(
            Concern.RAFT,
            Hold.rounds(2),
            null,
            "nothing is committed although there is a leader and work",
            "Stuck rounds"),
    PROPOSALS_FAILING(Concern.RAFT, minutes(15), null, "proposals fail", "etcd: failed proposals"),
    FSYNC_SLOW(Concern.RAFT, minutes(10), null, "the write-ahead log's disk is slow", "etcd: slow disk"),
    BACKEND_COMMIT_SLOW(Concern.RAFT, minutes(10), null, "the backend's disk is slow", "etcd: slow disk"),
    PEER_ROUND_TRIP_SLOW(Concern.RAFT, minutes(10), null, "the network between members is slow", "etcd: slow network"),
    DATABASE_QUOTA_LOW(Concern.RAFT, minutes(10), minutes(10), "the database nears its quota", "etcd: quota"),
    DATABASE_FULL(
            Concern.RAFT,
            null,
            AT_ONCE,
            Severity.CRITICAL,
            "the database has reached its quota and refuses writes",
            "etcd: quota"),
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
            "a member does not apply committed entries",
            "Client requests fail"),
    NO_SERVING_MEMBER(
            Concern.RAFT,
            seconds(10),
            seconds(20),
            "the cluster has a leader, but no member serves clients",
            "Client requests fail"),
    QUORUM_WRITES_LOST(
            Concern.RAFT,
            seconds(60),
            null,
            "too few followers confirm writes, and each waits for object storage",
            "Netsy: write path"),
    OBJECT_STORAGE_BEHIND(
            Concern.RAFT,
            AT_ONCE,
            minutes(3),
            "what is committed does not reach object storage",
            "Netsy: object storage"),

    ROUND_STALL(Concern.ROUND, null, AT_ONCE, "no round was finalized in time", "Stuck rounds"),
    ROUND_SLOW(Concern.ROUND, AT_ONCE, null, "rounds take too long", "Stuck rounds"),
    PARTICIPANTS_ZERO(
            Concern.ROUND,
            null,
            AT_ONCE,
            "rounds are finalized with nobody in them",
            "Are clients and their pubkeys reaching the committee?"),

    CLIENTS_MISSING(
            Concern.DISCOVERY,
            seconds(90),
            null,
            "a client registry does not hold the clients that were launched",
            "Stuck rounds: client bundles have not replicated"),
    SERVER_REGISTRY_INCOMPLETE(
            Concern.DISCOVERY,
            seconds(60),
            null,
            "a server registry does not hold exactly the committee",
            "Stuck rounds: server bundles missing"),
    CATALOG_SHIFT(
            Concern.DISCOVERY,
            seconds(90),
            null,
            "the gossip catalogue has moved from its usual size and stays there",
            "Discovery is slow"),
    DISCOVERY_SLOW(Concern.DISCOVERY, AT_ONCE, null, "a member does not find its peers", "Discovery is slow"),

    ATTESTATION_EXPIRING(
            Concern.ATTESTATION,
            AT_ONCE,
            AT_ONCE,
            Severity.CRITICAL,
            Audience.TEE_OPERATOR,
            "a member's ticket expires soon",
            "TDX attestation expiry"),
    ATTESTATION_REFUSED(
            Concern.ATTESTATION,
            AT_ONCE,
            seconds(60),
            Severity.PAGE,
            Audience.TEE_OPERATOR,
            "a member is refused by its peers again and again",
            "TDX attestation expiry"),

    MEMBER_DOWN(Concern.MEMBER, AT_ONCE, null, "a member does not answer", "Committee quorum loss"),
    CONNECTIONS_FAILING(
            Concern.MEMBER,
            seconds(5),
            minutes(5),
            "a running member does not accept new connections",
            "Client requests fail"),
    CERTIFICATE_EXPIRING(
            Concern.MEMBER, AT_ONCE, AT_ONCE, "a member's TLS certificate expires soon or has expired", "Certificates"),
    MEMBER_BOOTING(Concern.MEMBER, minutes(2), null, "a member answers but has not joined", "Discovery is slow"),
    MEMBER_HUNG(
            Concern.MEMBER, seconds(10), seconds(60), "a member answers but its group stands still", "Stuck rounds"),
    MEMBER_DEGRADED(Concern.MEMBER, seconds(30), minutes(5), "a member calls itself degraded", "Netsy: degraded node"),
    COMPONENT_AFFECTED(
            Concern.MEMBER,
            minutes(2),
            null,
            "a member has trouble that does not keep it from serving",
            "zksync: node health"),
    MEMBER_UNREADY(
            Concern.MEMBER, seconds(30), minutes(2), "a member says that it is not ready", "zksync: node health"),
    DATA_DIVERGED(
            Concern.MEMBER,
            null,
            seconds(30),
            "a member says that its data differ from its chain's",
            "zksync: node health"),
    SYNC_BEHIND(Concern.MEMBER, minutes(2), null, "a member is behind the head of its chain", "zksync: node health"),
    LEAD_CHANGE_STUCK(
            Concern.MEMBER,
            seconds(45),
            minutes(2),
            "a member does not get done with taking the lead over or handing it on",
            "Netsy: preflight and draining"),
    CRASH_LOOP(Concern.MEMBER, AT_ONCE, AT_ONCE, "a member restarts again and again", "Aggregator crash-loop"),
    RESOURCES_OUTSIDE_BASELINE(
            Concern.MEMBER,
            minutes(5),
            null,
            "a member's processor time or memory is outside its role's baseline",
            "Baseline expectations at default parameters"),
    TRAFFIC_OUTSIDE_BASELINE(
            Concern.MEMBER,
            minutes(5),
            null,
            "a member's bytes per round are beyond its role's formula",
            "Baseline expectations at default parameters"),

    MESSAGE_INVALID(
            Concern.MESSAGE,
            AT_ONCE,
            seconds(5),
            "a chain has executed a message that nobody sent",
            "Interop: invalid messages"),
    CROSS_SAFETY_VIOLATED(
            Concern.MESSAGE,
            null,
            AT_ONCE,
            Severity.CRITICAL,
            "a chain calls a block safe that executes a message which nobody sent",
            "Interop: invalid messages"),
    MESSAGE_UNDECLARED(
            Concern.MESSAGE,
            null,
            AT_ONCE,
            Severity.CRITICAL,
            "a chain has executed a message that its transaction does not declare",
            "Interop: invalid messages"),
    MESSAGE_UNVERIFIED(
            Concern.MESSAGE,
            AT_ONCE,
            minutes(4),
            "a message cannot be checked, because the chain that it refers to does not tell",
            "Interop: the chains themselves"),
    MESSAGES_UNREAD(
            Concern.MESSAGE,
            seconds(60),
            minutes(5),
            "it is not known what the newest blocks of a chain execute",
            "Interop: the chains themselves"),
    FINALITY_VIOLATED(
            Concern.MESSAGE,
            null,
            AT_ONCE,
            Severity.CRITICAL,
            "a chain has replaced a block that was final",
            "Interop: the chains themselves"),
    CHAIN_STALLED(Concern.MESSAGE, AT_ONCE, minutes(2), "a chain has no new blocks", "Interop: the chains themselves"),

    UNIVERSE_INCIDENT(
            Concern.UNIVERSE, null, AT_ONCE, "several clusters of one universe were hit at once", "Discovery is slow"),
    ESCALATION(
            Concern.ESCALATION,
            null,
            AT_ONCE,
            Severity.PAGE,
            Audience.SECURITY,
            "a log says what must be handed on",
            "When to escalate"),

    WATCHER_BLIND(
            Concern.WATCHER,
            seconds(30),
            seconds(60),
            "too many members cannot be seen from here",
            "The watcher itself"),
    WATCHER_PAUSED(Concern.WATCHER, AT_ONCE, null, "the watcher itself was paused", "The watcher itself"),
    JOURNAL_UNWRITABLE(
            Concern.WATCHER, AT_ONCE, null, "what must survive a restart cannot be written down", "The watcher itself"),
    NOTIFIER_FAILING(
            Concern.WATCHER,
            AT_ONCE,
            null,
            "somebody who is to be told of incidents is not reached",
            "The watcher itself"),
    CONFIG_RELOAD_FAILED(Concern.WATCHER, AT_ONCE, null, "the new configuration was refused", "The watcher itself");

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

    /** All keys. */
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
            case WATCHER_PAUSED, JOURNAL_UNWRITABLE, NOTIFIER_FAILING, CONFIG_RELOAD_FAILED -> true;
            default -> false;
        };
    }

    /** Whether it is judged where this is the last word on it, the operator's or else the profile's; null where nobody said any. */
    public boolean isOn(@Nullable ThresholdOverride word) {
        return word == null ? !isParticular() : word.enabled();
    }

    /** Whether only some kinds of system know it, so that it is judged only where a profile, or the operator, switches it on. */
    private boolean isParticular() {
        return switch (this) {
            case HISTORY_LOST,
                    CORRUPTION_ALARM,
                    REVISION_DIVERGED,
                    APPLY_STALLED,
                    NO_SERVING_MEMBER,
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

    /** Who is to be told. */
    @Override
    public Audience audience() {
        return audience;
    }

    /** What is wrong, in a few words. */
    public String summary() {
        return ConditionText.withDefaults(summary);
    }

    String summaryTemplate() {
        return summary;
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
                    WATCHER_BLIND -> Availability.NOT_READY;
            default -> Availability.AFFECTED;
        };
    }

    /** The runbook's section that tells what to do. */
    @Override
    public String runbook() {
        return runbook;
    }

    /** The default hold before it warns; null when it does not warn. */
    @Override
    public @Nullable Hold warning() {
        return warning;
    }

    /** The default hold before it becomes as loud as it can; null when it never pages. */
    @Override
    public @Nullable Hold page() {
        return page;
    }
}
