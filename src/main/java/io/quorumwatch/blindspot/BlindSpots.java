package io.quorumwatch.blindspot;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds what the agent cannot evaluate, and the change that would fix it. */
public final class BlindSpots {

    private BlindSpots() {}

    /** The blind spots caused by wrong addresses or roles, unavailable probes and missing logs. */
    public static List<BlindSpot> of(CaseFile file, Instant now) {
        List<BlindSpot> spots = new ArrayList<>(MistakenAddresses.of(file));
        spots.addAll(promotedLearners(file));
        spots.addAll(MembershipBlindSpots.of(file.state(), now));
        spots.addAll(unavailableProbes(file));
        spots.addAll(uncheckedPeerCertificates(file.state()));
        spots.addAll(CheckBlindSpots.of(file.state()));
        spots.addAll(silentLeader(file.state(), now));
        spots.addAll(missingRaftMetrics(file.state()));
        spots.addAll(DarkLogs.of(file, now));
        spots.addAll(MissingInputs.ofReplies(file.state()));
        spots.addAll(UncheckedSubjects.of(file.state()));
        return spots;
    }

    /**
     * The blind spots of conditions that lack an input.
     *
     * @param signals the signals of each member's latest scrape
     */
    public static List<BlindSpot> ofVerdicts(
            WatchPlan plan, Collection<Verdict> verdicts, Map<String, Signals> signals) {
        SortedMap<Topic, Verdict> blind = new TreeMap<>();
        for (Verdict verdict : verdicts) {
            if (verdict.state() == VerdictState.UNKNOWN && verdict.reason().equals(UnknownReason.NO_SIGNAL.word())) {
                blind.put(verdict.topic(), verdict);
            }
        }
        Topology declared = plan.catalogue().topology();
        // As in Vault on another storage backend, which has no Raft metrics to export.
        boolean withoutRaft = declared.of(signals.values().stream()) != declared;
        return blind.values().stream()
                .filter(verdict -> !(withoutRaft && isAboutRaft(plan, verdict)))
                .filter(verdict -> !needsAbsentPeers(plan, verdict.condition(), signals.values()))
                .map(verdict -> MissingInputs.explain(plan, verdict, signals))
                .toList();
    }

    private static boolean isAboutRaft(WatchPlan plan, Verdict verdict) {
        ConditionSpec condition = plan.condition(verdict.condition());
        return condition != null && condition.concern() == Concern.RAFT;
    }

    /** Whether the condition is about peers in a cluster that has none. */
    public static boolean needsAbsentPeers(WatchPlan plan, String condition, Collection<Signals> members) {
        return members.size() == 1
                && plan.catalogue().needs(condition).stream()
                        .anyMatch(signal -> PeerSignals.cannotExist(
                                signal, members.iterator().next()));
    }

    private static List<BlindSpot> unavailableProbes(CaseFile file) {
        List<BlindSpot> spots = new ArrayList<>();
        for (MemberCase member : file.members()) {
            MemberReading reading = member.page();
            String problem = reading == null ? null : reading.status().probesUnavailable();
            if (problem != null) {
                // The first sentence is the reason, and the rest is the fix.
                String[] parts = problem.split("\\. ", 2);
                List<String> conditions =
                        keys(Stream.of(Condition.QUORUM_MARGIN, Condition.DATABASE_FULL, Condition.CORRUPTION_ALARM)
                                .filter(condition -> condition == Condition.QUORUM_MARGIN
                                        || file.plan().timing(condition) != null)
                                .toArray(Condition[]::new));
                spots.add(new BlindSpot(
                        file.plan().watched(), member.name(), conditions, parts[0], parts[parts.length - 1]));
            }
        }
        return spots;
    }

    /** Followers keep following a leader that no longer answers its clients, and only a check through them shows the difference. */
    private static List<BlindSpot> silentLeader(ClusterState state, Instant now) {
        ObservedMember leader = state.lastLeader();
        if (state.topology() != Topology.LEADER
                || leader == null
                || leader.reachable(now)
                || !state.service(now).serves()
                || state.members().stream()
                        .anyMatch(member -> member.up()
                                && (member.passesConsensusCheck()
                                        || member.signals().isTrue(Signal.LEADS)))) {
            return List.of();
        }
        return List.of(new BlindSpot(
                state.plan().watched(),
                leader.name(),
                keys(Condition.NO_SERVING_MEMBER),
                "the last leader does not respond, and its followers do not show whether clients get replies",
                "Try a write from a client, and restore the agent's access to " + leader.name() + "."));
    }

    /** No slow or waiting write would show, which otherwise reads as a healthy disk. */
    static List<BlindSpot> missingRaftMetrics(ClusterState state) {
        return state.members().stream()
                .filter(member -> member.up()
                        && member.signals().isTrue(Signal.HEARS_LEADER)
                        && member.signals().isTrue(SignalNames.RAFT_METRICS_MISSING))
                .map(
                        member -> new BlindSpot(
                                state.plan().watched(),
                                member.name(),
                                keys(Condition.FSYNC_SLOW, Condition.NO_SERVING_MEMBER),
                                "it reports no Raft metrics, so stuck writes and a slow disk go unnoticed",
                                "Allow Raft's metrics in `prefix_filter`, or upgrade if this build has none. Until then, add `write-check`."))
                .toList();
    }

    static List<String> keys(Condition... conditions) {
        return Arrays.stream(conditions).map(Condition::key).toList();
    }

    /** Members that are configured without a vote and report that they have one. */
    static List<BlindSpot> promotedLearners(CaseFile file) {
        List<BlindSpot> spots = new ArrayList<>();
        for (MemberCase member : file.members()) {
            MemberReading page = member.page();
            if (!file.plan().inCommittee(member.name())
                    && page != null
                    && page.signals().isFalse(Signal.LEARNER)) {
                String role = member.member().role();
                spots.add(new BlindSpot(
                        file.plan().watched(),
                        member.name(),
                        keys(Condition.QUORUM_LOST, Condition.QUORUM_MARGIN, Condition.LEADER_ABSENT),
                        "it is configured as " + role + ", but reports that it is a voter",
                        "Check the cluster's member list first, because metrics can show a learner as a voter. If it was promoted, remove `role: "
                                + role + "` from " + member.name() + " so that its vote is counted."));
            }
        }
        return spots;
    }

    /** Members whose peers connect over TLS and whose peer certificate is not checked. */
    static List<BlindSpot> uncheckedPeerCertificates(ClusterState state) {
        List<BlindSpot> spots = new ArrayList<>();
        for (ObservedMember member : state.members()) {
            PeerCertificate result = member.status().peerCertificate();
            for (Peer entry : Objects.requireNonNullElse(member.status().members(), List.<Peer>of())) {
                if (entry.usesTls()
                        && entry.id().equals(member.identity())
                        && (result == null || result.expiry() == null)) {
                    spots.add(
                            new BlindSpot(
                                    state.plan().watched(),
                                    member.name(),
                                    keys(Condition.CERTIFICATE_EXPIRING),
                                    "the peer certificate at " + entry.peerUrl() + " is not checked"
                                            + (result == null ? "" : ": " + result.unchecked()),
                                    "Scrape the member at the host of its peer URL and let the agent reach that port, or monitor the certificate separately."));
                }
            }
        }
        return spots;
    }
}
