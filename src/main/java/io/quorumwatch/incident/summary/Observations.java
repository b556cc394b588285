package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.LinkSource;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.member.Serving;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is seen of the members, as clauses for a message: one for all members in the same state, without times or quoted errors. */
record Observations(IncidentSummary summary) {

    /** What has happened to the members; empty if none restarted or was out of the agent's reach. */
    String past() {
        WatchPlan plan = summary.plan();
        List<String> restarted = members(Kind.RESTARTED).stream().distinct().toList();
        List<String> unreachable = members(Kind.WAS_UNREACHABLE).stream()
                .filter(member -> !restarted.contains(member))
                // One that was removed has never returned.
                .filter(member -> plan == null || plan.knows(member))
                .toList();
        return (Clause.of(restarted, " restarted.", " restarted.").text()
                        + (unreachable.isEmpty()
                                ? ""
                                : " The agent could not reach " + Prose.list(unreachable) + " for a while."))
                .strip();
    }

    /** What the fault of a member that still responds has cost a serving cluster: its leadership, or else its clients. Otherwise empty. */
    String effectOn(Situation fault) {
        Impact impact = summary.incident().impact();
        if (impact == null
                || impact.service() != Impact.Service.SERVING
                || fault.title() == null
                || fault.subjects().size() != 1) {
            return "";
        }
        String member = fault.subjects().get(0);
        String reason = impact.members().get(member);
        if (Serving.Reason.DOWN.word().equals(reason)) {
            return "";
        }
        boolean failsClients = Serving.Reason.STALLED.word().equals(reason)
                || Serving.Reason.UNHEALTHY.word().equals(reason);
        return summary.facts()
                .facts(Set.of(Kind.LEADER_CHANGED))
                .reduce((earlier, later) -> later)
                .filter(change -> change.members().contains(member))
                .map(change -> Prose.list(change.peers()) + " has taken over as the "
                        + summary.facts().leader() + ".")
                .orElse(
                        failsClients && fault.cause().equals("disk-slow")
                                ? "Requests through " + member + " may time out."
                                : "");
    }

    /** What a fault of these members cannot have led to: the absence of other members, and in an outage their links. */
    List<Clause> independentOf(Set<String> faulty) {
        Set<String> named = new HashSet<>(faulty);
        boolean aboutMembers = !named.isEmpty();
        List<Clause> clauses = absences(named);
        clauses.add(
                aboutMembers
                                && summary.service() == Impact.Service.NOT_SERVING
                                && summary.quorum().isEmpty()
                        ? links(named)
                        : Clause.NONE);
        return clauses.stream().filter(Clause::isPresent).toList();
    }

    /** The members that do not respond, except for the named ones, to which it adds them. A clause may be empty. */
    List<Clause> absences(Set<String> named) {
        List<Clause> clauses = new ArrayList<>(summary.facts().nodes().toList());
        int afterNodes = clauses.size();
        named.addAll(members(Kind.NODE_DELETED));
        named.addAll(members(Kind.NODE_NOT_READY));
        clauses.add(refusing(take(Kind.REFUSING, named)));
        clauses.add(Clause.of(take(Kind.POD_NOT_RUNNING, named), " is not running", " are not running"));
        // The first clause can become the title, which must be about the same member as the step.
        clauses.add(
                summary.leading().row().equals("member-silent") ? afterNodes : clauses.size(),
                Clause.of(take(Kind.SILENT, named), " does not respond to the agent", " do not respond to the agent"));
        clauses.add(
                Clause.of(take(Kind.SCRAPE_FAILING, named), " fails the agent's scrapes", " fail the agent's scrapes"));

        return clauses;
    }

    /** What differs from a healthy cluster, except for these members. */
    List<Clause> except(Set<String> stated) {
        Set<String> named = new HashSet<>(stated);
        List<Clause> clauses = absences(named);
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
        clauses.add(impact == null ? Clause.NONE : summary.impactText(impact).members(named));
        return clauses.stream().filter(Clause::isPresent).toList();
    }

    private Clause links(Set<String> named) {
        List<IncidentFact> links = summary.facts()
                .facts(Set.of(Kind.LINK_DOWN))
                .filter(link -> !named.containsAll(link.members()) && !named.containsAll(link.peers()))
                .toList();
        if (links.isEmpty()) {
            return Clause.NONE;
        }
        WatchPlan plan = summary.plan();
        if (plan != null && LinkSource.of(plan.catalogue()) == LinkSource.DERIVED) {
            return detached(links, named, plan);
        }
        List<String> from =
                links.stream().flatMap(link -> link.members().stream()).toList();
        List<String> to = links.get(0).peers();
        named.addAll(from);
        if (to.size() == 1) {
            // The state of the other end follows from the same link.
            named.addAll(to);
        }
        if (links.stream().allMatch(link -> link.peers().equals(to))) {
            return new Clause(
                    Clause.of(from, " has", " have").text() + " no working connection to " + Prose.list(to),
                    Stream.concat(from.stream(), to.stream()).toList());
        }
        List<String> ends = Stream.concat(from.stream(), links.stream().flatMap(link -> link.peers().stream()))
                .distinct()
                .sorted()
                .toList();
        List<String> pairs = links.stream()
                .flatMap(link -> link.peers().stream()
                        .map(peer -> Stream.of(Prose.list(link.members()), peer)
                                .sorted()
                                .collect(Collectors.joining(" to "))))
                .distinct()
                .sorted()
                .toList();
        String text = pairs.size() == ends.size() * (ends.size() - 1) / 2
                ? Prose.list(ends) + " have no working connections to each other"
                : "the connections " + Prose.list(pairs) + " are down";
        return new Clause(text, ends);
    }

    /** Derived links show only who does not follow the leader. Without a single leader, the leadership says all that is known. */
    private Clause detached(List<IncidentFact> links, Set<String> named, WatchPlan plan) {
        List<String> leaders = members(Kind.LEADING);
        if (leaders.size() != 1) {
            return Clause.NONE;
        }
        List<String> detached = links.stream()
                .filter(link -> link.members().equals(leaders) || link.peers().containsAll(leaders))
                .flatMap(link -> (link.members().equals(leaders) ? link.peers() : link.members()).stream())
                .filter(member -> !named.contains(member))
                .distinct()
                .sorted()
                .toList();
        named.addAll(detached);
        String predicate =
                (plan.catalogue().topology() == Topology.LEADER ? " not follow the " : " not stream from the ")
                        + summary.facts().leader();
        return Clause.of(detached, " does" + predicate, " do" + predicate);
    }

    /** Returns the members with this fact that are not named yet, and adds them to those that are. */
    private List<String> take(Kind kind, Set<String> named) {
        List<String> members =
                members(kind).stream().filter(member -> !named.contains(member)).toList();
        named.addAll(members);
        return members;
    }

    private List<String> members(Kind kind) {
        return summary.facts().members(kind);
    }

    private Clause refusing(List<String> members) {
        return members(Kind.RUNNING).containsAll(members)
                ? Clause.of(
                        members, " runs and refuses the agent's connections", " run and refuse the agent's connections")
                : Clause.of(members, " refuses connections", " refuse connections");
    }
}
