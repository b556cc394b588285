package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.CommitteeShape;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.state.link.Link;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Whether single links between members are cut that are connected all the same, as far as those that answer show it. */
final class LinkDiagnosis {

    private LinkDiagnosis() {}

    static List<Hypothesis> cuts(CaseFile file, Instant now) {
        CommitteeShape shape = file.shape();
        List<Hypothesis> hypotheses = new ArrayList<>();
        if (areSeveral(file, now)) {
            String down = "only these links between reachable members are down: " + Fact.list(shape.missingEdges());
            List<Fact> missing = List.of(Fact.observed(() -> down));
            shape.missingLinks().forEach(link -> hypotheses.add(linkCut(file, link, missing, now)));
        } else {
            hypotheses.add(onlyLink(file, shape, now));
            boolean more = shape.missesMoreThanOneLink() || file.missingEdges().areSeveralOnPages();
            if (more && shape.known() && file.stands(Condition.PARTITION)) {
                shape.missingLinks().forEach(link -> hypotheses.add(oneOfMore(link)));
            }
        }
        return hypotheses;
    }

    /** Whether several links are missing, each by itself. */
    static boolean areSeveral(CaseFile file, Instant now) {
        return file.shape().known()
                && !file.shape().isSplit()
                && file.stands(Condition.PARTITION)
                && file.missingEdges()
                        .areSeveralByThemselves(file.plan().terms().pollEvery(), now);
    }

    /** A link that is still missing while others are, too: it is not over, and does not explain them. */
    private static Hypothesis oneOfMore(Link link) {
        return new Hypothesis(
                Cause.LINK_CUT,
                link.name(),
                List.of(Fact.unknown(() -> "whether " + link.name() + " is an independent failure")),
                List.of(),
                List.of(Fact.observed(() -> "other links are also down")),
                () -> Step.of(Cause.LINK_CUT).with("link", link.name()));
    }

    private static Hypothesis onlyLink(CaseFile file, CommitteeShape shape, Instant now) {
        List<Link> edges = shape.missingLinks();
        boolean parted = shape.isSplit();
        boolean known = shape.known();
        boolean several = file.missingEdges().areSeveralOnPages();
        boolean one = edges.size() == 1 && !parted && !several && !isBack(file, edges.get(0));
        Fact edge = Fact.of(
                Truth.seen(known, file.stands(Condition.PARTITION) && one),
                () -> "exactly one link between reachable members is down: " + Fact.list(shape.missingEdges()),
                () -> edges.size() > 1 || several || parted
                        ? "more than one link is down"
                        : "no link is known to be down",
                () -> "which members are connected");
        Fact connected = Fact.of(
                Truth.seen(known, !parted),
                () -> "the rest of the " + file.term("cluster") + " is connected",
                () -> "the " + file.term("cluster") + " is partitioned",
                () -> "whether the rest of the " + file.term("cluster") + " is connected");
        Link link = edges.size() == 1 ? edges.get(0) : null;
        List<Fact> required = new ArrayList<>(List.of(edge, connected));
        if (link != null) {
            required.add(Fact.of(
                    file.missingEdges().isNoRemainder(link.name(), now),
                    () -> "no other link failed with it",
                    () -> "other links failed with it, and it may be the last to recover"));
            boolean alone = file.missingEdges()
                    .wouldOthersHaveFollowed(link.name(), file.plan().terms().pollEvery());
            required.add(Fact.of(
                    alone ? Truth.TRUE : Truth.UNKNOWN,
                    () -> "no other link of these members failed within the peer timeout",
                    () -> "other links of these members are down",
                    () -> "whether other links of these members will fail: the peer timeout has not passed yet"));
        }
        return linkCut(file, link, required, now);
    }

    /** The link is cut if these are true; null while no single one is known to be missing. */
    private static Hypothesis linkCut(CaseFile file, @Nullable Link link, List<Fact> missing, Instant now) {
        List<Fact> required = new ArrayList<>(missing);
        if (!wasThere(file, link)) {
            // What was missing from the first look on may never have been made.
            required.add(Fact.unknown(() -> "whether the link was ever up (it has been down since monitoring began)"));
        }
        ends(file, link).stream()
                .filter(end -> end.history().isReconnecting(now))
                .map(end -> Fact.unknown(() -> "whether the link is still forming now that " + end.name() + " is back"))
                .forEach(required::add);
        return new Hypothesis(
                Cause.LINK_CUT,
                link == null ? null : link.name(),
                required,
                List.of(Fact.of(
                        file.committee().stream().allMatch(MemberCase::answers),
                        () -> "both ends respond to scrapes",
                        () -> "not all members respond to scrapes")),
                List.of(NetworkDiagnosis.startedSplit(file, now)),
                () -> Step.of(Cause.LINK_CUT).with("link", link == null ? "the link" : link.name()),
                Hypothesis.Reach.NETWORK);
    }

    /** Whether both ends of the link have been seen with it. */
    private static boolean wasThere(CaseFile file, @Nullable Link link) {
        List<MemberCase> ends = ends(file, link);
        return ends.size() == 2 && ends.get(0).history().wasLinkedTo(ends.get(1).history());
    }

    /** Whether both ends name it by now; a judge repeats its evidence every few seconds. */
    private static boolean isBack(CaseFile file, Link link) {
        List<MemberCase> ends = ends(file, link);
        return ends.size() == 2
                && Boolean.TRUE.equals(ends.get(0).linkedTo(ends.get(1)))
                && Boolean.TRUE.equals(ends.get(1).linkedTo(ends.get(0)));
    }

    /** The members at the two ends of the link; fewer where they are not known. */
    private static List<MemberCase> ends(CaseFile file, @Nullable Link link) {
        return link == null
                ? List.of()
                : link.ends().stream()
                        .map(file::member)
                        .filter(Objects::nonNull)
                        .toList();
    }
}
