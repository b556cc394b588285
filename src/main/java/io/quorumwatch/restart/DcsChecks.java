package io.quorumwatch.restart;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.Stores;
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
        String dcs = Stores.dcsOf(restart.state().plan());
        return (dcs == null ? checkPublished(target) : checkWatched(dcs, target))
                .map(message -> composer.advice(Reason.PROFILE_CONSTRAINT, List.of(target), message));
    }

    /**
     * While the store is proven down, its repair replaces all advice on a running member, except that which protects data. A member that
     * hangs on its store looks like one that needs a restart. A profile with {@code needs-dcs} says itself which members may restart.
     */
    RestartAdvice withStoreFirst(RestartAdvice advice) {
        String store = Stores.of(restart.state().plan());
        boolean protectsData = advice.reason() == Reason.DATA_AT_RISK
                || restart.situations().stream().anyMatch(Situation::urgent);
        boolean needsNoStore = advice.safe() && !restart.policy().needsDcs().isEmpty();
        if (store == null || !health.isDown(store) || protectsData || needsNoStore || !restart.mayRun()) {
            return advice;
        }
        return composer.advice(
                Reason.PROFILE_CONSTRAINT,
                List.of(restart.target().name()),
                restart.state().plan().watched() + " depends on " + store + ", which is down. Repair " + store
                        + " first; `quorumwatch explain " + store
                        + "` says how. Restart no running member until then.");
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
        // After a restore of the DCS, only a restart of Patroni lets it store positions again.
        String wayOut = restart.state().service(restart.now()).fails()
                ? " If the DCS has served for two minutes and the nodes still cannot use it, restart the node that is furthest ahead"
                        + " without approval."
                : "";
        return Optional.of("The DCS has not stored the WAL position of " + Prose.list(trailing)
                + " for more than two loop_wait, so it may reject writes. Without it, stopping " + target
                + " can stop writes. Check that the DCS has free space and no alarm."
                + " This ends when the DCS has current positions again." + wayOut);
    }
}
