package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.state.Episodes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A lossy or saturated link: the leader's messages reach a follower, but too late. */
final class SlowLinkDiagnosis implements Diagnosis {

    private static final int MIN_LOSSES = 3;

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase member : file.committee()) {
            Episodes losses = member.history().replication().leaderLosses();
            int count = losses.flaps(now);
            if (member.history().fallsBehind(now)) {
                List<Fact> slow = List.of(new Fact(
                        Truth.TRUE,
                        () -> member.name() + " receives entries, but too slowly to catch up or to keep its "
                                + file.term("leader")));
                hypotheses.add(slowLink(member, slow, slow, Hypothesis.Reach.NETWORK));
            } else if (count >= MIN_LOSSES) {
                Fact late = new Fact(
                        Truth.TRUE,
                        () -> member.name() + " has lost its " + file.term("leader") + " " + count + " times since "
                                + Fact.time(losses.firstAt()) + ", although that stayed in office");
                hypotheses.add(slowLink(member, List.of(late), List.of(), Hypothesis.Reach.NETWORK.during(losses)));
            }
        }
        return hypotheses;
    }

    /** Connections over a saturated link time out, so it also looks cut, one-way or flapping at times. */
    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        MemberCase member = file.member(other.subject());
        boolean replaced = other.cause().equals(Cause.MEMBER_FROZEN)
                ? member != null && member.history().fallsBehind(now)
                : NetworkDiagnosis.restsOnlyOn(other, file, link -> link.isSaturated(now));
        return replaced ? List.of(new Fact(Truth.TRUE, () -> "entries still arrive, but late")) : List.of();
    }

    private static Hypothesis slowLink(
            MemberCase member, List<Fact> required, List<Fact> supporting, Hypothesis.Reach reach) {
        return new Hypothesis(
                Cause.NETWORK_SLOW,
                member.name(),
                required,
                supporting,
                List.of(),
                () -> Step.of(Cause.NETWORK_SLOW, member),
                reach);
    }
}
