package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.catalogue.runbook.Cause.MEMBER_NEVER_JOINED;
import static io.quorumwatch.catalogue.runbook.Cause.MEMBER_STOPPED;

import io.quorumwatch.bus.Signal;
import org.junit.jupiter.api.Test;

/** A member that was removed from its etcd cluster ends itself; to start it again is no advice. */
class RemovalTest {

    private static final String REMOVED = "m3 was removed from the cluster: the leader no longer lists it";

    /** Three members of a system that keeps a list of them. */
    private static Case listed() {
        return Case.etcd(3)
                .link("m1", "m2", true)
                .link("m1", "m3", true)
                .link("m2", "m1", true)
                .link("m2", "m3", true);
    }

    private static Case stops(Case committee) {
        return committee
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .link("m1", "m3", false)
                .link("m2", "m3", false)
                .passes(10)
                .firesFor("m3", "member-down");
    }

    @Test
    void whomTheLeaderDoesNotCountAnyMoreWasRemoved() {
        stops(listed().signal(Signal.COMMITTEE_SIZE, 3, "m1").passes(30).signal(Signal.COMMITTEE_SIZE, 2, "m1"))
                .ranking()
                .knows(MEMBER_STOPPED, REMOVED)
                .advises(MEMBER_STOPPED, "--lost m3");
    }

    /** {@code member remove}, then {@code member add} of another one, which has not been started yet. */
    @Test
    void whoeverWasRemovedStaysSoWhenAnotherOneTakesItsPlace() {
        stops(listed().signal(Signal.COMMITTEE_SIZE, 3, "m1").passes(30).signal(Signal.COMMITTEE_SIZE, 2, "m1"))
                .signal(Signal.COMMITTEE_SIZE, 3, "m1")
                .passes(20)
                .ranking()
                .advises(MEMBER_STOPPED, "take m3 out of the agent's configuration");
    }

    @Test
    void whomTheLeaderStillCountsIsToBeStarted() {
        stops(listed().signal(Signal.COMMITTEE_SIZE, 3, "m1").passes(30))
                .ranking()
                .saysNothingOf("etcdctl")
                .advises(MEMBER_STOPPED, "then start it");
    }

    @Test
    void whereNobodyLeadsWhoeverStoppedIsToBeStarted() {
        listed().passes(30)
                .refuses("m1", "m2", "m3")
                .passes(10)
                .firesFor("m3", "member-down")
                .ranking()
                .saysNothingOf("etcdctl")
                .advises(MEMBER_STOPPED, "then start it");
    }

    /** Versions before 3.6 do not count their members. */
    @Test
    void whereNobodyIsCountedTheAdviceIsRightInBothCases() {
        stops(listed().passes(30))
                .ranking()
                .saysNothingOf(REMOVED)
                .advises(MEMBER_STOPPED, "then start it. If `etcdctl member list` does not show it");
    }

    /** The two that the leader counts beside itself may be any two of three. */
    @Test
    void whereAnotherOneIsMissingTooNobodyKnowsWhoWasRemoved() {
        Case five = Case.etcd(5).passes(30);
        five.signal(Signal.COMMITTEE_SIZE, 4, "m1")
                .refuses("m4", "m5")
                .bonds(2, "m1", "m2", "m3")
                .passes(10)
                .firesFor("m4", "member-down")
                .firesFor("m5", "member-down")
                .ranking()
                .saysNothingOf("was removed from the cluster: its leader")
                .advises(MEMBER_STOPPED, "If `etcdctl member list` does not show it");
    }

    @Test
    void oneThatWasNeverSeenMayHaveBeenRemovedBefore() {
        Case.etcd(3)
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .signal(Signal.COMMITTEE_SIZE, 2, "m1")
                .passes(30)
                .firesFor("m3", "member-down")
                .ranking()
                .saysNothingOf(REMOVED)
                .advises(MEMBER_NEVER_JOINED, "whether `etcdctl member list` shows it");
    }

    /** Netsy and zksync find nobody by gossip either, and have no such list. */
    @Test
    void aSystemWithoutAListOfMembersIsNotAskedForIt() {
        stops(Case.without("netsy", 3).passes(30))
                .ranking()
                .saysNothingOf("etcdctl")
                .advises(MEMBER_STOPPED, "then start it");
        Case.without("netsy", 3)
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .passes(30)
                .firesFor("m3", "member-down")
                .ranking()
                .saysNothingOf("etcdctl")
                .advises(MEMBER_NEVER_JOINED, "whether m3 is running")
                .advises(MEMBER_STOPPED, "then start it");
    }

    @Test
    void aCommitteeThatFindsItselfRemovesNobody() {
        Case.of(3)
                .signal(Signal.COMMITTEE_SIZE, 2, "m1")
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .passes(10)
                .firesFor("m3", "member-down")
                .ranking()
                .saysNothingOf("etcdctl")
                .saysNothingOf(REMOVED);
    }
}
