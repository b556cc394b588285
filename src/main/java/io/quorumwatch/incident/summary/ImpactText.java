package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.catalogue.ServiceNeeds;
import io.quorumwatch.state.member.Serving;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The parts of an {@link IncidentSummary} that state its impact. */
record ImpactText(Impact impact, ServiceNeeds.Kind needs) {

    /** Says how close the cluster is to losing its quorum; empty if it has a margin, or if that is not known. */
    String quorum() {
        Impact.Voters voters = impact.voters();
        if (voters == null || voters.up() == voters.total() || voters.total() == 1) {
            return "";
        }
        String count = voters.up() + " of " + voters.total() + (voters.up() == 1 ? " voters is up" : " voters are up");
        if (voters.up() < voters.quorum()) {
            return count
                    + switch (needs) {
                        case MAJORITY -> ", so there is no quorum.";
                        case EVERY_MEMBER -> ", and service needs all of them.";
                        case PRIMARY, ANY_MEMBER -> ", so failover is impossible.";
                    };
        }
        return voters.up() == voters.quorum() && impact.service() == Service.SERVING
                ? count + ", so one more failure would lose quorum."
                : "";
    }

    /** For example, "m1 and m2 are down". In an outage every member fails, so those that only lack a leader or a quorum are left out. */
    Clause members(Set<String> except) {
        List<Clause> clauses = new ArrayList<>();
        for (Serving.Reason reason : Serving.Reason.values()) {
            List<String> names = impact.members().keySet().stream()
                    .filter(name -> !except.contains(name)
                            && reason.word().equals(impact.members().get(name)))
                    .toList();
            boolean absent = reason == Serving.Reason.DOWN || reason == Serving.Reason.UNKNOWN;
            boolean own = quorum().isEmpty() && reason != Serving.Reason.NO_LEADER;
            if (!names.isEmpty() && (absent || own || impact.service() != Service.NOT_SERVING)) {
                clauses.add(new Clause(describe(reason, names), names));
            }
        }
        return Clause.join(clauses);
    }

    private static String describe(Serving.Reason reason, List<String> names) {
        String they = Prose.list(names) + (names.size() == 1 ? " is " : " are ");
        return switch (reason) {
            case DOWN -> they + "down";
            case STARTING -> they + "still starting";
            case STOPPING -> they + "shutting down";
            case CUT_OFF -> they + "out of contact with the leader";
            case NO_LEADER -> they + "without a leader";
            case STALLED -> they + "showing no progress on new writes";
            case LAGGING -> they + "lagging behind";
            case UNHEALTHY, LEARNER -> they + "failing health checks";
            case UNKNOWN -> "the agent cannot see " + Prose.list(names);
        };
    }
}
