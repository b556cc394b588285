package io.quorumwatch.restart;

import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.Optional;

/** Says to pause writes before a member starts, where that start puts writes at risk. In an outage, the start comes first. */
record StartPause(ClusterState state, Instant now) {

    Optional<String> before(String name) {
        Declarations.StartPause pause =
                Declarations.of(state.plan().catalogue()).startPause();
        ObservedMember member = state.member(name);
        if (pause == null || member == null || member.up() || state.service(now).fails()) {
            return Optional.empty();
        }
        ObservedMember leader = state.soleLeader(now);
        boolean risky = leader != null
                && !leader.equals(member)
                && !leader.stopped()
                && leader.signals().get(pause.signal()) > 0;
        return risky ? Optional.of(state.plan().text().render(pause.message(), name)) : Optional.empty();
    }
}
