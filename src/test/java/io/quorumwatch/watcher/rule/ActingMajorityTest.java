package io.quorumwatch.watcher.rule;

import static io.quorumwatch.catalogue.Condition.LEADER_CHURN;
import static io.quorumwatch.catalogue.Condition.LEADER_MULTIPLE;
import static io.quorumwatch.catalogue.Condition.PARTITION;
import static io.quorumwatch.catalogue.Condition.QUORUM_LOST;
import static io.quorumwatch.catalogue.Condition.QUORUM_MARGIN;
import static io.quorumwatch.catalogue.Condition.WATCHER_BLIND;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.VerdictState;
import org.junit.jupiter.api.Test;

/** A leader that commits, and could not without a majority, tells of the committee although hardly anybody of it is seen. */
class ActingMajorityTest {

    private double index = 100;

    private void commitsFor(Scene scene, int seconds) {
        for (int second = 0; second < seconds; second++) {
            index++;
            scene.actor(1).says(Signal.MAJORITY_INDEX, index);
            scene.run(1);
        }
    }

    /** One was taken out of the cluster, and what shall take its place has not been started yet. */
    private Scene twoOfFourAreGone() {
        Scene four = Scene.cluster(4);
        commitsFor(four, 10);
        four.actor(3).fails(ScrapeFailure.REFUSED);
        four.actor(4).fails(ScrapeFailure.REFUSED);
        four.actor(1).has(1);
        four.actor(2).has(1);
        return four;
    }

    @Test
    void whoCommitsWithAMajorityHasNoRivalAmongThoseThatAreNotThere() {
        Scene four = twoOfFourAreGone();
        commitsFor(four, 60);
        four.expect(LEADER_MULTIPLE, VerdictState.OK);
        four.expect(LEADER_CHURN, VerdictState.OK);
    }

    @Test
    void whoCommitsNoLongerProvesNothing() {
        Scene four = twoOfFourAreGone();
        commitsFor(four, 30);
        four.run(5);
        four.expectUnknown(LEADER_MULTIPLE, null, "majority-unseen");
        four.expectUnknown(LEADER_CHURN, null, "majority-unseen");
    }

    @Test
    void pagesThatHangMakeTheWatcherBlindAndNotTheCommitteeUnknown() {
        Scene three = Scene.cluster(3);
        commitsFor(three, 10);
        three.actor(2).fails(ScrapeFailure.TIMEOUT);
        three.actor(3).fails(ScrapeFailure.TIMEOUT);
        commitsFor(three, 70);
        three.expect(LEADER_MULTIPLE, VerdictState.OK);
        three.expect(LEADER_CHURN, VerdictState.OK);
        three.expect(QUORUM_LOST, VerdictState.OK);
        three.expectUnknown(PARTITION, null, "member-unseen");
        three.expectFiring(WATCHER_BLIND, Severity.PAGE);
    }

    /** Three of five were taken out, and their hosts are off. */
    @Test
    void whoCommitsHasAMajorityAlsoWhereMostDoNotAnswer() {
        Scene five = Scene.cluster(5);
        commitsFor(five, 10);
        for (int member = 3; member <= 5; member++) {
            five.actor(member).fails(ScrapeFailure.TIMEOUT);
        }
        five.actor(1).has(1);
        five.actor(2).has(1);
        commitsFor(five, 40);
        five.expect(QUORUM_LOST, VerdictState.OK);
        five.expectFiring(QUORUM_MARGIN, Severity.WARNING);
    }
}
