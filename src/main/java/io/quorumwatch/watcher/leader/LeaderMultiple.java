package io.quorumwatch.watcher.leader;

import static io.quorumwatch.catalogue.Condition.LEADER_MULTIPLE;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.picture.Leadership;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.watcher.rule.RivalLeaders;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** True when two or more members report being the leader at the same time. False only if no member is left that could be the second. */
final class LeaderMultiple implements Rule {

    private final StartUpHistory startUp;
    private boolean severalLed;

    /** Whether the cluster served when several last led. It also holds for the recovery period that follows. */
    private boolean servedWithSeveral;

    LeaderMultiple(StartUpHistory startUp) {
        this.startUp = startUp;
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        Picture picture = startUp.picture(now, view);
        Leadership leadership = picture.leadership();
        UnknownReason blind = picture.quorum().blindSpot();
        Supplier<Map<String, Object>> evidence = () -> LeaderEvidence.of(view, picture)
                .with(Figures.CLUSTER_SERVING, servedWithSeveral ? true : null)
                .get();
        if (leadership.kind() == Leadership.Kind.SEVERAL) {
            findings.reportTrue(LEADER_MULTIPLE, null, Objects.requireNonNullElse(leadership.since(), now), evidence);
        } else if (blind != null) {
            findings.reportUnknown(LEADER_MULTIPLE, null, blind, evidence);
        } else if (severalLed && unseenLeaders(picture) > 0) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.MEMBER_HIDDEN, evidence);
        } else if (severalLed) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.LEADER_UNKNOWN, evidence);
        } else if (picture.withKnownRole() == 0) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.NO_SIGNAL, evidence);
        } else if (leadership.leaders().size() + picture.withUnknownRole() >= 2) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.LEADER_UNKNOWN, evidence);
        } else if (!view.allLooked()) {
            findings.reportUnknown(LEADER_MULTIPLE, null, UnknownReason.NOT_LOOKED_YET, evidence);
        } else {
            findings.reportFalse(LEADER_MULTIPLE, null, evidence);
        }
    }

    /** How many led when they were last seen, and may do so still. */
    private static int unseenLeaders(Picture picture) {
        return picture.count(member -> member.isSilent() && member.claim().leads());
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        Instant now = reading.answeredAt();
        Picture picture = view.picture(now);
        int leaders = picture.leadership().leaders().size();
        if (leaders >= 2) {
            severalLed = true;
            servedWithSeveral = RivalLeaders.onlyOneCanCommit(view.leaders(now));
        } else if (leaders + picture.withUnknownRole() + unseenLeaders(picture) < 2) {
            severalLed = false;
        }
    }

    @Override
    public void restore(Verdict before, Instant now) {
        if (LEADER_MULTIPLE.isOf(before)) {
            servedWithSeveral = Objects.equals(before.evidence().get(Figures.CLUSTER_SERVING), true);
        }
    }
}
