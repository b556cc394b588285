package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.member.Serving;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** A degraded member that is kept for its clients hides no outage, and never makes up the majority for a restart. */
public final class UsableMemberPromise {

    private UsableMemberPromise() {}

    public static void check(ClusterState state, Function<String, RestartAdvice> advice) {
        Instant now = state.reading().answeredAt();
        List<ObservedMember> degraded = state.members().stream()
                .filter(member -> state.readiness(member.name(), now).ready()
                        && !state.serving(member.name(), now).serves())
                .toList();
        for (ObservedMember member : degraded) {
            checkMember(state, member, now);
        }
        if (!degraded.isEmpty()) {
            checkRestarts(state, advice, now);
            if (state.members().stream()
                    .allMatch(member -> state.serving(member.name(), now).fails())) {
                assertThat(state.service(now).serves())
                        .as("the cluster serves at %s", now)
                        .isFalse();
            }
        }
    }

    private static void checkMember(ClusterState state, ObservedMember member, Instant now) {
        String what = member.name() + " is ready at " + now;
        assertThat(state.readiness(member.name(), now).degraded())
                .as(what)
                .isEqualTo(state.serving(member.name(), now).reason())
                .isNotIn(Serving.Reason.STARTING, Serving.Reason.LEARNER);
        assertThat(member.outageChecks()).as(what).isEmpty();
        if (!member.reachable(now)) {
            assertThat(member.checks()).as(what).anyMatch(ClientCheck::passed);
        }
        boolean hasReplicas = state.plan().catalogue().has("read-replicas");
        boolean leads = member.signals().isTrue(Signal.LEADS);
        if (leads || !hasReplicas) {
            assertThat(state.service(now).fails()).as("%s, in an outage", what).isFalse();
        }
        if (leads && hasReplicas) {
            assertThat(state.soleLeader(now))
                    .as("%s, beside another primary", what)
                    .isIn(null, member);
        }
    }

    /** The guard follows the same advice. */
    private static void checkRestarts(ClusterState state, Function<String, RestartAdvice> advice, Instant now) {
        int needed = state.plan().needsQuorum() ? state.membership().majority() : 1;
        for (String target : state.membership().voters()) {
            long others = state.membership().voters().stream()
                    .filter(voter ->
                            !voter.equals(target) && state.serving(voter, now).serves())
                    .count();
            if (others < needed) {
                assertThat(advice.apply(target).reason())
                        .as("restart of %s at %s", target, now)
                        .isNotEqualTo(Reason.TOLERATED);
            }
        }
    }
}
