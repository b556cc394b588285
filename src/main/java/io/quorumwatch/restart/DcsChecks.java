package io.quorumwatch.restart;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.PublishedPositions;
import java.util.List;
import java.util.Optional;

/** Refuses the restart of a member whose role needs the DCS, while that may not accept writes. Such a DCS can still renew leases. */
record DcsChecks(RestartCase restart, AdviceComposer composer, DcsHealth health) {

    Optional<RestartAdvice> check() {
        if (!restart.policy().needsDcs(restart.target().signals())) {
            return Optional.empty();
        }
        String target = restart.target().name();
        String dcs = DcsHealth.nameIn(restart.state().plan());
        return (dcs == null ? checkPublished(target) : checkWatched(dcs, target))
                .map(message -> composer.advice(Reason.PROFILE_CONSTRAINT, List.of(target), message));
    }

    private Optional<String> checkWatched(String dcs, String target) {
        return Optional.ofNullable(health.doubt(dcs))
                .map(doubt -> "The DCS " + dcs + " is not known to serve (" + doubt + "), and without it, stopping "
                        + target + " can stop writes. Run `quorumwatch explain " + dcs + "`.");
    }

    private Optional<String> checkPublished(String target) {
        List<String> trailing = PublishedPositions.trailing(restart.state(), restart.now());
        if (trailing.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("The DCS has not stored the WAL position of " + Prose.list(trailing)
                + " for more than two loop_wait, so it may reject writes. Without it, stopping " + target
                + " can stop writes. Check that the DCS has free space and no alarm."
                + " This ends when the DCS has current positions again.");
    }
}
