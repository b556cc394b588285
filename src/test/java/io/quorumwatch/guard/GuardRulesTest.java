package io.quorumwatch.guard;

import static io.quorumwatch.guard.ClusterModel.Behaviour.BROKEN;
import static io.quorumwatch.guard.ClusterModel.Behaviour.DEAD;
import static io.quorumwatch.guard.ClusterModel.Behaviour.FAILS_CHECKS;
import static io.quorumwatch.guard.ClusterModel.Behaviour.HIDDEN;
import static io.quorumwatch.guard.ClusterModel.Behaviour.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.guard.ClusterModel.Node;
import io.quorumwatch.guard.Decision.Kind;
import io.quorumwatch.guard.PodState.Phase;
import io.quorumwatch.restart.Contribution;
import io.quorumwatch.restart.RestartFacts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Single situations with their reasons. {@link GuardPromisesTest} covers the rest. */
class GuardRulesTest {

    private static final PodState READY = new PodState(Phase.RUNNING, -1);
    private static final Map<String, PodState> ALL_READY = Map.of("0", READY, "1", READY, "2", READY);

    private static Decision decide(RestartFacts advice, String pod) {
        return decide(advice, pod, ALL_READY);
    }

    private static Decision decideWhileUnready(RestartFacts advice, String pod) {
        PodState unready = new PodState(PodState.Phase.RUNNING, 60);
        return decide(advice, pod, Map.of("0", unready, "1", unready, "2", unready));
    }

    private static Decision decide(RestartFacts advice, String pod, Map<String, PodState> pods) {
        Situation situation = new Situation(advice, pods, null, ClusterModel.NOW);
        return new GuardRules(situation)
                .decide(
                        situation.member(pod).orElseThrow(),
                        ClusterModel.workload(Workload.Intent.REPLACE, false),
                        true);
    }

    private static RestartFacts advice(boolean safe, String reason, boolean specific, List<Contribution> members) {
        return new RestartFacts(safe, reason, specific, "Why.", List.of("Unseal it."), 2, members, false, null);
    }

    @Test
    void onlyAServingMemberIsSilenced() {
        assertThat(ClusterModel.of(SOUND, SOUND, SOUND).decide(0).kind()).isEqualTo(Kind.PLANNED);
        assertThat(ClusterModel.of(DEAD, SOUND, SOUND).decide(0).kind()).isEqualTo(Kind.IN_TURN);
    }

    @Test
    void anApprovalCarriesTheWarningsOfTheAdvice() {
        List<Contribution> members =
                ClusterModel.of(SOUND, SOUND, SOUND).advice(0).members();

        assertThat(decide(advice(true, "tolerated", false, members), "0"))
                .isEqualTo(new Decision(Kind.PLANNED, "tolerated", List.of("Unseal it.")));
    }

    @Test
    void withTwoMembersOnADeadNodeTheSurvivorsRefusalNamesOneThatMayGo() {
        ClusterModel cluster = ClusterModel.of(SOUND, DEAD, DEAD);

        assertThat(cluster.decide(0).reason()).isEqualTo("survivor");
        assertThat(cluster.named(0)).isEqualTo(1);
        assertThat(cluster.decide(1).reason()).isEqualTo("serves-nobody");
    }

    /** An agent of 0.6.0, which may watch the cluster in a fleet, gives this approval. */
    @Test
    void noApprovalBypassesTheProtectionOfASurvivor() {
        ClusterModel cluster = ClusterModel.of(SOUND, DEAD, DEAD);
        RestartFacts approval =
                advice(true, "repairs-member", false, cluster.advice(0).members());

        assertThat(decideWhileUnready(approval, "0").reason()).isEqualTo("survivor");
    }

    @Test
    void aRefusalThatProtectsDataHoldsAPodThatServesNobody() {
        List<Contribution> members =
                ClusterModel.of(SOUND, DEAD, DEAD).advice(1).members();

        assertThat(decideWhileUnready(advice(false, "profile-constraint", true, members), "1")
                        .reason())
                .isEqualTo("serves-nobody");
        assertThat(decideWhileUnready(advice(false, "data-at-risk", true, members), "1"))
                .isEqualTo(Decision.refuse("data-at-risk", "Why."));
    }

    @Test
    void aSurvivorOfMissingPodsGoesOnlyInARollout() {
        ClusterModel.Node missing = ClusterModel.Node.running(DEAD).in(PodState.Phase.MISSING);
        ClusterModel cluster =
                ClusterModel.of(SOUND, DEAD, DEAD).with(1, missing).with(2, missing);

        assertThat(cluster.evict(0).reason()).isEqualTo("survivor");
        assertThat(cluster.decide(0).reason()).isEqualTo("serves-nobody");
    }

    @Test
    void aSurvivorIsCalledSoFromTheStart() {
        ClusterModel cluster =
                ClusterModel.of(SOUND, DEAD, DEAD).with(0, Node.running(SOUND).lasting(false));

        assertThat(cluster.decide(0).reason()).isEqualTo("survivor");
    }

    @Test
    void aVoterWithoutAPodGetsAStepOtherThanTheOverride() {
        ClusterModel cluster = ClusterModel.of(SOUND, SOUND, SOUND, DEAD)
                .with(3, Node.running(DEAD).in(Phase.MISSING));

        assertThat(cluster.decide(0).messages())
                .singleElement()
                .asString()
                .contains("can stop the cluster", "restore or remove the voters");
    }

    @Test
    void aTerminatingPodNeverStaysEvenAfterItsGracePeriod() {
        ClusterModel cluster = ClusterModel.of(SOUND, SOUND, SOUND);

        assertThat(cluster.with(2, Node.running(SOUND).in(Phase.TERMINATING))
                        .decide(1)
                        .reason())
                .isEqualTo("terminating");
        assertThat(cluster.with(2, Node.running(SOUND).in(Phase.OVERDUE))
                        .decide(1)
                        .reason())
                .isEqualTo("majority-at-risk");
    }

    @Test
    void theGuardsReservationYieldsAfterAMinuteButAnOperatorsDoesNot() {
        ClusterModel sealed = ClusterModel.of(BROKEN, BROKEN, BROKEN);

        assertThat(sealed.reserved(2, GuardRules.HOLDER, 59).decide(1).reason()).isEqualTo("reserved");
        assertThat(sealed.reserved(2, GuardRules.HOLDER, 60).decide(1).allowed())
                .isTrue();
        assertThat(sealed.reserved(2, "alice", 60).decide(1).reason()).isEqualTo("reserved");
    }

    @Test
    void aRefusalAboutTheMembersOwnRoleHoldsAlthoughItFailsItsChecks() {
        List<Contribution> members =
                ClusterModel.of(FAILS_CHECKS, SOUND, SOUND).advice(0).members();

        assertThat(decide(advice(false, "no-successor", true, members), "0").reason())
                .isEqualTo("no-successor");
        assertThat(decide(advice(false, "condition-true", false, members), "0").reason())
                .isEqualTo("serves-nobody");
    }

    @Test
    void anAgentThatStaysBlindSaysThatItUsesReadiness() {
        assertThat(ClusterModel.of(HIDDEN, HIDDEN, HIDDEN).decide(0).messages())
                .singleElement()
                .asString()
                .contains("readiness");
        List<String> pods = List.of("0", "1", "2");
        assertThat(decide(Situation.withoutAdvice("down", 59, pods, 3), "0").allowed())
                .isFalse();
        assertThat(decide(Situation.withoutAdvice("down", 60, pods, 3), "0").reason())
                .isEqualTo("blind");
    }

    @Test
    void anAgentOnTheMinoritySideDoesNotTakeTheReadyMajorityForDead() {
        List<Contribution> seen = ClusterModel.of(SOUND, DEAD, DEAD).advice(1).members();

        assertThat(decide(advice(false, "condition-true", false, seen), "1").reason())
                .isEqualTo("majority-at-risk");
    }
}
