package io.quorumwatch.blindspot;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Addresses that lead to somebody else than the configuration means, as far as pages tell whose they are: whoever is meant is not
 * watched. Nothing fires for it, since nothing is wrong with the cluster. Pure.
 */
final class MistakenAddresses {

    private static final List<String> AFFECTED = BlindSpots.keys(
            Condition.MEMBER_DOWN, Condition.MEMBER_HUNG, Condition.MEMBER_LAGGING, Condition.BOND_MISSING);

    private MistakenAddresses() {}

    static List<BlindSpot> of(CaseFile file) {
        String watched = file.plan().watched();
        List<MemberCase> telling = telling(file);
        Set<String> here = new HashSet<>();
        Set<String> named = new HashSet<>();
        for (MemberCase member : telling) {
            here.add(member.name());
            here.add(identity(member));
            named.addAll(peers(member));
        }
        // Who is known to nobody is another cluster's only beside some who know one another.
        boolean someAreTogether =
                telling.stream().filter(member -> knowsAny(member, here)).count() >= 2;
        List<BlindSpot> spots = new ArrayList<>();
        for (MemberCase member : telling) {
            String owner = file.state().membership().duplicates().get(member.name());
            boolean stranger = !peers(member).isEmpty()
                    && !knowsAny(member, here)
                    && !named.contains(member.name())
                    && !named.contains(identity(member));
            if (owner != null && !file.state().leadsUnderSharedId(member.name())) {
                spots.add(new BlindSpot(
                        watched,
                        member.name(),
                        AFFECTED,
                        "its member ID is that of " + owner,
                        "Correct the address of " + member.name() + " or " + owner + ": both reach the same member."));
            } else if (stranger && someAreTogether) {
                spots.add(new BlindSpot(
                        watched,
                        member.name(),
                        AFFECTED,
                        "it has no peer in this cluster, and no member lists it as a peer",
                        "Correct the address of " + member.name() + ": it reaches a member of another cluster."));
            }
        }
        return spots;
    }

    private static boolean knowsAny(MemberCase member, Set<String> here) {
        return peers(member).stream().anyMatch(here::contains);
    }

    /** Those of the committee whose pages say who they are. */
    private static List<MemberCase> telling(CaseFile file) {
        return file.members().stream()
                .filter(member -> file.plan().inCommittee(member.name()))
                .filter(member -> member.answers() && !identity(member).isEmpty())
                .toList();
    }

    private static String identity(MemberCase member) {
        MemberReading page = member.page();
        return page == null || page.identity() == null ? "" : page.identity();
    }

    private static Set<String> peers(MemberCase member) {
        MemberReading page = member.page();
        return page == null ? Set.of() : page.links().keySet();
    }
}
