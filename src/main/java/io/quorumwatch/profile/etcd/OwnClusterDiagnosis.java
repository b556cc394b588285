package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.incident.diagnosis.PeerFacts;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A member that leads a cluster of its own. To its peers it looks cut off, but a leader that is cut off steps down. Either it was
 * bootstrapped by mistake beside a working cluster, or it is the survivor of a recovery with {@code --force-new-cluster}.
 */
public final class OwnClusterDiagnosis implements Diagnosis {

    private static final String RESET = "cluster-reset";
    private static final String SPLIT_BRAIN = "split-brain";

    /** A leader without a quorum has stepped down, and reported it, within this time. */
    private static final Duration STEP_DOWN = Duration.ofSeconds(10);

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase member : file.committee()) {
            Fact alone = leadsAlone(file, member, now);
            boolean survivor = file.committee().stream().noneMatch(other -> !other.equals(member) && other.answers());
            if (member.isFenced() || (survivor && file.stands(Condition.HISTORY_LOST))) {
                // An empty leader and a restored one have causes of their own.
                continue;
            }
            if (survivor && member.starts().last() != null) {
                Fact onlyCopy = new Fact(
                        Truth.TRUE,
                        () -> member.name()
                                + " restarted and no other member responds, so it may hold the only copy of the data");
                hypotheses.add(new Hypothesis(
                                RESET,
                                member.name(),
                                List.of(alone),
                                List.of(onlyCopy),
                                List.of(),
                                () -> Step.of(RESET, member))
                        .provenIf(isOnlyMember(member)));
            } else {
                hypotheses.add(new Hypothesis(
                                Cause.WRONG_GROUP,
                                member.name(),
                                List.of(alone),
                                List.of(PeerFacts.lostTo(file, member)),
                                List.of(),
                                () -> Step.of(Cause.WRONG_GROUP, member))
                        .provenIf(isOnlyMember(member)));
            }
        }
        twoClusters(file).ifPresent(hypotheses::add);
        return hypotheses;
    }

    /** Old members that return after a recovery still form their cluster. A leader without followers has a more exact cause. */
    private static Optional<Hypothesis> twoClusters(CaseFile file) {
        List<ObservedMember> leaders = file.state().members().stream()
                .filter(member -> member.current(Signal.LEADS) > 0 && member.current(Signal.BONDS) > 0)
                .filter(member -> member.status().clusterId() != null)
                .toList();
        if (leaders.stream()
                        .map(leader -> leader.status().clusterId())
                        .distinct()
                        .count()
                < 2) {
            return Optional.empty();
        }
        String names = Prose.list(leaders.stream().map(ObservedMember::name).toList());
        Fact rivals = Fact.observed(() -> names + " lead, and report different cluster ids");
        return Optional.of(Hypothesis.proven(
                SPLIT_BRAIN, null, List.of(rivals), () -> Step.of(SPLIT_BRAIN).with("leaders", names)));
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        return other.cause().equals(Cause.NETWORK_PARTITION)
                ? file.committee().stream()
                        .map(member -> leadsAlone(file, member, now))
                        .toList()
                : List.of();
    }

    private static boolean isOnlyMember(MemberCase member) {
        return member.signal(Signal.COMMITTEE_SIZE) == 1;
    }

    private static Fact leadsAlone(CaseFile file, MemberCase member, Instant now) {
        boolean leads = member.signal(Signal.LEADS) == 1 && !(member.signal(Signal.BONDS) > 0);
        boolean onlyMember = leads && isOnlyMember(member);
        Instant started = member.starts().last();
        Instant disconnected = member.unlinkedSince();
        Instant since = started == null ? disconnected : Instants.later(disconnected, started);
        // A leader that lists other voters and stays in office hears them, although it cannot connect to them.
        boolean lasting = leads
                && !(member.signal(Signal.COMMITTEE_SIZE) > 1)
                && since != null
                && !now.isBefore(since.plus(STEP_DOWN))
                && PeerFacts.lostTo(file, member).truth() != Truth.FALSE;
        return Fact.of(
                file.committee().size() > 1 && (onlyMember || lasting),
                () -> member.name() + " leads a cluster of its own"
                        + (onlyMember
                                ? ", of which it is the only member"
                                : ": it has had no peer connection since " + Fact.time(since)),
                () -> member.name() + " does not lead a cluster of its own");
    }
}
