package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.incident.diagnosis.Cause;
import io.quorumwatch.state.Serving;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** What is seen of the members, as clauses for a message: one for all members in the same state, without times or quoted errors. */
record Observations(IncidentSummary summary) {

    /** A closed port alone does not show that a process has stopped, because a firewall or another listen address looks the same. */
    String headline(RankedCause cause) {
        List<String> subjects = cause.subjects();
        boolean unwitnessed = cause.cause().equals(Cause.MEMBER_STOPPED)
                && !subjects.isEmpty()
                && members(Kind.REFUSING).containsAll(subjects)
                && !members(Kind.LOST_BY_PEERS).containsAll(subjects);
        return unwitnessed ? refusing(subjects) : Objects.requireNonNull(cause.headline());
    }

    /** What differs from a healthy cluster, except for the members that a stated cause is about. */
    List<String> unexplained() {
        Set<String> named = new HashSet<>();
        summary.stated().stream().filter(summary::mayExplainImpact).forEach(cause -> named.addAll(cause.subjects()));
        List<String> clauses = new ArrayList<>(summary.facts().nodes().toList());
        named.addAll(members(Kind.NODE_DELETED));
        named.addAll(members(Kind.NODE_NOT_READY));
        clauses.add(refusing(take(Kind.REFUSING, named)));
        clauses.add(clause(take(Kind.POD_NOT_RUNNING, named), " is not running", " are not running"));
        clauses.add(clause(take(Kind.SILENT, named), " does not respond to the agent", " do not respond to the agent"));
        clauses.add(
                clause(take(Kind.SCRAPE_FAILING, named), " fails the agent's scrapes", " fail the agent's scrapes"));
        clauses.add(links(named));
        Impact impact = summary.incident().impact();
        if (impact != null && impact.service() == Impact.Service.NOT_SERVING) {
            // That a member's state is unknown is no reason for an outage.
            impact.members().keySet().stream()
                    .filter(member -> Serving.Reason.UNKNOWN
                            .word()
                            .equals(impact.members().get(member)))
                    .forEach(named::add);
        }
        clauses.add(impact == null ? "" : summary.impactText(impact).members(named));
        return clauses.stream().filter(clause -> !clause.isEmpty()).toList();
    }

    private String links(Set<String> named) {
        List<IncidentFact> links = facts(Kind.LINK_DOWN)
                .filter(link -> !named.containsAll(link.members()) && !named.containsAll(link.peers()))
                .toList();
        if (links.isEmpty()) {
            return "";
        }
        List<String> from =
                links.stream().flatMap(link -> link.members().stream()).toList();
        List<String> to = links.get(0).peers();
        named.addAll(from);
        if (links.stream().allMatch(link -> link.peers().equals(to))) {
            return clause(from, " has", " have") + " no working connection to " + Prose.list(to);
        }
        List<String> ends = Stream.concat(from.stream(), links.stream().flatMap(link -> link.peers().stream()))
                .distinct()
                .sorted()
                .toList();
        return "several connections between " + Prose.list(ends) + " are down";
    }

    /** Returns the members with this fact that are not named yet, and adds them to those that are. */
    private List<String> take(Kind kind, Set<String> named) {
        List<String> members =
                members(kind).stream().filter(member -> !named.contains(member)).toList();
        named.addAll(members);
        return members;
    }

    private List<String> members(Kind kind) {
        return facts(kind).flatMap(fact -> fact.members().stream()).sorted().toList();
    }

    private Stream<IncidentFact> facts(Kind kind) {
        return summary.incident().facts().stream().filter(fact -> fact.kind() == kind);
    }

    private static String refusing(List<String> members) {
        return clause(members, " refuses connections", " refuse connections");
    }

    private static String clause(List<String> members, String singular, String plural) {
        return members.isEmpty() ? "" : Prose.list(members) + (members.size() == 1 ? singular : plural);
    }
}
