package io.quorumwatch.bus;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One observation of an incident: something that differs from a healthy cluster, or that has changed. It claims no cause.
 *
 * @param members those that it is about; it holds for each of them
 * @param peers the other ends of links, or the new or former leader
 * @param since when it began or happened, as far as the agent saw it; of several members, the latest such time
 * @param detail an error as its source gave it, or the name of a node
 */
public record IncidentFact(
        Kind kind,
        List<String> members,
        List<String> peers,
        @Nullable Instant since,
        @Nullable String detail) {

    /** What was observed. */
    public enum Kind implements Word {
        /** The agent is short of CPU, and cannot tell whether the cluster serves. */
        AGENT_OVERLOADED,
        /** Their Kubernetes node is not ready. */
        NODE_NOT_READY,
        /** Their Kubernetes node was deleted. */
        NODE_DELETED,
        /** Their ports refuse the agent's connections. */
        REFUSING,
        /** Their scrapes get no response. */
        SILENT,
        /** Their scrapes fail with an error. */
        SCRAPE_FAILING,
        /** Their scrapes fail, but peers or a client check show that they run. */
        RUNNING,
        /** Their scrapes fail, and their peers have lost them too. */
        LOST_BY_PEERS,
        /** Kubernetes reports that their containers do not run. */
        POD_NOT_RUNNING,
        /** The member and each of the peers respond, but the link between them is down. */
        LINK_DOWN,
        /** They return an error to a client check, or report one themselves. */
        ERROR,
        /** They lead. Of several, the peer is the one that led alone before, or else the detail says which has followers. */
        LEADING,
        /** The member leads and commits, so a majority runs, although no majority responds to the agent. */
        COMMITTING,
        NO_LEADER,
        /** The next failure would stop the cluster. */
        NO_MARGIN,
        /** A new process responded in the member's place. */
        RESTARTED,
        /** The peer took over from the member as the leader. */
        LEADER_CHANGED,
        /** A kind that only a later release knows. */
        OTHER,
        /** The cluster went down, and has not been seen to serve since. A detail qualifies a start that the agent may have missed. */
        OUTAGE,
        /** The condition in the detail has shown that committed entries were lost. New writes do not bring them back. */
        DATA_LOST,
        /** They do not respond or keep exiting, and their log has the error in the detail. */
        FATAL_ERROR,
        /** The member list has had another peer address for them since just before the incident, the one in the detail. */
        ADDRESS_CHANGED,
        /** They have been down for the agent at some time in this incident, without a response of their own. */
        WAS_UNREACHABLE,
        /** Their fault has ended as the detail says, in the words of its runbook. */
        ENDED,
        /** The member was stopped for the cause in the detail, which a plain start would bring back. It has not rejoined since. The peers led beside it. */
        FENCED,
        /** A scrape or check has rejected their certificate, with the error in the detail. */
        CERTIFICATE_REJECTED,
        /** A threshold rule fires for them. The detail begins with its condition, and has the worst value and the limit. */
        THRESHOLD,
        /** The condition in the detail was firing, and has no verdict yet after a reload or a restart of the agent. */
        NOT_EVALUATED,
        /** The condition in the detail has shown that several sides may have accepted writes. That alone proves no loss. */
        SPLIT,
        /** The cluster's previous incident was resolved at this time. Restarts and leader changes before it belong to that incident. */
        PREVIOUS_RESOLUTION,
        /** The cluster was already down when the agent first saw it, so its downtime is a lower bound. */
        FOUND_DOWN,
        /** The incident has ended without proof of a recovery. The detail says what was not seen. */
        UNCONFIRMED,
        /** No member accepts the agent's new connections, but the leader has committed entries meanwhile. */
        KEPT_COMMITTING,
        /** Every member reports that it cannot use the store in the detail. */
        STORE_UNREACHABLE,
        /** They report that they cannot use the store in the detail, although that has served for two minutes. */
        STORE_SERVING,
        /** The agent cannot see the cluster, and no member of the dependents in the detail can reach it either. */
        DEPENDENTS_CUT_OFF;

        /** Whether its members do not respond now. */
        public boolean isAbsence() {
            return this == REFUSING
                    || this == SILENT
                    || this == POD_NOT_RUNNING
                    || this == NODE_NOT_READY
                    || this == NODE_DELETED;
        }

        /** Whether it is an event, and not a state. */
        public boolean isChange() {
            return this == RESTARTED
                    || this == LEADER_CHANGED
                    || this == DATA_LOST
                    || this == SPLIT
                    || this == WAS_UNREACHABLE
                    || this == ENDED
                    || this == PREVIOUS_RESOLUTION
                    || this == FOUND_DOWN
                    || this == UNCONFIRMED;
        }
    }

    /** The conditions of a split, which version 0.12.0 stores and shares as {@link Kind#DATA_LOST}. */
    private static final Set<String> SPLIT_CONDITIONS = Set.of("leader-multiple", "history-diverging");

    public IncidentFact {
        if (kind == Kind.DATA_LOST && detail != null && SPLIT_CONDITIONS.contains(detail)) {
            kind = Kind.SPLIT;
        }
        members = List.copyOf(members);
        peers = List.copyOf(peers);
    }

    /**
     * Whether the facts include {@link Kind#FOUND_DOWN}.
     *
     * @hidden
     */
    public static boolean foundDown(List<IncidentFact> facts) {
        return facts.stream().anyMatch(fact -> fact.kind == Kind.FOUND_DOWN);
    }

    /**
     * Returns the first fact of this kind, or null.
     *
     * @hidden
     */
    public static @Nullable IncidentFact find(List<IncidentFact> facts, Kind kind) {
        return facts.stream().filter(fact -> fact.kind == kind).findFirst().orElse(null);
    }

    /** A fact without peers, time or detail. */
    public static IncidentFact of(Kind kind, List<String> members) {
        return new IncidentFact(kind, members, List.of(), null, null);
    }

    /**
     * Returns the facts without times and error texts, which vary between evaluations and agents that see the same. So does whether a
     * scrape times out or fails otherwise.
     */
    public static List<IncidentFact> essentials(List<IncidentFact> facts) {
        Predicate<IncidentFact> failedScrape = fact -> fact.kind == Kind.SILENT || fact.kind == Kind.SCRAPE_FAILING;
        Stream<IncidentFact> failing = facts.stream()
                .filter(failedScrape)
                .flatMap(fact -> fact.members.stream())
                .sorted()
                .map(member -> of(Kind.SCRAPE_FAILING, List.of(member)));
        Stream<IncidentFact> others = facts.stream()
                .filter(failedScrape.negate())
                .map(fact -> new IncidentFact(fact.kind, fact.members, fact.peers, null, null));
        return Stream.concat(failing, others).toList();
    }
}
