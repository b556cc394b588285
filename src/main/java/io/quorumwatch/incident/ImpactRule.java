package io.quorumwatch.incident;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.HealthPolicy;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.StoreDoubt;
import io.quorumwatch.state.CheckFailure;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.PausedPrimary;
import io.quorumwatch.state.Service;
import io.quorumwatch.state.Split;
import io.quorumwatch.state.StalledChain;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.state.picture.Quorum;
import io.quorumwatch.state.picture.Voters;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Derives an incident's {@link Impact}. It states the cluster's {@link Service}, unless a condition adds an outage of its own. */
final class ImpactRule {

    private ImpactRule() {}

    /** Whether the state can say anything: after a start or a pause of the agent, no member has a current scrape. */
    static boolean isObservable(ClusterState state, Instant now) {
        Instant oldest = now.minus(state.plan().cluster().readingsLast());
        return state.members().stream()
                .map(ObservedMember::latest)
                .anyMatch(latest -> latest != null && latest.answeredAt().isAfter(oldest));
    }

    static Impact of(ClusterState state, Readiness readiness, DcsHealth dcs, Instant now) {
        Map<String, String> members = new HashMap<>();
        for (ObservedMember member : state.members()) {
            Serving serving = state.serving(member.name(), now);
            if (!serving.serves()
                    && serving.reason() != Serving.Reason.LEARNER
                    && member.latest() != null
                    && state.picture(now).presence(member.name()).isInView()) {
                members.put(member.name(), serving.label());
            }
        }
        Impact.Service service = service(state, readiness, now);
        Quorum quorum = state.picture(now).quorum();
        Impact.Voters voters = voters(state, quorum, now);
        // The last scrape of a survivor can still show the leader that it is about to lose.
        boolean doubted = state.findings().lacksRoundAfterDowntime(state.timeline())
                || mayLockOutClients(state)
                || StoreDoubt.of(state, dcs) != null
                || (state.plan().needsQuorum()
                        && quorum.applies()
                        && quorum.voters().count(voter -> voter.has(Presence.Witness.MAJORITY_COMMITS)) == 0
                        && !quorum.voters()
                                .haveMajorityWithout(voter -> voter.has(Presence.Witness.REFUSES) && !voter.runs()))
                || (acceptsNoConnection(state)
                        && !PausedPrimary.commits(state, now)
                        && !state.findings().roundProvesService(state, now))
                || (state.plan().needsQuorum() && voters != null && voters.up() < voters.quorum());
        return new Impact(
                service == Impact.Service.SERVING && doubted ? Impact.Service.UNKNOWN : service,
                members,
                isProven(quorum) ? voters : null);
    }

    /** A count says nothing while a voter is unaccounted for, or if the cluster works in spite of it. */
    private static Impact.@Nullable Voters voters(ClusterState state, Quorum quorum, Instant now) {
        Voters voters = quorum.voters();
        int up = voters.count(Presence::runs);
        boolean known = up + voters.count(Presence::isGone) == voters.total();
        boolean needsAll = state.plan().serviceNeeds().everyMember();
        int needed = needsAll ? voters.total() : voters.majority();
        boolean works = needsAll ? state.service(now).serves() : quorum.isHeld();
        return quorum.applies() && known && !(works && up < needed)
                ? new Impact.Voters(voters.total(), up, needed)
                : null;
    }

    /** A majority that the agent and the rest have lost may still run, and work on its own. */
    private static boolean isProven(Quorum quorum) {
        Voters voters = quorum.voters();
        return voters.areMajority(Presence::runs)
                || !voters.haveMajorityWithout(voter -> voter.kind() == Presence.Kind.STOPPED);
    }

    /** Whether every member fails new connections, for a reason that is not known to be the agent's own. */
    private static boolean acceptsNoConnection(ClusterState state) {
        return state.members().stream()
                .map(ObservedMember::connectionFailure)
                .allMatch(failure -> failure != null && !failure.kind().isLocal());
    }

    /** Whether a check that used to pass is denied, and passes through no other member. */
    private static boolean mayLockOutClients(ClusterState state) {
        return state.members().stream()
                .flatMap(member -> member.checkFailures().stream())
                .filter(failure -> failure.meaning() == CheckFailure.Meaning.LOCKED_OUT
                        && failure.isRepeated()
                        && !failure.isLocal())
                .anyMatch(failure -> state.members().stream()
                        .flatMap(member -> member.checks().stream())
                        .noneMatch(check -> check.passed()
                                && check.kind() == failure.check().kind()));
    }

    private static Impact.Service service(ClusterState state, Readiness readiness, Instant now) {
        WatchPlan plan = state.plan();
        Service service = state.service(now);
        HealthPolicy policy = HealthPolicy.of(plan);
        List<String> outages = readiness.reasons().values().stream()
                .filter(reason -> policy.meansOutage(reason) && !StalledChain.isUnconfirmed(state, reason))
                .toList();
        boolean stops =
                outages.stream().anyMatch(reason -> policy.stopsService(reason) && !Split.isShownBy(reason, plan));
        if (!service.ready()) {
            if (!outages.isEmpty() && !stops && Split.eachSideCommits(state, now)) {
                return Impact.Service.DATA_AT_RISK;
            }
            return service.fails() ? Impact.Service.NOT_SERVING : Impact.Service.UNKNOWN;
        }
        if (outages.isEmpty()) {
            boolean doubted = readiness.reasons().values().stream()
                    .anyMatch(reason -> plan.availability(reason) == Availability.UNKNOWN
                            || StalledChain.isUnconfirmed(state, reason));
            return service.serves() && !doubted ? Impact.Service.SERVING : Impact.Service.UNKNOWN;
        }
        return stops ? Impact.Service.NOT_SERVING : Impact.Service.DATA_AT_RISK;
    }
}
