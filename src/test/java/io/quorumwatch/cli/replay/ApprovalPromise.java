package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** No restart is approved against what the members themselves report. */
public final class ApprovalPromise {

    private ApprovalPromise() {}

    /** The restart of a recommended or failing member leaves a running majority, and a refusal says when it ends or what to do. */
    public static void check(ClusterState state, String member, RestartAdvice advice) {
        if (advice.reason() == Reason.RECOMMENDED || advice.reason() == Reason.ALREADY_FAILING) {
            assertThat(state.members())
                    .filteredOn(other -> other.up()
                            && !other.name().equals(member)
                            && state.membership().voters().contains(other.name()))
                    .as(member)
                    .hasSizeGreaterThanOrEqualTo(advice.majority());
        }
        if (advice.reason() == Reason.ALREADY_FAILING) {
            assertThat(state.members())
                    .as("a leader stays without %s", member)
                    .anyMatch(other ->
                            !other.name().equals(member) && other.signals().isTrue(Signal.LEADS));
        }
        RefusalPromise.check(advice, state.plan().cluster().userProfile() != null);
        RefusalPromise.checkSettings(advice, state.plan());
    }

    public static void check(ClusterState state, Function<String, RestartAdvice> advice) {
        List<ObservedMember> voters = state.members().stream()
                .filter(member -> state.membership().voters().contains(member.name()))
                .toList();
        List<ObservedMember> responding =
                voters.stream().filter(ObservedMember::up).toList();
        Instant now = state.reading().answeredAt();
        String scraped = state.reading().member();
        // Where every member is needed, the restart of the one that fails is what restores service.
        boolean awaited = new Providers(state, now)
                .awaited().stream().anyMatch(each -> each.member().equals(scraped));
        if (!state.service(now).serves()
                && !awaited
                && state.membership().voters().contains(scraped)) {
            assertThat(advice.apply(scraped).reason()).as(scraped).isNotIn(Reason.TOLERATED, Reason.ALREADY_FAILING);
        }
        for (ObservedMember leader : responding) {
            if (!leader.signals().isTrue(Signal.LEADS)) {
                continue;
            }
            for (ObservedMember target : voters) {
                List<ObservedMember> others = responding.stream()
                        .filter(other -> !other.equals(target))
                        .toList();
                boolean counted = leader.current(Signal.FOLLOWERS) >= responding.size()
                        || Boolean.TRUE.equals(leader.linkTo(target));
                boolean noSuccessor = target.equals(leader)
                        && others.stream().allMatch(other -> other.signals().isFalse(Signal.CAN_LEAD));
                boolean confirms = !target.signals().isFalse(Signal.CAN_CONFIRM)
                        && leader.current(Signal.CONFIRMATIONS_NEEDED) >= others.size();
                if (target.stopped() && counted) {
                    assertThat(advice.apply(target.name()).reason())
                            .as(target.name())
                            .isNotEqualTo(Reason.ALREADY_DOWN);
                } else if (target.up() && (noSuccessor || confirms)) {
                    assertThat(advice.apply(target.name()).reason())
                            .as(target.name())
                            .isNotEqualTo(Reason.TOLERATED);
                }
            }
        }
    }
}
