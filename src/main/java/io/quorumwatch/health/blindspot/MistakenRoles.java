package io.quorumwatch.health.blindspot;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import java.util.ArrayList;
import java.util.List;

/** Members that are configured without a vote and have one, as their pages say: learners that were promoted. Pure. */
final class MistakenRoles {

    private MistakenRoles() {}

    static List<BlindSpot> of(CaseFile file) {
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
                        BlindSpots.keys(Condition.QUORUM_LOST, Condition.QUORUM_MARGIN, Condition.LEADER_ABSENT),
                        "it is configured as " + role + ", but reports that it is a voter",
                        "Check the cluster's member list first, because metrics can show a learner as a voter. If it was promoted, remove `role: "
                                + role + "` from " + member.name() + " so that its vote is counted."));
            }
        }
        return spots;
    }
}
