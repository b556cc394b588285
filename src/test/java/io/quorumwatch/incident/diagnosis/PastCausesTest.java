package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.RankedCause;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Two faults at a time are one incident, and whoever reads of it when one of them is over learns of both. */
class PastCausesTest {

    private final Case committee = Case.of(3);

    private Incident news() {
        return Objects.requireNonNull(committee.ledger.evaluate(committee.now()));
    }

    private static List<String> causes(Incident incident) {
        return incident.causes().stream().map(RankedCause::cause).toList();
    }

    /** It was started again at another address: that it had stopped is no part of the story while it cannot be seen to run. */
    @Test
    void whatProvesToHaveBeenAMistakeIsNotTold() {
        committee
                .refuses("m2")
                .bonds(1, "m1", "m3")
                .link("m1", "m2", false)
                .link("m3", "m2", false)
                .passes(12)
                .firesFor("m2", "member-down");
        assertThat(causes(news())).containsExactly("member-stopped");

        committee
                .bonds(2, "m1", "m3")
                .link("m1", "m2", true)
                .link("m3", "m2", true)
                .passes(12);
        assertThat(causes(news())).containsExactly("unknown");
    }

    @Test
    void aResolvedIncidentNamesEveryMemberThatStopped() {
        committee.firesFor("m1", "fsync-slow");
        committee.refuses("m2").bonds(1, "m1", "m3").passes(12).firesFor("m2", "member-down");
        assertThat(news().firstCause().subjects()).containsExactly("m2");
        committee.answers("m2").bonds(2, "m1", "m2", "m3").passes(20).calms("member-down", "m2");
        assertThat(news().resolved()).isFalse();

        committee
                .passes(50)
                .refuses("m3")
                .bonds(1, "m1", "m2")
                .passes(12)
                .firesFor("m3", "member-down")
                .fires("round-stall");
        assertThat(news().severity().pages()).isTrue();
        committee
                .answers("m3")
                .bonds(2, "m1", "m2", "m3")
                .passes(20)
                .calms("member-down", "m3")
                .calms("round-stall", null)
                .calms("fsync-slow", "m1");

        Incident resolved = news();
        assertThat(resolved.resolved()).isTrue();
        assertThat(resolved.firstCause().subjects()).containsExactly("m2", "m3");
    }

    @Test
    void aFailureKeepsItsStartWhenTheAgentRestarts() {
        committee.refuses("m2").bonds(1, "m1", "m3").passes(12).firesFor("m2", "member-down");
        List<IncidentFact> refusing = news().facts().stream()
                .filter(fact -> fact.kind() == IncidentFact.Kind.REFUSING)
                .toList();

        committee.agentRestarts().passes(30).firesFor("m2", "member-down");
        var unused = committee.ledger.evaluate(committee.now());

        assertThat(refusing).hasSize(1).isSubsetOf(committee.ledger.open().facts());
    }

    @Test
    void ofTwoFaultsAtATimeTheOneThatIsOverStaysInTheStory() {
        committee.firesFor("m1", "fsync-slow");
        assertThat(causes(news())).containsExactly("disk-slow");
        committee.refuses("m2").bonds(1, "m1", "m3").passes(5).firesFor("m2", "member-down");
        assertThat(causes(news())).containsExactly("member-stopped", "disk-slow");

        committee.calms("fsync-slow", "m1").passes(1);
        List<RankedCause> later = news().causes();

        assertThat(later.stream().map(RankedCause::cause)).containsExactly("member-stopped", "disk-slow");
        assertThat(later.get(0).next()).contains("start it");
        assertThat(later.get(1).next()).isEqualTo("This fault is not observed now.");
        assertThat(later.get(1).supporting()).anyMatch(fact -> fact.startsWith("earlier: fsync-slow on m1 since"));
        committee.answers("m2").bonds(2, "m1", "m2", "m3").passes(20).calms("member-down", "m2");
        Incident resolved = news();
        assertThat(resolved.resolved()).isTrue();
        assertThat(causes(resolved)).containsExactly("member-stopped", "disk-slow");
    }

    @Test
    void ofTwoMembersWithTheSameFaultBothStayInTheStory() {
        committee.firesFor("m1", "fsync-slow").firesFor("m3", "fsync-slow");
        assertThat(news().firstCause().subjects()).containsExactly("m1", "m3");

        committee.calms("fsync-slow", "m1");

        assertThat(news().causes().stream().map(RankedCause::subjects)).containsExactly(List.of("m3"), List.of("m1"));
        committee.passes(5);
        assertThat(committee.ledger.evaluate(committee.now())).as("no news").isNull();
        assertThat(Objects.requireNonNull(committee.ledger.open()).causes().stream()
                        .map(RankedCause::subjects))
                .containsExactly(List.of("m3"), List.of("m1"));
    }

    @Test
    void membersWhoseFaultsAreOverOneAfterTheOtherAreToldOfTogether() {
        committee.firesFor("m1", "fsync-slow").firesFor("m2", "fsync-slow").firesFor("m3", "fsync-slow");
        assertThat(news().firstCause().subjects()).containsExactly("m1", "m2", "m3");

        committee.calms("fsync-slow", "m1");
        assertThat(news().firstCause().subjects()).containsExactly("m2", "m3");
        committee.passes(5).calms("fsync-slow", "m2");

        assertThat(news().causes().stream().map(RankedCause::subjects))
                .containsExactly(List.of("m3"), List.of("m1", "m2"));
    }
}
