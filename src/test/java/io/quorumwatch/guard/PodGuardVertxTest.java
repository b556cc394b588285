package io.quorumwatch.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.guard.SimulatedKubernetes.Revision;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
@Tag("slow")
class PodGuardVertxTest {

    private static final String COLLECTOR = "system:serviceaccount:kube-system:generic-garbage-collector";
    private static final String STATEFUL_SET = "system:serviceaccount:kube-system:statefulset-controller";

    private SimulatedCluster cluster;

    @BeforeEach
    void start(Vertx vertx, @TempDir Path directory) throws Exception {
        cluster = new SimulatedCluster(vertx, directory, 3, 0);
    }

    private void drain(int pod, int seconds) throws Exception {
        for (int passed = 0; passed < seconds; passed += 5) {
            cluster.evict(pod);
            cluster.pass(5);
        }
    }

    private void replaceWith(Revision revision) throws Exception {
        cluster.kubernetes.revision = revision;
        assertThat(cluster.evict(2).allowed()).isTrue();
        cluster.pass(16);
        assertThat(cluster.unsilenced()).isEmpty();
    }

    private String refusal(int pod) throws Exception {
        Decision decision = cluster.dryRun(pod);
        assertThat(decision.allowed()).isFalse();
        return decision.reason() + ": " + decision.messages().get(0);
    }

    @Test
    void retriesDoNotExtendATurnAndEachRefusalSaysWhenItEnds() throws Exception {
        cluster.budget.add(0);
        drain(0, 15);
        assertThat(refusal(1)).startsWith("reserved").contains("ends at 2026-01-01T00:00:35Z");

        drain(0, 5);
        assertThat(cluster.dryRun(1).allowed()).isTrue();
        assertThat(cluster.evict(0).messages().get(0))
                .contains("kubectl get pdb -n storage", "until 2026-01-01T00:01:05Z");

        cluster.pass(29);
        assertThat(cluster.evict(0).reason()).isEqualTo("approval-unused");
        cluster.pass(1);
        assertThat(cluster.evict(0).allowed()).isTrue();
    }

    @Test
    void anUnusedApprovalEndsAlthoughItsGuardWasReplaced() throws Exception {
        cluster.budget.add(0);
        drain(0, 5);
        cluster.reload();
        cluster.pass(15);

        assertThat(cluster.dryRun(1).allowed()).isTrue();
    }

    @Test
    void aPodThatABudgetHoldsCanStillBeDeleted() throws Exception {
        cluster.budget.add(0);
        drain(0, 15);

        assertThat(cluster.delete(0, "alice").allowed()).isTrue();
        cluster.pass(10);
        assertThat(refusal(1)).startsWith("reserved");
    }

    @Test
    void aCrashUnderAnUnusedApprovalIsNotSilenced() throws Exception {
        cluster.budget.add(0);
        drain(0, 5);
        cluster.etcd.server(0).stop();
        cluster.pass(12);

        assertThat(cluster.silences()).isEmpty();
        assertThat(cluster.unsilenced()).isNotEmpty();
    }

    @Test
    void anOverriddenPodThatABudgetHoldsIsNotReliedOn() throws Exception {
        cluster.budget.add(0);
        cluster.kubernetes.patch(0, "/metadata/annotations", "{quorumwatch.io/allow-deletion: 'true'}");
        cluster.pass(1);
        drain(0, 40);

        assertThat(refusal(1)).startsWith("majority-at-risk");
    }

    @Test
    void aReplacementThatIsStartingNeedsNoRepair() throws Exception {
        replaceWith(Revision.SOUND);

        assertThat(refusal(1)).startsWith("reserved").doesNotContain("kubectl");
    }

    @Test
    void aCrashingReplacementEndsTheSilenceForGoodAndIsTheReasonForRefusals() throws Exception {
        replaceWith(Revision.CRASHES);
        cluster.pass(2);
        assertThat(cluster.unsilenced()).isNotEmpty();
        assertThat(refusal(1))
                .startsWith("replacement-failed")
                .contains("exit code 1, CrashLoopBackOff", "kubectl logs -n storage etcd-2")
                .doesNotContain("delete");

        assertThat(cluster.delete(2, "alice").allowed()).isTrue();
        cluster.pass(5);
        assertThat(cluster.silences()).isEmpty();
    }

    @Test
    void aMemberThatItsHookRemovedIsNotifiedWhenItsReplacementCrashes() throws Exception {
        cluster.kubernetes.revision = Revision.CRASHES;
        assertThat(cluster.evict(2).allowed()).isTrue();
        cluster.etcd.remove(2);
        cluster.pass(16);
        assertThat(cluster.unsilenced()).isEmpty();

        cluster.pass(5);
        assertThat(cluster.unsilenced())
                .flatMap(Incident::conditions)
                .map(IncidentCondition::subject)
                .contains("etcd-2");
    }

    @Test
    void deletingAReplacementIsAdvisedOnlyAfterItsTemplateHasChanged() throws Exception {
        replaceWith(Revision.NEVER_JOINS);
        cluster.pass(90);
        assertThat(refusal(1))
                .contains("etcd-2 does not serve. Next step: ", "Read the end of the log of etcd-2")
                .doesNotContain("delete");

        cluster.kubernetes.revision = Revision.SOUND;
        assertThat(refusal(1)).contains("kubectl delete pod -n storage etcd-2");
    }

    @Test
    void aReplacementMayBeUnschedulableForAMinute() throws Exception {
        replaceWith(Revision.UNSCHEDULABLE);
        cluster.pass(59);
        assertThat(cluster.unsilenced()).isEmpty();

        cluster.pass(8);
        assertThat(cluster.unsilenced())
                .last()
                .extracting(each -> each.firstCause().cause())
                .isEqualTo("pod-pending");
    }

    @Test
    void aPodThatWaitsForItsCordonedNodeIsSilentUntilItsReservationEnds() throws Exception {
        cluster.kubernetes.cordoned = true;
        replaceWith(Revision.UNSCHEDULABLE);
        cluster.pass(570);
        assertThat(cluster.unsilenced()).isEmpty();
        assertThat(refusal(1)).startsWith("reserved").contains("Uncordon").doesNotContain("repair");

        cluster.pass(30);
        assertThat(cluster.unsilenced()).isNotEmpty();
    }

    @Test
    void aReplacementThatStaysOutsideItsGroupEndsTheSilenceAfterAMinute() throws Exception {
        replaceWith(Revision.NEVER_JOINS);
        cluster.pass(55);
        assertThat(cluster.silences()).isNotEmpty();

        cluster.pass(15);
        assertThat(cluster.silences()).isEmpty();
        assertThat(cluster.unsilenced()).isNotEmpty();
    }

    @Test
    void anEvictionThatABudgetWillRefuseReservesNothing() throws Exception {
        cluster.kubernetes.budget.add(0);

        assertThat(cluster.evict(0).messages()).singleElement().asString().contains("disruption budget primary");
        assertThat(cluster.reservations().recent("kv")).isEmpty();
        assertThat(cluster.delete(0, "alice").allowed()).isTrue();
    }

    @Test
    void orphansAreProtectedFromPeopleDrainsAndKubernetes() throws Exception {
        cluster.kubernetes.orphan();
        cluster.pass(1);
        assertThat(cluster.evict(2).allowed()).isTrue();
        cluster.pass(20);

        assertThat(cluster.evict(1).reason()).isEqualTo("majority-at-risk");
        assertThat(cluster.delete(1, "system:serviceaccount:kube-system:node-controller")
                        .allowed())
                .isFalse();
        assertThat(refusal(1)).contains("Its StatefulSet is gone");
        cluster.kubernetes.cordoned = true;
        assertThat(cluster.delete(1, ScriptedOperator.USER).allowed()).isFalse();
        cluster.kubernetes.cordoned = false;
        cluster.kubernetes.replicas.put("etcd", 3);
        assertThat(refusal(1)).as("a new StatefulSet adopts them").startsWith("majority-at-risk");
    }

    @Test
    void aReservationEndsWhenNothingCanRecreateItsPod() throws Exception {
        assertThat(cluster.evict(2).allowed()).isTrue();
        cluster.kubernetes.orphan();
        cluster.pass(5);

        assertThat(cluster.reservations().active("kv", cluster.clock.wall())).isEmpty();
    }

    @Test
    void aRemovedMemberThatStillRunsIsScaledAwayAtOnceAndSilently(Vertx vertx, @TempDir Path directory)
            throws Exception {
        cluster = new SimulatedCluster(vertx, directory, 5, 0);
        cluster.etcd.server(4).behaviour = ClusterModel.Behaviour.BROKEN;
        cluster.pass(3);
        assertThat(refusal(4)).startsWith("recently-failed");

        cluster.kubernetes.replicas.put("etcd", 4);
        assertThat(cluster.delete(4, STATEFUL_SET))
                .isEqualTo(new Decision(Decision.Kind.PLANNED, "scaled-away", List.of()));
    }

    /** The caller is refused once while etcd-1 hangs. */
    private void refuseAndRecover(String user) throws Exception {
        cluster.etcd.server(1).behaviour = ClusterModel.Behaviour.DEAD;
        cluster.pass(70);
        Decision decision = user == null ? cluster.evict(2) : cluster.delete(2, user);
        assertThat(decision.kind()).isEqualTo(Decision.Kind.REFUSED);
        cluster.pass(130);
        cluster.etcd.server(1).behaviour = ClusterModel.Behaviour.SOUND;
        cluster.pass(115);
        assertThat(cluster.stalled()).isEmpty();
        cluster.pass(105);
    }

    @Test
    void aRolloutThatSleepsAfterTheRepairIsReportedUntilItResumes() throws Exception {
        cluster.kubernetes.revision = Revision.NEVER_JOINS;
        refuseAndRecover(STATEFUL_SET);
        assertThat(cluster.stalled())
                .singleElement()
                .asString()
                .contains("kubectl annotate statefulset -n storage etcd ");

        assertThat(cluster.delete(2, STATEFUL_SET).allowed()).isTrue();
        cluster.pass(1);
        assertThat(cluster.stalled()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        ScriptedOperator.USER + ", false, restart it",
        ", true, Drain the node node again",
        ", false,",
        STATEFUL_SET + ", false,"
    })
    void aRemovalIsReportedAsStalledUnlessItsDrainOrRolloutWasUndone(String user, boolean cordoned, String step)
            throws Exception {
        cluster.kubernetes.cordoned = cordoned;
        refuseAndRecover(user);

        assertThat(cluster.stalled()).hasSize(step == null ? 0 : 1).allMatch(each -> each.contains(step));
    }

    private void expectAWarningAfterAMinute() throws Exception {
        assertThat(cluster.evict(2).allowed()).isTrue();
        cluster.pass(55);
        assertThat(cluster.unsilenced()).isEmpty();

        cluster.pass(15);
        assertThat(cluster.unsilenced())
                .last()
                .extracting(each -> each.firstCause().cause())
                .isEqualTo("member-stopped");
    }

    @Test
    void aReplacementThatIsNeverCreatedEndsTheSilence() throws Exception {
        cluster.kubernetes.rejectsPods = true;

        expectAWarningAfterAMinute();
        assertThat(refusal(1)).contains("It has no pod", "kubectl events -n storage");
    }

    @Test
    void aFinalizerThatKeepsThePodEndsTheSilenceAndIsNamed() throws Exception {
        cluster.kubernetes.patch(2, "/metadata/finalizers", "[example.org/hold]");

        expectAWarningAfterAMinute();
        assertThat(refusal(1)).contains("finalizers example.org/hold").doesNotContain("delete");
    }

    @Test
    void aSlowShutdownAndASlowStartAreSilentAndNeedNoRepair() throws Exception {
        cluster.kubernetes.secondsToStop = 90;
        cluster.kubernetes.secondsToStart = 120;
        assertThat(cluster.evict(2).allowed()).isTrue();
        cluster.pass(200);
        assertThat(refusal(1)).contains("etcd-2 is still starting").doesNotContain("repair");

        cluster.pass(60);
        assertThat(cluster.dryRun(1).allowed()).isTrue();
        assertThat(cluster.unsilenced()).isEmpty();
    }

    @Test
    void aMemberThatReturnsUnderAnAlarmFulfilsItsReservation() throws Exception {
        assertThat(cluster.evict(2).allowed()).isTrue();
        cluster.etcd.alarms.add(new MemberStatus.Alarm(MemberStatus.AlarmType.NO_SPACE, "etcd-0", false));
        cluster.pass(10);
        assertThat(cluster.reservations().active("kv", cluster.clock.wall())).isPresent();

        cluster.pass(20);
        assertThat(cluster.serves("kv", "etcd-2")).isFalse();
        assertThat(cluster.reservations().active("kv", cluster.clock.wall())).isEmpty();
    }

    @Test
    void scalingInAfterTheRemovalOfAnotherMemberAdvisesNoFurtherRemovalOfVoters() throws Exception {
        cluster.etcd.remove(1);
        cluster.pass(1);
        cluster.etcd.server(1).stop();
        cluster.kubernetes.replicas.put("etcd", 2);
        cluster.pass(70);

        assertThat(refusal(2))
                .contains("first add one", "etcd-1", "restore replicas")
                .doesNotContain("remove the voters");
    }

    @ParameterizedTest
    @CsvSource({"0, 20, true", "0, 45, false", "1, 20, false"})
    void aFollowerHasHalfAMinuteToFindTheSuccessorOfAnApprovedLeader(int evicted, int seconds, boolean silent)
            throws Exception {
        cluster.kubernetes.secondsToStart = 1;
        assertThat(cluster.evict(evicted).allowed()).isTrue();
        cluster.pass(2);
        cluster.etcd.server(2).lostLeader = true;
        cluster.pass(seconds);
        cluster.etcd.server(2).lostLeader = false;
        cluster.pass(40);

        assertThat(cluster.unsilenced().isEmpty())
                .as("%s", cluster.unsilenced())
                .isEqualTo(silent);
    }

    @Test
    void anotherMembersFailureEndsTheSilence() throws Exception {
        replaceWith(Revision.UNSCHEDULABLE);
        cluster.etcd.server(1).stop();
        cluster.pass(15);

        assertThat(cluster.unsilenced())
                .last()
                .satisfies(incident -> assertThat(incident.conditions())
                        .filteredOn(IncidentCondition::unplanned)
                        .map(IncidentCondition::subject)
                        .contains("etcd-1", "etcd-2"));
    }

    @Test
    void aVoterThatIsScaledAwayWithoutItsRemovalIsNotifiedAndHoldsNoReservation() throws Exception {
        cluster.kubernetes.replicas.put("etcd", 2);
        assertThat(cluster.delete(2, "controller").allowed()).isTrue();
        cluster.pass(15);

        assertThat(refusal(1)).startsWith("majority-at-risk");
        assertThat(cluster.unsilenced()).isNotEmpty();
    }

    @Test
    void withOneStatefulSetForEachMemberOnlyDeletingAllEndsTheCluster() throws Exception {
        cluster.kubernetes.moveToOwnStatefulSet(1, "second");
        cluster.kubernetes.moveToOwnStatefulSet(2, "third");
        cluster.kubernetes.replicas.keySet().retainAll(Set.of("etcd"));
        cluster.pass(1);

        assertThat(cluster.delete(2, COLLECTOR).reason()).isEqualTo("tolerated");
        cluster.pass(15);
        assertThat(cluster.delete(1, COLLECTOR).reason()).isEqualTo("majority-at-risk");

        cluster.kubernetes.replicas.clear();
        assertThat(cluster.delete(1, COLLECTOR).reason()).isEqualTo("workload-ending");
    }

    @ParameterizedTest
    @CsvSource({"0, statefulset-scaled-to-zero", ", statefulset-deleted"})
    void aShutdownPagesWithItsCauseAndWithoutEarlierWarnings(Integer replicas, String cause) throws Exception {
        cluster.kubernetes.replicas.compute("etcd", (name, before) -> replicas);
        for (int pod = 2; pod >= 0; pod--) {
            assertThat(cluster.delete(pod, "controller").reason()).isEqualTo("workload-ending");
            cluster.pass(15);
        }
        cluster.pass(60);

        assertThat(cluster.unsilenced()).isNotEmpty().allSatisfy(incident -> {
            assertThat(incident.severity().pages()).isTrue();
            assertThat(incident.causes()).map(RankedCause::cause).containsExactly(cause);
            assertThat(incident.conditions())
                    .filteredOn(IncidentCondition::firing)
                    .as("a silence that ends later would be news")
                    .allMatch(IncidentCondition::unplanned);
        });
    }
}
