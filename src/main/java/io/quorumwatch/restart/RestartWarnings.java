package io.quorumwatch.restart;

import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an approved restart still interrupts, or what must come before or after it. */
record RestartWarnings(
        ClusterState state, ObservedMember target, Repairs repairs, RestartConditions conditions, Instant now) {

    /** Above 0 on a leader that waits for some of its followers, if the agent cannot read how many. */
    private static final String CONFIRMATIONS_UNKNOWN = "confirmations-unknown";

    List<String> all() {
        List<String> warnings = new ArrayList<>();
        if (repairs.presentsExpiredCertificate()) {
            warnings.add("Renew the certificates of all members first: the agent cannot see their files.");
        }
        if (target.startIdleSince() != null) {
            warnings.add("The agent cannot tell a hung start from a long load of a snapshot, so read the log first.");
        }
        if (mayBeAwaited()) {
            warnings.add(
                    "The agent cannot read how many standbys must confirm a commit. Check synchronous_standby_names on the primary first.");
        }
        if (leavesUnseenLinksToElect()) {
            warnings.add(state.plan()
                    .text()
                    .render(
                            "The agent cannot see whether the other voters reach each other. If they do not, the {term:cluster} has no {term:leader} until {member} is back.",
                            target.name()));
        }
        declared().forEach(warning -> warnings.add(state.plan().text().render(warning.message(), target.name())));
        if (causesOutage()) {
            warnings.add("This restart causes an outage, which pages if it lasts, even with --silence.");
        }
        if (policy().needsDcs(target.signals()) && Stores.dcsOf(state.plan()) == null) {
            warnings.add(
                    "The DCS was not checked: make sure that it accepts writes, or name its cluster in the parameter dcs.");
        }
        return warnings;
    }

    /** The leader's own configuration file can require every standby that it has. */
    private boolean mayBeAwaited() {
        ObservedMember leader = state.soleLeader(now);
        return leader != null && !leader.equals(target) && leader.signals().isTrue(CONFIRMATIONS_UNKNOWN);
    }

    /** Where followers connect only to the leader, a link between two of them is first used in the election that this restart causes. */
    private boolean leavesUnseenLinksToElect() {
        Topology topology =
                state.plan().catalogue().topology().of(state.members().stream().map(ObservedMember::signals));
        return topology == Topology.LEADER && state.leaders(now).contains(target.name());
    }

    /** Open connections outlast an expired certificate, but not the restart that replaces it. */
    boolean causesOutage() {
        if (repairs.isNeededFor(RestartPolicy.Fault.CERTIFICATE_EXPIRED)) {
            return true;
        }
        boolean indispensable =
                new Providers(state, now).isIndispensable(target) || declared().anyMatch(RestartPolicy.Warning::outage);
        return indispensable && !state.service(now).fails() && !conditions.roundsAreStalled();
    }

    /** The profile's description of the outage that the restart causes; empty if it causes none. */
    String price() {
        return declared()
                .filter(warning -> warning.outage() && causesOutage())
                .map(warning -> state.plan().text().render(warning.message(), target.name()))
                .collect(Collectors.joining(" "));
    }

    private Stream<RestartPolicy.Warning> declared() {
        return policy().warnings().stream()
                // A silent member may have lost the role for which its restart would be an outage.
                .filter(warning -> target.up() || warning.signal() == null || !warning.outage())
                .filter(warning -> !warning.outage() || !repairs.isNeededFor(RestartPolicy.Fault.STALE_ELECTOR))
                .filter(warning -> warning.unlessKnown() == null || !isKnown(warning.unlessKnown()))
                .filter(warning -> warning.roles().isEmpty()
                        || warning.roles().contains(target.config().role()))
                .filter(warning -> warning.signal() == null
                        || target.signals().get(warning.signal())
                                > warning.above().in(state.plan()));
    }

    private boolean isKnown(String signal) {
        return state.members().stream()
                .filter(member -> member.up() && state.membership().voters().contains(member.name()))
                .allMatch(member -> member.signals().has(signal));
    }

    private RestartPolicy policy() {
        return RestartPolicy.of(state.plan().catalogue());
    }
}
