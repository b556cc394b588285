package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.state.LinkHistory;
import io.quorumwatch.state.MemberHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Links that carry messages in only one direction, in profiles where a member's link is up exactly while it receives from the peer. */
final class OneWayDiagnosis implements Diagnosis {

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (LinkHistory link : file.history().links()) {
            MemberHistory receiver = receiver(link, now);
            if (receiver != null) {
                hypotheses.add(oneWay(link.first() == receiver ? link.second() : link.first(), receiver, link));
            }
        }
        return hypotheses;
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        boolean crossed = other.cause().equals(Cause.NETWORK_PARTITION) && crossesPartition(file, now);
        return crossed
                        || (!other.cause().equals(Cause.LINK_ONE_WAY)
                                && NetworkDiagnosis.restsOnlyOn(other, file, link -> receiver(link, now) != null))
                ? List.of(new Fact(Truth.TRUE, () -> "messages still pass in one direction"))
                : List.of();
    }

    /** Two sides are not partitioned while messages pass between them, whatever silences their other links. */
    private static boolean crossesPartition(CaseFile file, Instant now) {
        List<List<String>> sides = file.shape().parts();
        return sides.size() == 2
                && file.history().links().stream()
                        .anyMatch(link -> receiver(link, now) != null
                                && sides.get(0).contains(link.first().name())
                                        != sides.get(0).contains(link.second().name()));
    }

    /** The end at which nothing arrives; null unless the link works one way. */
    private static @Nullable MemberHistory receiver(LinkHistory link, Instant now) {
        return !link.isSaturated(now)
                        && !link.first().isReconnecting(now)
                        && !link.second().isReconnecting(now)
                ? link.onlyEndDown(now)
                : null;
    }

    private static Hypothesis oneWay(MemberHistory sender, MemberHistory receiver, LinkHistory link) {
        Fact lost = new Fact(
                Truth.TRUE,
                () -> "nothing from " + sender.name() + " has reached " + receiver.name() + " since "
                        + Fact.time(link.since()));
        Fact reverse =
                new Fact(Truth.TRUE, () -> "the direction from " + receiver.name() + " to " + sender.name() + " is up");
        return new Hypothesis(
                Cause.LINK_ONE_WAY,
                sender.name() + "->" + receiver.name(),
                List.of(lost),
                List.of(reverse),
                List.of(),
                () -> new Step(Cause.LINK_ONE_WAY, sender.name(), Map.of("receiver", receiver.name())),
                Hypothesis.Reach.NETWORK);
    }
}
