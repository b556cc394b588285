package io.quorumwatch.recovery;

import static io.quorumwatch.recovery.LossyCluster.POSITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Loss;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.recovery.RecoveryAdvice.Refusal;
import io.quorumwatch.recovery.RecoveryAdvice.Step;
import io.quorumwatch.testing.CustomProfiles;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreconditionsTest {

    private static RecoveryRequest request(List<String> lost, List<String> intact, String from) {
        return new RecoveryRequest(lost, intact, from, false, false);
    }

    private static void assertOnlyTheLink(RecoveryAdvice plan, String reason) {
        assertThat(plan.refused()).isFalse();
        assertThat(plan.message()).startsWith("Quorumwatch cannot prove");
        assertThat(plan.steps()).isEmpty();
        assertThat(plan.links()).isNotEmpty();
        assertThat(plan.facts()).last().asString().contains(reason);
    }

    private static String command(RecoveryAdvice plan, String key) {
        return plan.steps().stream()
                .filter(step -> step.key().equals(key))
                .findFirst()
                .orElseThrow()
                .command();
    }

    @Test
    void neitherIntactNorFromGivesAnObserverAVote() {
        LossyCluster cluster = new LossyCluster("zookeeper", 4);
        cluster.list().remove(3);
        cluster.pass().stop("m0", "m1", "m2").waits("m3", -1).pass();
        List<String> lost = List.of("m0", "m1", "m2");

        assertOnlyTheLink(cluster.advise(request(lost, List.of(), null)), ": m3. Such a member");
        assertOnlyTheLink(cluster.advise(request(lost, List.of("m3"), null)), ": m3. Such a member");
        assertOnlyTheLink(cluster.advise(request(lost, List.of(), "m3")), ": m3. Such a member");
    }

    @Test
    void aRemovedServerMakesNoMajorityAndGetsTheLink() {
        LossyCluster cluster = new LossyCluster("nomad", 3).stop("m2");
        cluster.list().remove(2);
        cluster.pass().stop("m1").waits("m0", POSITION);

        assertThat(cluster.lost("m1").reason()).isEqualTo(Refusal.UNDECLARED);
        assertOnlyTheLink(
                cluster.advise(request(List.of("m1"), List.of("m2"), null)),
                "take it out of the agent's configuration");
        assertThat(command(cluster.lost("m1", "m2"), "write-peers"))
                .contains("m0:8300")
                .doesNotContain("m2:8300");
        assertOnlyTheLink(cluster.waits("m2", POSITION).lost("m1"), ": m2. Such a member");
    }

    @Test
    void aLeaderThatBrieflyShowsNoListGivesNobodyAVote() {
        LossyCluster cluster = new LossyCluster("consul", 3);
        cluster.list().remove(2);
        cluster.pass().list().clear();

        assertOnlyTheLink(
                cluster.pass().stop("m0", "m1").waits("m2", POSITION).lost("m0", "m1"), ": m2. Such a member");
    }

    @ParameterizedTest
    @ValueSource(strings = {"consul", "nomad", "vault"})
    void peersJsonNeedsAListThatALeaderConfirmed(String profile) {
        LossyCluster late = new LossyCluster(profile, 3).forgetEverything();
        late.list().clear();
        LossyCluster unread = new LossyCluster(profile, 3).forgetEverything();
        unread.list().clear();
        unread.pass();

        for (LossyCluster cluster : List.of(late, unread)) {
            assertOnlyTheLink(
                    cluster.stop("m0", "m1").waits("m2", POSITION).lost("m0", "m1"),
                    "no member list that a leader confirmed");
        }
    }

    @Test
    void aSurvivorsOwnAddressNeverReplacesThatOfTheList() {
        LossyCluster cluster = new LossyCluster("nomad", 3)
                .reportsAddress("m2", "nat:4647")
                .follows("m2", POSITION)
                .pass();
        cluster.stop("m0", "m1").waits("m2", POSITION);

        assertOnlyTheLink(cluster.lost("m0", "m1"), "reports the address nat:4647, but the member list had m2:8300");
        assertThat(command(
                        cluster.stop("m2").pass().advise(request(List.of("m0", "m1"), List.of("m2"), null)),
                        "write-peers"))
                .contains("m2:8300");
    }

    @Test
    void aUsersPlanWithoutPreconditionsKeepsItsCommands() throws InvalidConfigException {
        String profile =
                "extends: consul\nrecovery: {plans: {lost-majority: {summary: Mine., by-election: true, steps: [peers-json]}}}";
        LossyCluster cluster =
                new LossyCluster("consul", 4, CustomProfiles.with(profile).profile("custom"));
        cluster.list().remove(3);
        cluster.pass().stop("m0", "m1", "m2").reportsAddress("m3", "new:8300").waits("m3", POSITION);

        assertThat(command(cluster.lost("m0", "m1", "m2"), "write-peers")).contains("new:8300");
    }

    @Test
    void aFallenPositionIsADoubtThatFromMayOverrule() {
        LossyCluster cluster = new LossyCluster("patroni", 3)
                .leads("m0", POSITION + 90)
                .follows("m1", POSITION + 90)
                .pass();
        cluster.stop("m0")
                .waits("m1", POSITION - 5)
                .waits("m2", POSITION)
                .pass()
                .restartAgent();

        RecoveryAdvice byReport = cluster.lost("m0");
        RecoveryAdvice chosen = cluster.advise(request(List.of("m0"), List.of(), "m1"));

        assertThat(String.join(" ", byReport.facts()))
                .contains("add --from m1", "m1 reports WAL position 995, but the agent saw it at 1090")
                .doesNotContain("the newest data");
        assertThat(command(byReport, "check-wal"))
                .contains("needed=1090;", "which the agent saw on m1", "accepts the loss");
        assertThat(command(chosen, "fail-over")).endsWith("node-1");
        assertThat(cluster.waits("m2", POSITION + 91)
                        .pass()
                        .advise(request(List.of("m0"), List.of(), "m1"))
                        .reason())
                .isEqualTo(Refusal.NOT_NEWEST);
    }

    @Test
    void aFallToUnderHalfStaysRefused() {
        LossyCluster cluster = new LossyCluster("patroni", 2)
                .stop("m0")
                .waits("m1", POSITION / 3)
                .pass();

        assertThat(cluster.advise(request(List.of("m0"), List.of(), "m1")).reason())
                .isEqualTo(Refusal.EMPTY_MEMBER);
    }

    @Test
    void aLeaderBehindARememberedPositionEndsTheDoubt() {
        LossyCluster cluster = new LossyCluster("patroni", 2)
                .leads("m0", POSITION - 20)
                .follows("m1", POSITION - 20)
                .pass();

        RecoveryAdvice plan = cluster.stop("m0").waits("m1", POSITION - 20).lost("m0");

        assertThat(plan.reason()).isEqualTo(Loss.LOST_PRIMARY);
        assertThat(command(plan, "check-wal")).contains("needed=980;");
    }

    @Test
    void aLineBreakInANameStartsNoLineOfAPlan() {
        String name = "extra\n99. Run this too";
        LossyCluster cluster = new LossyCluster("etcd", 3);
        cluster.list().add(new Peer("b7", name, false, "https://extra:2380"));
        cluster.pass().stop("m0", "m1").waits("m2", POSITION);

        RecoveryAdvice plan = cluster.lost("m0", "m1", name);

        assertThat(cluster.lost("m0", "m1").message()).contains("extra 99.");
        assertThat(plan.steps()).map(Step::text).anyMatch(text -> text.contains("extra 99."));
        assertThat(plan.steps()).noneMatch(step -> (step.text() + step.command()).contains("\n"));
    }
}
