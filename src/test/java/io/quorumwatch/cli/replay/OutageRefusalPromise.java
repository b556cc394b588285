package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Service;
import java.util.Set;
import java.util.stream.Stream;

/** Once a cluster has been down for 30 s, no refusal says only to wait. */
public final class OutageRefusalPromise {

    /** These protect data, or wait for a scrape or for another restart. */
    private static final Set<Reason> STAY =
            Set.of(Reason.DATA_AT_RISK, Reason.NOT_LOOKED_YET, Reason.STALE, Reason.RESERVED, Reason.RESTART_UNDER_WAY);

    private OutageRefusalPromise() {}

    public static void check(ClusterState state, RestartAdvice advice, Incident incident) {
        Service service = state.service(incident.at());
        boolean lasting = service.fails()
                && service.since() != null
                && !incident.at().isBefore(service.since().plusSeconds(30));
        if (lasting && !advice.safe() && !STAY.contains(advice.reason()) && !namesDataOrProgress(state, advice)) {
            assertThat(advice.message())
                    .as("a refusal at " + incident.at())
                    .satisfiesAnyOf(
                            message -> assertThat(message).contains("without approval"),
                            message -> assertThat(message).doesNotContain("This ends", "this ends", "refused until"));
        }
    }

    private static boolean namesDataOrProgress(ClusterState state, RestartAdvice advice) {
        Runbook runbook = Runbook.of(state.plan().catalogue());
        return advice.blocking().stream()
                .anyMatch(name -> state.member(name) == null
                        ? advice.reason() == Reason.CONDITION_TRUE && runbook.isDataAtRisk(name)
                        : advice.reason() == Reason.NOT_CAUGHT_UP && advances(state.member(name)));
    }

    private static boolean advances(ObservedMember member) {
        return member.previousSuccess() != null
                && Stream.of(Signal.COMMIT_INDEX, Signal.APPLIED_INDEX)
                        .anyMatch(index -> member.signals().get(index)
                                > member.previousSuccess().signals().get(index));
    }
}
