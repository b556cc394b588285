package io.quorumwatch.watcher.bond;

import static io.quorumwatch.catalogue.Condition.VOTERS_SHARE_HOST;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.ServiceNeeds;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.state.host.Host;
import io.quorumwatch.state.host.Hosts;
import io.quorumwatch.state.host.Placement;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.state.picture.Voters;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * True when one declared host has more voters than the cluster can lose, although it can lose any one. A cluster that is wholly on one
 * host was not meant to survive it.
 */
final class VotersShareHost implements Rule {

    /** A cluster that declares no host has no verdict, and no cost. */
    private boolean applies;

    @Override
    public void restore(Verdict before, Instant now) {
        applies |= VOTERS_SHARE_HOST.isOf(before);
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        WatchPlan plan = view.plan();
        applies = applies || plan.members().stream().anyMatch(member -> member.declaredHost() != null);
        if (!applies) {
            return;
        }
        Optional<Host> crowded = plan.serviceNeeds().kind() == ServiceNeeds.Kind.MAJORITY
                ? crowdedHost(plan, view.picture(now).quorum().voters())
                : Optional.empty();
        findings.reportSeen(
                crowded.isPresent(),
                VOTERS_SHARE_HOST,
                null,
                now,
                () -> crowded.map(
                                host -> Map.<String, Object>of("machine", host.name(), "voters", declaredVoters(host)))
                        .orElse(Map.of()));
    }

    private static Optional<Host> crowdedHost(WatchPlan plan, Voters counted) {
        int spare = counted.total() - counted.majority();
        Set<String> names = counted.configured().stream().map(Presence::member).collect(Collectors.toSet());
        List<Placement> voters = plan.members().stream()
                .filter(member -> names.contains(member.name()))
                .map(member -> Placement.of(plan.watched(), member))
                .toList();
        return Hosts.of(voters).all().stream()
                .filter(host -> spare > 0 && declaredVoters(host).size() > spare)
                .filter(host -> host.members().size() < counted.total())
                .findFirst();
    }

    private static List<String> declaredVoters(Host host) {
        return host.members().stream()
                .filter(member -> member.declared() != null)
                .map(Placement::member)
                .toList();
    }
}
