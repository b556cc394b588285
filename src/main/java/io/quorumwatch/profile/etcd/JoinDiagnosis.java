package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Why a listed member does not get as far as serving. etcd answers no scrape until it has joined, so the evidence comes from the member's
 * port and from its peers.
 */
public final class JoinDiagnosis implements Diagnosis {

    private static final String SNAPSHOT = "snapshot-in-transfer";
    private static final String MISMATCH = "cluster-id-mismatch";
    private static final String NOT_STARTED = "voter-not-started";
    private static final String ADDED = "member-stopped.added";

    /** A member that can join has links to its peers well within this time. */
    private static final Duration CONNECTS_WITHIN = Duration.ofSeconds(5);

    /** The causes that are inferred from silence alone. */
    static final Set<String> FROM_SILENCE =
            Set.of(Cause.MEMBER_FROZEN, Cause.MEMBER_STARVED, Cause.MEMBER_NEVER_JOINED);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase member : file.members()) {
            MemberEntries.of(file.state(), member.name()).ifPresent(entry -> {
                List<Fact> snapshot = List.of(receivesSnapshot(file, member, entry));
                hypotheses.add(
                        hypothesis(SNAPSHOT, member, entry, snapshot, snapshot).provenBy(snapshot));
                hypotheses.add(hypothesis(
                        MISMATCH, member, entry, List.of(runsWithoutJoining(file, member, entry, now)), List.of()));
                if (awaitsFirstStart(member, entry).isTrue()) {
                    List<Fact> added = List.of(awaitsFirstStart(member, entry));
                    hypotheses.add(Hypothesis.proven(
                            Cause.MEMBER_STOPPED, member.name(), added, () -> step(ADDED, member, entry)));
                }
            });
        }
        return hypotheses;
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        if (other.cause().equals(NOT_STARTED)) {
            Object id = other.next().get().details().get("id");
            return file.members().stream()
                    .flatMap(member -> MemberEntries.of(file.state(), member.name())
                            .filter(entry -> entry.id().equals(id))
                            .map(entry -> Fact.observed(() -> id + " is the configured member " + member.name()))
                            .stream())
                    .toList();
        }
        MemberCase member = file.member(other.subject());
        boolean stopped = other.cause().equals(Cause.MEMBER_STOPPED)
                && !other.next().get().remedy().equals(ADDED);
        if (member == null || !(stopped || FROM_SILENCE.contains(other.cause()))) {
            return List.of();
        }
        return MemberEntries.of(file.state(), member.name())
                .map(entry -> stopped
                        ? List.of(awaitsFirstStart(member, entry))
                        : List.of(receivesSnapshot(file, member, entry), runsWithoutJoining(file, member, entry, now)))
                .orElse(List.of());
    }

    private static Hypothesis hypothesis(
            String cause, MemberCase member, Peer entry, List<Fact> required, List<Fact> supporting) {
        return new Hypothesis(cause, member.name(), required, supporting, List.of(), () -> step(cause, member, entry));
    }

    static Step step(String remedy, MemberCase member, Peer entry) {
        Step step = Step.of(remedy, member).with("id", entry.id());
        String url = entry.peerUrl();
        return url == null ? step : withPeerUrl(step, url);
    }

    static Step withPeerUrl(Step step, String url) {
        return step.with("peer_url", url).with("peer_address", url.substring(url.indexOf("//") + 2));
    }

    /** A leader also tries to send snapshots to a member that it cannot reach, so the link must be up. */
    private static Fact receivesSnapshot(CaseFile file, MemberCase member, Peer entry) {
        Optional<ObservedMember> sender = MemberEntries.linkedTo(file.state(), entry)
                .filter(peer -> peer.status().snapshotsTo().contains(entry.id()))
                .findFirst();
        boolean behind = member.answers()
                ? file.stands(Condition.MEMBER_LAGGING, member.name())
                        || file.stands(Condition.CATCH_UP_STUCK, member.name())
                : !member.gone();
        return Fact.of(
                sender.isPresent() && behind,
                () -> sender.orElseThrow().name() + " is sending a snapshot to " + member.name(),
                () -> member.name() + " is not waiting for a snapshot");
    }

    private static Fact awaitsFirstStart(MemberCase member, Peer entry) {
        return new Fact(
                Truth.of(!entry.started() && member.gone()),
                () -> member.name() + " refuses connections, and the member list shows " + entry.id()
                        + " at its host as unstarted");
    }

    private static Fact runsWithoutJoining(CaseFile file, MemberCase member, Peer entry, Instant now) {
        return Fact.of(
                !entry.started()
                        && listensAlone(file, member, entry, now)
                        && !PeerCertificateDiagnosis.anyInvalid(file, now),
                () -> member.name() + " accepts connections, but the member list shows " + entry.id()
                        + " at its host as unstarted and no peer has a link to it",
                () -> member.name() + " is not running outside the cluster");
    }

    /** Whether the member has been accepting connections for a while, without answering them and without a link to any peer. */
    static boolean listensAlone(CaseFile file, MemberCase member, Peer entry, Instant now) {
        Instant refused = member.connectivity().refusedAt();
        Instant since = refused == null ? member.failingSince() : Instants.later(member.failingSince(), refused);
        ScrapeFailure failure = member.look().failure();
        return (failure == ScrapeFailure.TLS
                        || (failure == ScrapeFailure.TIMEOUT && !member.look().reachesNobody()))
                && since != null
                && !since.plus(CONNECTS_WITHIN).isAfter(now)
                && MemberEntries.linkedTo(file.state(), entry).findAny().isEmpty();
    }
}
