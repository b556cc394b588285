package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Whoever reads that there is nothing to do does nothing: it must be true for as long as it is said. */
class AftermathTest {

    private final Case committee = Case.of(5);

    private RankedCause first() {
        var unused = committee.ledger.evaluate(committee.now());
        Incident open = committee.ledger.open();
        return Objects.requireNonNull(open).firstCause();
    }

    private void wakesAfterItStoodStill() {
        committee.isSilent("m1").bonds(3, "m2", "m3", "m4", "m5").leads("m2").passes(20);
        committee.firesFor("m1", "member-down");
        assertThat(first().cause()).isEqualTo("member-frozen");
        committee.answers("m1").bonds(4, "m2", "m3", "m4", "m5").passes(2);
        assertThat(first().recovered()).isTrue();
        assertThat(first().next()).matches("Run `quorumwatch status .*` to see whether each \\w+ serves.");
    }

    @Test
    void whatBeginsAfterACauseIsOverIsNotWaitedFor() {
        wakesAfterItStoodStill();
        committee.passes(3).fires("history-rewritten");

        assertThat(first().cause()).isEqualTo("member-frozen");
        assertThat(first().next()).doesNotContain("to see whether each").contains("Save the logs of all servers");
    }

    @Test
    void aMemberThatStandsStillOnceMoreIsGivenItsTimeAgain() {
        wakesAfterItStoodStill();
        committee.passes(60);
        committee.isSilent("m1").bonds(3, "m2", "m3", "m4", "m5").passes(20).fires("round-stall");
        assertThat(first().next()).contains("restart m1");

        committee.answers("m1").bonds(4, "m2", "m3", "m4", "m5").passes(2);

        assertThat(first().next()).doesNotContain("restart m1");
    }

    @Test
    void aLinkThatIsMissingAmongOthersNowIsNeitherOverNorAllThereIs() {
        committee.bonds(3, "m1", "m2").passes(12).lacks("m1->m2").passes(20);
        assertThat(first().cause()).isEqualTo("link-cut");

        committee.bonds(2, "m1", "m2").bonds(2, "m3", "m4", "m5").passes(5);

        assertThat(first().cause()).isEqualTo("network-partition");
        assertThat(first().next()).doesNotContain("to see whether each").contains("m1->m2");
    }

    @Test
    void anotherMemberThatStopsAfterTheAgentBeganAnewIsNamed() {
        committee.refuses("m1").bonds(3, "m2", "m3", "m4", "m5").leads("m2").passes(10);
        committee.firesFor("m1", "member-down");
        assertThat(first().subjects()).containsExactly("m1");
        committee.agentRestarts().passes(25);
        assertThat(first().subjects()).containsExactly("m1");

        committee.refuses("m3").bonds(2, "m2", "m4", "m5").passes(10).firesFor("m3", "member-down");

        assertThat(first().cause()).isEqualTo("member-stopped");
        assertThat(Objects.requireNonNull(committee.ledger.open()).causes())
                .as("the other one is not forgotten, and had been there")
                .anyMatch(cause -> cause.subjects().contains("m3"))
                .anyMatch(cause -> cause.subjects().contains("m1"))
                .noneMatch(cause -> cause.cause().equals("member-never-joined"));
    }
}
