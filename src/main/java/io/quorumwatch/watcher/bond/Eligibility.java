package io.quorumwatch.watcher.bond;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.judge.MemberView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How many failures a cluster tolerates, given that some followers may not vote, lead or confirm commits. An unreachable member or a missing
 * signal is assumed to be no limit, so that it raises no warning.
 *
 * @param limit the signal that sets the tolerance; null if there is no limit
 * @param inherent whether the cluster is too small to tolerate a failure, whatever its members may do
 */
record Eligibility(int tolerance, @Nullable Signal limit, boolean inherent) {

    private static final Eligibility UNLIMITED = new Eligibility(Integer.MAX_VALUE, null, false);

    static Eligibility of(BondShape voters) {
        int needed = 0;
        int successors = voters.unseen();
        int confirming = voters.unseen();
        int leaders = 0;
        int membersNeeded = 0;
        List<MemberView> joined = voters.joined();
        for (MemberView member : joined) {
            needed = Math.max(needed, (int) Math.ceil(member.signals().get(Signal.CONFIRMATIONS_NEEDED)));
            if (member.signals().isTrue(Signal.LEADS)) {
                leaders++;
                membersNeeded = (int) member.signals().get(Signal.MEMBERS_NEEDED);
            } else {
                successors += member.signals().isFalse(Signal.CAN_LEAD) ? 0 : 1;
                confirming += member.signals().isFalse(Signal.CAN_CONFIRM) ? 0 : 1;
            }
        }
        if (leaders == 1 && successors == 0) {
            return new Eligibility(0, Signal.CAN_LEAD, false);
        }
        if (leaders == 1 && membersNeeded > 0) {
            int spare = joined.size() + voters.unseen() - membersNeeded;
            return new Eligibility(Math.max(0, spare), Signal.MEMBERS_NEEDED, voters.size() <= membersNeeded);
        }
        return leaders == 1 && needed > 0
                ? new Eligibility(Math.max(0, confirming - needed), Signal.CAN_CONFIRM, voters.size() <= needed + 1)
                : UNLIMITED;
    }
}
