package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.state.ClusterState;
import java.util.EnumSet;
import java.util.Set;

/** No message has a step from an unproven built-in cause, or speaks of connections that the members do not report. */
final class GuessPromise {

    private static final Set<String> REPORT_LINKS = Set.of("etcd", "mosaik", "zipnet");

    private GuessPromise() {}

    /** Every notification takes its step from one of the incident's situations. */
    static void check(Incident incident, ClusterState state) {
        WatchPlan plan = state.plan();
        if (plan.cluster().userProfile() != null) {
            return;
        }
        boolean reportsLinks = REPORT_LINKS.contains(plan.cluster().profile());
        assertThat(incident.summary()).doesNotContain("A guess");
        if (!reportsLinks) {
            assertThat(incident.summary()).doesNotContain("working connection", "the connections ", "partitioned");
        }
        for (Situation each : incident.situations()) {
            if (!each.proven() && each.firstStep() != null && isInferred(each.cause(), plan)) {
                assertThat(each.firstStep().actions().stream()
                                .filter(action -> action.kind() == Action.Kind.INSPECT)
                                .flatMap(action -> action.aspects().stream()))
                        .as(
                                "%s, %s: %s",
                                each.row(), each.cause(), each.firstStep().text())
                        .isSubsetOf(seen(each, lacksResponse(incident, state), reportsLinks));
            }
        }
    }

    /** A cause with conditions of its own is what the members report. Only a slow network is also inferred without them. */
    private static boolean isInferred(String cause, WatchPlan plan) {
        CauseSpec spec = Runbook.of(plan.catalogue()).cause(cause);
        return spec != null && !cause.equals("unknown") && (spec.when().isEmpty() || cause.equals("network-slow"));
    }

    /** One failed scrape is no fact yet, and the state can be one scrape newer than the incident. */
    private static boolean lacksResponse(Incident incident, ClusterState state) {
        return state.members().stream().anyMatch(member -> member.failures() > 0)
                || incident.facts().stream()
                        .anyMatch(fact -> fact.kind().isAbsence() || fact.kind() == IncidentFact.Kind.SCRAPE_FAILING);
    }

    /** What the row's observation points to. */
    private static Set<Aspect> seen(Situation situation, boolean lacksResponse, boolean reportsLinks) {
        Set<Aspect> seen = EnumSet.of(Aspect.LOG, Aspect.STATUS);
        Set<Aspect> noResponse = Set.of(
                Aspect.HOST,
                Aspect.PROCESS,
                Aspect.NETWORK,
                Aspect.CLIENTS,
                Aspect.AGENT,
                Aspect.CONFIGURATION,
                Aspect.CERTIFICATES);
        seen.addAll(
                switch (situation.row()) {
                    case "member-refusing", "member-silent", "member-late", "agent-cut-off" -> noResponse;
                    case "voter-unconnected" -> Set.of(Aspect.MEMBERSHIP, Aspect.PROCESS);
                    case "requests-failing" -> Set.of(Aspect.PROCESS, Aspect.DISK, Aspect.CONNECTIONS);
                    case "member-resumed" -> Set.of(Aspect.HOST);
                    case "member-starting" -> Set.of(Aspect.DATA);
                    default -> Set.<Aspect>of();
                });
        if (situation.cause().equals("election-unsettled")) {
            // zipnet's own guide gives this step.
            seen.add(Aspect.CLOCK);
        }
        if (lacksResponse) {
            seen.addAll(Set.of(Aspect.HOST, Aspect.PROCESS, Aspect.NETWORK, Aspect.MEMORY));
        }
        if (reportsLinks) {
            seen.addAll(Set.of(Aspect.NETWORK, Aspect.CERTIFICATES));
        }
        if (reportsLinks && situation.cause().equals("link-flapping")) {
            seen.addAll(Set.of(Aspect.CPU, Aspect.MEMORY));
        }
        if (reportsLinks && situation.cause().equals("wrong-group")) {
            seen.addAll(Set.of(Aspect.MEMBERSHIP, Aspect.CONFIGURATION));
        }
        return seen;
    }
}
