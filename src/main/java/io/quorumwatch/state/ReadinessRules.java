package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.state.member.MemberReadiness;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.member.Serving.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Derives one member's {@link MemberReadiness} from its {@link Serving} state and from what its system's clients need. */
final class ReadinessRules {

    /** The capability of a system whose followers forward reads and writes, so that clients do not depend on a follower's own log. */
    static final String FORWARDS = "forwards-to-leader";

    /** The capability of a system whose followers only answer reads, and do so without a leader. */
    static final String READ_REPLICAS = "read-replicas";

    /** How long a member that fails its clients keeps getting them during an election, unless the election timeout needs more. */
    private static final Duration ELECTION_WAIT = Duration.ofSeconds(15);

    private final ClusterState cluster;
    private final ObservedMember member;
    private final ServingHistory history;
    private final Instant now;

    ReadinessRules(ClusterState cluster, ObservedMember member, Instant now) {
        this.cluster = cluster;
        this.member = member;
        this.now = now;
        history = cluster.servingHistory(member.name());
    }

    MemberReadiness evaluate() {
        Serving serving = cluster.serving(member.name(), now);
        Serving state = serving.serves() ? Objects.requireNonNullElse(lastingFailure(), serving) : serving;
        if (state.serves()) {
            boolean unproven = ReportedPeers.lacksContact(cluster, member, now)
                    && !cluster.service(now).ready();
            return unproven
                    ? new MemberReadiness(Serving.UNKNOWN, null)
                    : new MemberReadiness(state, cluster.wal().replay().isStalled(member, now) ? Reason.STALLED : null);
        }
        if (isReplacedPrimary()) {
            return new MemberReadiness(state.fails() ? state : new Serving(Reason.CUT_OFF, state.since()), null);
        }
        return isUsable(state)
                ? new MemberReadiness(new Serving(null, state.since()), state.reason())
                : new MemberReadiness(state, null);
    }

    /** The election allowance keeps a slow election from alerting anyone, but clients fail while it runs. */
    private @Nullable Serving lastingFailure() {
        if (outlastsElection(history.detachedSince())
                || (!history.isAttached() && cluster.service(now).fails())) {
            boolean cutOff = new Symptoms(cluster, member, now).othersHaveLeader();
            return new Serving(cutOff ? Reason.CUT_OFF : Reason.NO_LEADER, history.detachedSince());
        }
        if (member.signals().isTrue(SelfReport.ENTRIES_WAITING)
                || (has(FORWARDS) && StuckLeader.withWaitingWrites(cluster, now) != null)) {
            return new Serving(Reason.STALLED, null);
        }
        Verdict outage = cluster.findings().outage();
        if (outage != null && stopsWrites(outage)) {
            return new Serving(Reason.UNHEALTHY, outage.since());
        }
        for (CheckFailure failure : member.checkFailures()) {
            if (failure.meaning() == CheckFailure.Meaning.OUTAGE
                    && failure.isRepeated()
                    && outlastsElection(failure.since())) {
                return new Serving(history.isAttached() ? Reason.UNHEALTHY : Reason.NO_LEADER, failure.since());
            }
        }
        return null;
    }

    /** A condition that only awaits a success does not count, because members without clients would never have one. */
    private boolean stopsWrites(Verdict outage) {
        return Declarations.of(cluster.plan().catalogue()).stopsWrites().contains(outage.condition())
                && !outage.evidence().containsKey(Figures.AWAITS_SUCCESS)
                && cluster.soleLeader(now) != null;
    }

    private boolean outlastsElection(@Nullable Instant since) {
        return since != null
                && !now.isBefore(since.plus(ELECTION_WAIT))
                && !now.isBefore(
                        since.plus(cluster.plan().terms().electionTimeout()).plus(ServingHistory.CLIENT_TIMEOUT));
    }

    /** Without its supervisor, a former primary still accepts writes. They are lost when it rejoins. */
    private boolean isReplacedPrimary() {
        ObservedMember leader = cluster.lastLeader();
        return has(READ_REPLICAS) && leads() && leader != null && !leader.name().equals(member.name());
    }

    /** Whether there is evidence that clients can use a member that is not known to serve. */
    private boolean isUsable(Serving state) {
        // A starting member stays out until it has caught up, because rollouts wait for its readiness.
        if (state.reason() == Reason.STARTING || !isCandidate()) {
            return false;
        }
        boolean scraped = member.reachable(now);
        if (has(READ_REPLICAS) && !leads()) {
            return (scraped && history.unhealthySince() == null) || passesCheck(state);
        }
        if (cluster.service(now).fails()) {
            return false;
        }
        boolean forwards = has(FORWARDS) && !leads();
        return switch (Objects.requireNonNull(state.reason())) {
            case STALLED, LAGGING ->
                forwards && history.isAttached() && (history.unhealthySince() == null || passesCheck(state));
            case CUT_OFF -> forwards && passesCheck(state);
            case UNKNOWN -> passesCheck(state);
            default -> false;
        };
    }

    /** Whether the readings are current, and neither the member's own report nor a client check rules it out. */
    private boolean isCandidate() {
        MemberReading latest = member.latest();
        Symptoms symptoms = new Symptoms(cluster, member, now);
        return latest != null
                && now.isBefore(latest.answeredAt()
                        .plus(cluster.plan().cluster().readingsLast())
                        .plus(ServingHistory.CLIENT_TIMEOUT))
                && member.lastSuccess() != null
                && !member.loadBalanced()
                && !symptoms.isOutsideGroup()
                && !symptoms.isLearner()
                && !symptoms.reportsFailure()
                && !Symptoms.failsCheck(member);
    }

    /**
     * Whether a client check has passed since the trouble began. A connection proves enough only where a member needs no other to answer.
     * When scrapes fail, their first failure has triggered that check.
     */
    private boolean passesCheck(Serving state) {
        Instant since = member.up() ? state.since() : member.failingSince();
        boolean awaited = state.reason() == Reason.UNKNOWN && mayBeSlow();
        return member.checks().stream()
                .anyMatch(check -> check.passed()
                        && (awaited || (since != null && !check.at().isBefore(since)))
                        && (check.kind() != ClientCheck.Kind.CONNECT || has(READ_REPLICAS)));
    }

    /** Clients wait longer than a scrape does, so the previous check holds until the triggered one would have timed out. */
    private boolean mayBeSlow() {
        return !member.stopped()
                && !member.signals().isFalse(Signal.HEARS_LEADER)
                && now.isBefore(member.staleAt().plus(ServingHistory.CLIENT_TIMEOUT));
    }

    private boolean leads() {
        return member.signals().isTrue(Signal.LEADS);
    }

    private boolean has(String capability) {
        return cluster.plan().catalogue().has(capability);
    }
}
