package io.quorumwatch.restart;

import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.util.List;
import java.util.Optional;

/**
 * An etcd member that stopped with a full database raises NOSPACE for the whole cluster when it starts. A cluster that accepts no writes
 * has nothing to lose by that, and may need its vote.
 */
record FullDatabase(RestartCase restart, AdviceComposer composer) {

    /** For a member that is known to be down. */
    Optional<RestartAdvice> checkStart() {
        ClusterState state = restart.state();
        ObservedMember target = restart.target();
        if (!target.signals().isTrue(SignalNames.DATABASE_AT_QUOTA)
                || !state.service(restart.now()).serves()
                || state.members().stream()
                        .anyMatch(member -> member.up() && member.status().alarmed())) {
            return Optional.empty();
        }
        return Optional.of(composer.advice(
                Reason.PROFILE_CONSTRAINT,
                List.of(target.name()),
                target.name()
                        + " stopped with its database at the quota, so its start can raise NOSPACE and stop all writes. "
                        + Declarations.of(state.plan().catalogue()).fullDatabaseRepair(),
                "The agent cannot see that repair, so then start it without approval."));
    }
}
