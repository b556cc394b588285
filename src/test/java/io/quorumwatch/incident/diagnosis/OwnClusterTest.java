package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.bus.Likelihood.LIKELY;
import static io.quorumwatch.bus.Likelihood.VERY_LIKELY;
import static io.quorumwatch.catalogue.runbook.Cause.NETWORK_PARTITION;
import static io.quorumwatch.catalogue.runbook.Cause.WRONG_GROUP;

import io.quorumwatch.bus.Signal;
import org.junit.jupiter.api.Test;

/** A member of etcd whose data were deleted, and that was started with nobody but itself in its initial cluster. */
class OwnClusterTest {

    private static Case m3LosesItsBonds() {
        return Case.etcd(3)
                .link("m1", "m2", true)
                .link("m1", "m3", true)
                .link("m2", "m1", true)
                .link("m2", "m3", true)
                .passes(30)
                .bonds(0, "m3")
                .bonds(1, "m1", "m2")
                .link("m1", "m3", false)
                .link("m2", "m3", false);
    }

    @Test
    void whoeverLeadsWithoutABondForLongLeadsAClusterOfItsOwn() {
        m3LosesItsBonds()
                .restarts("m3")
                .leads("m1", "m3")
                .passes(15)
                .fires("leader-multiple")
                .parts("[2, 1]")
                .ranking()
                .begins(WRONG_GROUP, VERY_LIKELY, "m3")
                .guesses(WRONG_GROUP)
                .doesNotName(NETWORK_PARTITION);
    }

    @Test
    void whoeverCountsItselfOnlyIsKnownAtOnce() {
        m3LosesItsBonds()
                .restarts("m3")
                .leads("m1", "m3")
                .signal(Signal.COMMITTEE_SIZE, 1, "m3")
                .passes(2)
                .fires("leader-multiple")
                .ranking()
                .begins(WRONG_GROUP, VERY_LIKELY, "m3")
                .knows(WRONG_GROUP, "of which it is the only member")
                .proves(WRONG_GROUP)
                .advises(WRONG_GROUP, "--lost m3");
    }

    @Test
    void aLeaderThatWasCutOffAMomentAgoStillSaysThatItLeads() {
        m3LosesItsBonds()
                .leads("m1", "m3")
                .passes(3)
                .fires("leader-multiple")
                .ranking()
                .doesNotName(WRONG_GROUP);
    }

    @Test
    void whoeverIsCutOffDoesNotLead() {
        m3LosesItsBonds()
                .passes(15)
                .parts("[2, 1]")
                .ranking()
                .begins(NETWORK_PARTITION, LIKELY, "m3")
                .doesNotName(WRONG_GROUP);
    }
}
