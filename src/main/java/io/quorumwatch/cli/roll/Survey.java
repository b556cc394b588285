package io.quorumwatch.cli.roll;

import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.cli.roll.RollAgent.Advice;
import io.quorumwatch.cli.roll.RollAgent.Cluster;
import io.quorumwatch.cli.roll.RollAgent.Member;
import io.quorumwatch.cli.roll.RollAgent.Refusal;
import io.quorumwatch.cli.roll.RollAgent.Scrape;
import io.quorumwatch.cli.roll.RollAgent.Target;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The clusters at one moment, each read at most once, and what follows from them: the order, the handovers and the refusals. */
final class Survey {

    private static final Scrape UNWATCHED = new Scrape("", "not watched");

    private final Function<String, Cluster> source;
    private final Map<String, Cluster> clusters = new HashMap<>();

    Survey(Function<String, Cluster> source) {
        this.source = source;
    }

    Cluster cluster(String name) {
        return clusters.computeIfAbsent(name, source);
    }

    Scrape scrape(Member member) {
        return cluster(member.cluster()).members().getOrDefault(member.name(), UNWATCHED);
    }

    /** An agent that has just started may not have discovered the members yet. */
    boolean isWatched(Target target) {
        return target.members().stream().noneMatch(member -> scrape(member).equals(UNWATCHED));
    }

    boolean serves(Target target) {
        return target.members().stream().allMatch(member -> scrape(member).problem() == null);
    }

    /** The leaders that the target's restart affects. */
    List<Member> leaders(Target target) {
        return Stream.concat(target.members().stream(), target.dependents().stream())
                .filter(member -> cluster(member.cluster()).leaders().contains(member.name()))
                .toList();
    }

    /** A target that does not serve goes first, because the agent refuses the others meanwhile. Leaders go last, so that they move least. */
    List<Target> order(List<Target> targets) {
        return targets.stream()
                .sorted(Comparator.comparing(this::serves)
                        .thenComparing(target -> leaders(target).stream().anyMatch(target.members()::contains))
                        .thenComparing(target -> leaders(target).size()))
                .toList();
    }

    /**
     * Refuses a leader that has no handover and would take its clients down. That is a stopped leader which a DCS elects, or a running one
     * which keeps its data in the stopped member.
     */
    void requireHandovers(Target target, Set<String> handovers) {
        for (Member leader : leaders(target)) {
            boolean stops = target.members().contains(leader);
            boolean usesDcs = cluster(leader.cluster()).needsHandover();
            if (stops == usesDcs && !handovers.contains(leader.cluster())) {
                throw CommandFailure.usage(leader.name() + " leads " + leader.cluster() + ", and "
                        + (stops ? "stopping it causes a failover" : "can fail while " + target.name() + " restarts")
                        + "; add --handover '" + leader.cluster() + "=COMMAND' with the command that moves the leader");
            }
        }
    }

    /**
     * Says why the target will never be approved, if the advice shows that.
     *
     * @param steady whether all targets serve, so that a refusal cannot be the after-effect of a restart
     */
    Optional<String> deadEnd(Advice advice, boolean steady) {
        return advice.futile()
                ? Optional.of(advice.text())
                : advice.refusals().stream()
                        .filter(refusal -> hasNoSpare(refusal) || (steady && isForbidden(refusal)))
                        .findFirst()
                        .map(refusal -> advice.text());
    }

    private boolean hasNoSpare(Refusal refusal) {
        boolean alone = cluster(refusal.member().cluster()).members().size() == 1
                && scrape(refusal.member()).problem() == null;
        return alone
                || (refusal.reason().equals("majority-at-risk")
                        && refusal.voters() > 0
                        && refusal.voters() <= refusal.majority());
    }

    /** As for Netsy's Elector. A constraint that names other members can end when the roll has restarted those. */
    private static boolean isForbidden(Refusal refusal) {
        return refusal.reason().equals("profile-constraint")
                && refusal.blocking().equals(List.of(refusal.member().name()));
    }
}
