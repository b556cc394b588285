package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Signal;
import java.util.List;

/**
 * Whether a member that is configured here is none of its cluster any more. Only systems that keep a list of their members,
 * know the difference: elsewhere whoever comes back is one again.
 *
 * <p>Metrics show the same broken link to a peer that has died and to one that was removed. But they may also count
 * the members of the cluster: a leader that has a bond to each of the others whom it counts does not count the one to whom it has none.
 * Whoever was removed stays so until it answers: soon another one takes its place, and the count is what it was.
 */
public final class Removal {

    private Removal() {}

    /** Whether a member that does not run was removed; unknown also where another one is missing, who may be the one that counts. */
    public static Truth of(CaseFile file, MemberCase member) {
        if (!file.listsItsMembers()) {
            return Truth.FALSE;
        }
        return member.outage().wasRemoved() ? Truth.TRUE : atPresent(file, member);
    }

    /** Remembers it of a member that does not answer. */
    static void compare(CaseFile file, MemberCase member) {
        if (file.listsItsMembers() && atPresent(file, member) == Truth.TRUE) {
            member.outage().isRemoved();
        }
    }

    private static Truth atPresent(CaseFile file, MemberCase member) {
        List<MemberCase> leaders = file.members().stream()
                .filter(peer -> peer != member && file.leaders().contains(peer.name()))
                .toList();
        if (!leaders.isEmpty() && member.page() != null && member.page().identity() != null) {
            MemberReading report = leaders.get(0).page();
            List<MemberStatus.Peer> listed = report == null || leaders.size() > 1
                    ? null
                    : report.status().members();
            String id = member.page().identity();
            if (listed != null && listed.stream().noneMatch(peer -> peer.id().equals(id))) {
                return Truth.TRUE;
            }
        }
        int configured = file.committee().size();
        if (leaders.isEmpty()
                || leaders.stream().allMatch(leader -> leader.signal(Signal.COMMITTEE_SIZE) >= configured)) {
            // Whoever is missed by a cluster that does not work has to be started in any case.
            return Truth.FALSE;
        }
        // One that was never seen has no identity yet: any of the links may be to it.
        boolean removed = member.page() != null
                && !leaders.isEmpty()
                && leaders.stream().allMatch(leader -> countsOnlyOthers(leader, member));
        return removed ? Truth.TRUE : Truth.UNKNOWN;
    }

    private static boolean countsOnlyOthers(MemberCase leader, MemberCase member) {
        double size = leader.signal(Signal.COMMITTEE_SIZE);
        return (size == 1 || leader.signal(Signal.BONDS) + 1 == size) && !Boolean.TRUE.equals(leader.linkedTo(member));
    }
}
