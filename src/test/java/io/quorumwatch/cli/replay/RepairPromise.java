package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Change;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** No repair is approved while another is under way, and no approval can lose the only copy of a write. */
public final class RepairPromise {

    private static final int RESTART_SECONDS = 25;
    private static final Set<String> BLOCK_AN_ELECTION =
            Set.of("lead-change-stuck", "primary-not-replaced", "loading-stuck");

    private RepairPromise() {}

    public static void check(
            ClusterState state, String name, RestartAdvice advice, Incident incident, RecordedRevisions revisions) {
        if (!advice.safe()) {
            return;
        }
        ObservedMember member = state.member(name);
        String approval = name + " at " + incident.at() + ": " + advice.message();
        List<ObservedMember> responding =
                state.members().stream().filter(ObservedMember::up).toList();
        List<ObservedMember> peers = state.members().stream()
                .filter(peer ->
                        !peer.equals(member) && state.membership().voters().contains(peer.name()))
                .toList();

        if (advice.reason().isRepair()) {
            assertThat(peers)
                    .as(approval)
                    // A process that ends soon after its start has crashed.
                    .filteredOn(peer -> starts(state, peer, incident.at(), 30) <= (peer.up() ? 1 : 0))
                    .noneMatch(peer -> isRestarting(peer, incident.at()));
        }
        if (member.up() && !peers.isEmpty() && state.service(incident.at()).fails()) {
            assertThat(state.members())
                    .as("another copy than " + approval)
                    .anyMatch(other ->
                            !other.equals(member) && (other.up() || starts(state, other, incident.at(), 60) > 1));
        }
        assertThat(responding).as(approval).noneMatch(node -> node.signals().isTrue("late-flush-due"));
        assertThat(responding)
                .filteredOn(node -> node.signals().isTrue("consecutive-storage-errors"))
                .flatMap(node -> revisions.unstored(node.name(), incident.at()))
                .as("writes that object storage lacks, despite " + approval)
                .isEmpty();
        if (responding.stream().anyMatch(node -> node.signals().isTrue("storage-gap"))) {
            assertThat(incident.causes())
                    .as(approval)
                    .anyMatch(cause -> BLOCK_AN_ELECTION.contains(cause.cause())
                            && cause.restarts().contains(name));
        }
    }

    private static long starts(ClusterState state, ObservedMember peer, Instant now, int seconds) {
        return state.picture(now).changesSince(now.minusSeconds(seconds)).stream()
                .filter(change ->
                        change instanceof Change.Restarted each && each.member().equals(peer.name()))
                .count();
    }

    private static boolean isRestarting(ObservedMember peer, Instant now) {
        boolean joined = !peer.signals().isFalse(Signal.IN_GROUP);
        Instant since = null;
        if (peer.stopped() && joined && peer.lastSuccess() != null) {
            Instant stoppedAt = peer.connectivity().sameFailureSince();
            boolean hung = peer.failingSince().plusSeconds(RESTART_SECONDS).isBefore(stoppedAt);
            since = hung || peer.signals().isTrue(Signal.DEGRADED) ? stoppedAt : null;
        } else if (peer.up() && !joined) {
            since = peer.lifecycle().startedAt();
        }
        return since != null && now.isBefore(since.plusSeconds(RESTART_SECONDS));
    }
}
