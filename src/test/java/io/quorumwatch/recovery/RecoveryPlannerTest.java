package io.quorumwatch.recovery;

import static io.quorumwatch.recovery.LossyCluster.POSITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Loss;
import io.quorumwatch.config.ClusterOptions;
import io.quorumwatch.recovery.RecoveryAdvice.Refusal;
import io.quorumwatch.recovery.RecoveryAdvice.Step;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.testing.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryPlannerTest {

    private static final long NO_POSITION = -1;

    private static LossyCluster withOneSurvivor(String profile) {
        return new LossyCluster(profile, 3).stop("m0", "m1").waits("m2", POSITION);
    }

    private static LossyCluster withTwoSurvivors(String profile) {
        return new LossyCluster(profile, 5)
                .stop("m0", "m1", "m2")
                .waits("m3", POSITION)
                .waits("m4", POSITION + 7);
    }

    private static RecoveryRequest request(List<String> lost, List<String> intact, String from) {
        return new RecoveryRequest(lost, intact, from, false, false);
    }

    private static String commands(RecoveryAdvice advice) {
        return advice.steps().stream()
                .map(Step::command)
                .filter(Objects::nonNull)
                .collect(Collectors.joining("\n"));
    }

    private static List<String> keys(RecoveryAdvice advice) {
        return advice.steps().stream().map(Step::key).toList();
    }

    @Test
    void etcdIsSavedBeforeItIsStoppedAndRestoredUnderItsOwnName() {
        RecoveryAdvice plan = withOneSurvivor("etcd").lost("m0", "m1");

        assertThat(keys(plan))
                .containsSubsequence(
                        "hold",
                        "fence",
                        "take-snapshot",
                        "stop-survivors",
                        "copy-data",
                        "restore-snapshot",
                        "promote",
                        "promote");
        assertThat(commands(plan))
                .contains(
                        "--initial-cluster=node-2=https://m2:2380",
                        "member add --learner --peer-urls=https://m0:2380 -- node-0");
        assertThat(plan.variables()).containsOnlyKeys("BACKUP_DIR", "DATA_DIR", "WAL_DIR");
    }

    @Test
    void saysHowFarALostMemberWasAheadEvenAfterTheAgentRestarted() {
        LossyCluster cluster =
                new LossyCluster("etcd", 3).leads("m0", POSITION + 40).pass();

        RecoveryAdvice plan =
                cluster.restartAgent().stop("m0", "m1").waits("m2", POSITION).lost("m0", "m1");

        assertThat(plan.facts())
                .contains(
                        "m0 was at revision 1040 when last seen, at 2026-05-01 12:00:20 UTC (10 s ago): 40 revisions ahead of m2. More may be lost, because"
                                + " members can acknowledge writes after the agent's last scrape.",
                        Refusals.PARTITION);
    }

    @Test
    void continuesFromTheNewestSurvivorAndRefusesAnOlderOne() {
        LossyCluster cluster = withTwoSurvivors("etcd");

        assertThat(cluster.lost("m0", "m1", "m2").message()).startsWith("Restore the data of m4 ");
        assertThat(cluster.advise(request(List.of("m0", "m1", "m2"), List.of(), "m3"))
                        .reason())
                .isEqualTo(Refusal.NOT_NEWEST);
    }

    @Test
    void aSilentSurvivorIsComparedByHandAndRestoredFromItsFiles() {
        LossyCluster cluster = withTwoSurvivors("etcd")
                .fails("m3", ScrapeFailure.TIMEOUT, null)
                .pass();
        List<String> lost = List.of("m0", "m1", "m2");

        assertThat(cluster.advise(request(lost, List.of(), null)).reason()).isEqualTo(Refusal.UNDECLARED);
        assertThat(cluster.advise(request(lost, List.of("m3"), null)).reason()).isEqualTo(Loss.FIND_NEWEST);
        assertThat(keys(cluster.advise(request(lost, List.of("m3"), "m3"))))
                .contains("replay-silent", "restore-files")
                .doesNotContain("take-snapshot", "restore-snapshot");
    }

    @ParameterizedTest
    @ValueSource(strings = {"consul", "nomad"})
    void everySurvivorGetsTheSamePeersFileWithRaftIds(String profile) {
        RecoveryAdvice plan = withTwoSurvivors(profile).lost("m0", "m1", "m2");

        assertThat(plan.steps())
                .filteredOn(step -> step.key().equals("write-peers"))
                .singleElement()
                .satisfies(step -> {
                    assertThat(step.members()).containsExactly("m3", "m4");
                    assertThat(step.command())
                            .contains("'[{\"id\": \"original-m3\", \"address\": \"m3:8300\", \"non_voter\": false}, "
                                    + "{\"id\": \"original-m4\", \"address\": \"m4:8300\", \"non_voter\": false}]'");
                });
    }

    @Test
    void aSealedNodeSurvivesAtItsListedAddress() {
        RecoveryAdvice plan = withOneSurvivor("vault")
                .waits("m2", NO_POSITION)
                .with("m2", "initialized", 1)
                .lost("m0", "m1");

        assertThat(commands(plan)).contains("{\"id\": \"node-2\", \"address\": \"m2:8300\"");
        assertThat(keys(plan)).containsSubsequence("before-stop", "stop-survivors", "write-peers", "unseal");
    }

    @Test
    void zooKeeperStartsOnlyABareMajorityFirst() {
        RecoveryAdvice plan = withTwoSurvivors("zookeeper").lost("m0", "m1", "m2");

        assertThat(plan.steps().stream()
                        .filter(step -> step.key().matches("start-empty|await-serving"))
                        .map(step -> step.key() + step.members()))
                .containsExactly(
                        "start-empty[m0]",
                        "await-serving[m0]",
                        "start-empty[m1]",
                        "await-serving[m1]",
                        "start-empty[m2]",
                        "await-serving[m2]");
        assertThat(keys(withOneSurvivor("zookeeper").lost("m0", "m1"))).containsOnlyOnce("allow-vote");
    }

    @Test
    void replacesAMemberByItsIdWhileTheClusterServes() {
        LossyCluster cluster = new LossyCluster("etcd", 3).restartAgent().stop("m1");

        assertThat(cluster.lost("m1").reason()).isEqualTo(Loss.REPLACE);
        assertThat(commands(cluster.lost("m1")))
                .contains("member remove a1", "member add", "-- node-1")
                .doesNotContain("restore");

        cluster.list().remove(1);
        assertThat(commands(cluster.lost("m1")))
                .contains("member add", "-- node-1")
                .doesNotContain("member remove");
    }

    @Test
    void refusesWhileASurvivorReportsALeader() {
        assertThat(withOneSurvivor("etcd")
                        .follows("m2", POSITION)
                        .lost("m0", "m1")
                        .reason())
                .isEqualTo(Refusal.HAS_LEADER);
        assertThat(withOneSurvivor("etcd")
                        .leads("m2", POSITION)
                        .lost("m0", "m1")
                        .reason())
                .isEqualTo(Refusal.HAS_LEADER);
    }

    @Test
    void refusesUntilEveryAbsentVoterIsDeclared() {
        RecoveryAdvice refusal = withOneSurvivor("consul").lost("m0");

        assertThat(refusal.reason()).isEqualTo(Refusal.UNDECLARED);
        assertThat(refusal.message()).contains("m1", "partition");
        assertThat(refusal.steps()).isEmpty();
    }

    @Test
    void aVoterThatIsNotConfiguredMustBeDeclaredToo() {
        LossyCluster cluster = new LossyCluster("etcd", 3);
        cluster.list().add(new Peer("b7", "extra", false, "https://extra:2380"));
        cluster.pass().restartAgent().stop("m0", "m1").waits("m2", POSITION);

        assertThat(cluster.lost("m0", "m1").message()).contains("not declared lost: extra.");
        assertThat(cluster.lost("m0", "m1", "extra").reason()).isEqualTo(Loss.LOST_MAJORITY);
    }

    @Test
    void refusesWhileADeclaredMemberHasOrMayHaveTheData() {
        assertThat(withOneSurvivor("etcd")
                        .waits("m1", POSITION - 3)
                        .lost("m0", "m1")
                        .reason())
                .isEqualTo(Refusal.NOT_LOST);
        assertThat(withOneSurvivor("zookeeper")
                        .waits("m1", NO_POSITION)
                        .lost("m0", "m1")
                        .reason())
                .isEqualTo(Refusal.MAY_HOLD_DATA);
        assertThat(withOneSurvivor("consul")
                        .fails("m1", ScrapeFailure.BAD_STATUS, "HTTP 403")
                        .lost("m0", "m1")
                        .reason())
                .isEqualTo(Refusal.MAY_HOLD_DATA);
    }

    @Test
    void refusesToForceWhatAStartWouldRepair() {
        RecoveryAdvice refusal = withOneSurvivor("etcd").pass().advise(request(List.of("m0"), List.of("m1"), null));

        assertThat(refusal.reason()).isEqualTo(Refusal.MAJORITY_SURVIVES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"original", "another"})
    void replacementsThatLeadTheirOwnClusterAreNoSurvivors(String origin) {
        LossyCluster cluster = withOneSurvivor("etcd").stop("m2").pass();
        cluster.responds("m0", 5, origin, true, true)
                .responds("m1", 5, origin, false, true)
                .pass();

        assertThat(cluster.advise(request(List.of(), List.of("m2"), null)).reason())
                .isEqualTo(Refusal.EMPTY_MEMBER);
        assertThat(cluster.advise(request(List.of("m0", "m1"), List.of("m2"), null))
                        .message())
                .startsWith("Restore the data of m2 ");
    }

    @Test
    void findsAReplacementsClusterWithoutAnyHistory() {
        LossyCluster cluster = withOneSurvivor("etcd").forgetEverything().responds("m0", 5, "another", true, true);

        assertThat(cluster.lost("m0", "m1").message()).startsWith("Restore the data of m2 ");
    }

    @Test
    void aRestoredClusterIsNotRecoveredAgain() {
        LossyCluster cluster = withOneSurvivor("etcd").pass();
        cluster.list().subList(0, 2).clear();
        cluster.responds("m2", POSITION + 1_000_000_000, "restored", true, true);

        assertThat(cluster.lost("m0", "m1").reason()).isEqualTo(Loss.REPLACE);
    }

    @Test
    void patroniPromotesTheNewestReplicaByItsOwnName() {
        LossyCluster cluster =
                new LossyCluster("patroni", 3).stop("m0").waits("m1", POSITION).waits("m2", POSITION + 1);
        assertThat(commands(cluster.lost("m0"))).contains("failover --force --candidate node-2");

        assertThat(cluster.with("m1", "term", 2).lost("m0").reason()).isEqualTo(Loss.FIND_NEWEST);
        assertThat(cluster.stop("m1").lost("m0").reason()).isEqualTo(Refusal.UNDECLARED);
        assertThat(cluster.advise(request(List.of("m1"), List.of("m0"), null)).reason())
                .isEqualTo(Refusal.PRIMARY_SURVIVES);
    }

    private static LossyCluster withEqualReplicas() {
        return new LossyCluster("patroni", 3).stop("m0").waits("m1", POSITION).waits("m2", POSITION);
    }

    @Test
    void patroniCopiesNothingIfTheChosenReplicaHasEverything() {
        assertThat(List.of(withEqualReplicas(), withEqualReplicas().waits("m2", POSITION + 5)))
                .allSatisfy(cluster -> assertThat(keys(cluster.lost("m0")))
                        .containsSubsequence("fence", "check-not-ahead", "no-way-back", "check-wal", "fail-over")
                        .noneMatch(key -> key.matches("copy-.*|go-back")));
    }

    @Test
    void patroniCopiesEverySurvivorInAnyDoubt() {
        RecoveryRequest fromFirst = request(List.of("m0"), List.of(), "m1");
        RecoveryRequest secondIntact = request(List.of("m0"), List.of("m2"), "m1");

        assertThat(List.of(
                        withEqualReplicas().pass().advise(secondIntact),
                        withEqualReplicas().stop("m2").pass().advise(secondIntact),
                        withEqualReplicas().with("m2", "in-group", 0).pass().advise(fromFirst),
                        withEqualReplicas().with("m2", "term", 2).pass().advise(fromFirst),
                        withEqualReplicas().waits("m2", NO_POSITION).pass().advise(fromFirst),
                        withEqualReplicas()
                                .waits("m2", POSITION + 5)
                                .pass()
                                .waits("m2", POSITION - 5)
                                .lost("m0")))
                .allSatisfy(plan -> {
                    assertThat(plan.steps())
                            .filteredOn(step -> step.key().matches("copy-replicas|copy-stopped"))
                            .flatMap(Step::members)
                            .containsExactly("m1", "m2");
                    assertThat(keys(plan))
                            .containsSubsequence("check-hidden-wal", "fail-over")
                            .endsWith("go-back")
                            .doesNotContain("no-way-back");
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "vault", "consul", "nomad", "zookeeper", "patroni"})
    void everyCopyCanBeSkippedUnlessTheRestoreReadsIt(String profile) {
        for (String silent : List.of("m3", "m4")) {
            RecoveryAdvice plan = withTwoSurvivors(profile)
                    .pass()
                    .stop(silent)
                    .pass()
                    .advise(request(List.of("m0", "m1", "m2"), List.of(silent), "m4"));

            assertThat(plan.steps())
                    .filteredOn(step -> step.key().startsWith("copy-"))
                    .isNotEmpty()
                    .filteredOn(step -> !step.text().contains("can skip this"))
                    .flatMap(Step::members)
                    .isEqualTo(keys(plan).contains("restore-files") ? List.of("m4") : List.of());
        }
    }

    @Test
    void mentionsBackupsIfALostMemberWasAhead() {
        LossyCluster stale = new LossyCluster("etcd", 3)
                .leads("m0", POSITION + 40)
                .pass()
                .stop("m0", "m1")
                .waits("m2", POSITION);

        assertThat(withOneSurvivor("etcd").lost("m0", "m1").facts()).noneMatch(fact -> fact.contains("backup"));
        assertThat(stale.lost("m0", "m1").facts())
                .anyMatch(fact -> fact.matches("A backup may have .* knows of no backup."));
        assertThat(stale.reports(
                                ClusterOptions.Backup.CONDITION,
                                null,
                                VerdictState.OK,
                                Map.of("last_backup_at", "2026-05-01T10:00:20Z"))
                        .lost("m0", "m1")
                        .facts())
                .anyMatch(fact -> fact.matches("A backup may have .* The newest backup is 2 h.*"));
    }

    @Test
    void mentionsABackupThatIsNewerThanTheLastScrapeOfTheLostMembers() {
        LossyCluster cluster = withOneSurvivor("etcd")
                .pass()
                .pass()
                .reports(
                        ClusterOptions.Backup.CONDITION,
                        null,
                        VerdictState.OK,
                        Map.of("last_backup_at", "2026-05-01T12:00:20Z"));

        assertThat(cluster.lost("m0", "m1").facts()).anyMatch(fact -> fact.startsWith("A backup may have"));
    }

    @Test
    void asksForAnotherAddressThanASurvivorsLoopback() {
        LossyCluster cluster = new LossyCluster("etcd", 3);
        cluster.list().set(2, new Peer("a2", "node-2", false, "http://localhost:2380"));
        RecoveryAdvice plan = cluster.leads("m0", POSITION)
                .pass()
                .stop("m0", "m1")
                .waits("m2", POSITION)
                .lost("m0", "m1");

        assertThat(plan.variables().get("ADDRESS_M2")).contains("loopback");
    }

    @Test
    void aDcsThatIsProvenDownIsTheRefusalBeforeTheMembersReportIt() {
        LossyCluster cluster = new LossyCluster("patroni", 2, Map.of("dcs", "store"))
                .stop("m0")
                .waits("m1", POSITION)
                .with("m1", "locked", 1)
                .pass();
        RecoveryRequest lost = request(List.of("m0"), List.of(), null);
        DcsHealth down = new DcsHealth() {
            @Override
            public String doubt(String name) {
                return "no quorum";
            }

            @Override
            public boolean isDown(String name) {
                return name.equals("store");
            }
        };

        assertThat(cluster.advise(lost, down).reason()).isEqualTo(Refusal.DCS_DOWN);
        assertThat(cluster.advise(lost, DcsHealth.UNKNOWN).reason()).isEqualTo(Refusal.HAS_LEADER);
        assertThat(cluster.advise(new RecoveryRequest(List.of("m0"), List.of(), null, true, false), down)
                        .reason())
                .isEqualTo(Refusal.DCS_WORKS);
        assertThat(cluster.stop("m1")
                        .pass()
                        .advise(request(List.of("m0", "m1"), List.of(), null), down)
                        .reason())
                .isEqualTo(Loss.NO_SURVIVOR);
    }

    @Test
    void aVoterThatIsListedOnlyByItsIdIsRemovedUnderItsRememberedName() {
        LossyCluster cluster = new LossyCluster("nomad", 3).restartAgent().stop("m2");
        cluster.list().set(2, new Peer("original-m2", "original-m2", false));

        assertThat(commands(cluster.lost("m2"))).contains("remove-peer -peer-id=original-m2", "name=node-2");
    }

    @Test
    void aForgottenNameIsAVariable() {
        String id = "0a1b2c3d-0000-1111-2222-333344445555";
        LossyCluster cluster = new LossyCluster("nomad", 3);
        cluster.list().add(new Peer(id, id, false));

        assertThat(cluster.lost(id).variables()).containsKey("NAME_0A1B2C3D_0000_1111_2222_333344445555");
    }

    @Test
    void theEndOfAPlanAsksForTheVotersThatItDoesNotCover() {
        RecoveryAdvice plan =
                new LossyCluster("consul", 2).stop("m0").waits("m1", POSITION).lost("m0");

        assertThat(plan.steps().get(keys(plan).indexOf("release")).text())
                .contains("covers m0 and m1", "add them again");
    }

    @Test
    void anEtcdReplacementStartsWithoutALeftoverFlag() {
        RecoveryAdvice plan = new LossyCluster("etcd", 3).stop("m1").lost("m1");

        assertThat(plan.steps().get(keys(plan).indexOf("start-learner")).text()).contains("--force-new-cluster");
    }

    @Test
    void patroniIsNotFailedOverWhileTheLockIsHeld() {
        LossyCluster cluster =
                new LossyCluster("patroni", 2).stop("m0").waits("m1", POSITION).with("m1", "locked", 1);

        assertThat(cluster.lost("m0").reason()).isEqualTo(Refusal.HAS_LEADER);
    }

    @Test
    void withoutASurvivorThePlanIsABackup() {
        RecoveryAdvice etcd = new LossyCluster("etcd", 3).stop("m0", "m1", "m2").lost("m0", "m1", "m2");
        RecoveryAdvice consul =
                new LossyCluster("consul", 3).stop("m0", "m1", "m2").lost("m0", "m1", "m2");

        assertThat(etcd.variables()).containsKey("SNAPSHOT");
        assertThat(consul.reason()).isEqualTo(Loss.NO_SURVIVOR);
        assertThat(consul.steps()).isEmpty();
        assertThat(consul.links()).isNotEmpty();
    }

    @Test
    void statesTheAgeOfAWatchedBackup() {
        LossyCluster cluster = new LossyCluster("vault", 1)
                .stop("m0")
                .reports(
                        ClusterOptions.Backup.CONDITION,
                        null,
                        VerdictState.OK,
                        Map.of("last_backup_at", "2026-05-01T10:00:20Z"));

        assertThat(cluster.lost("m0").facts().get(0))
                .startsWith("The newest backup is 2 h")
                .contains("2026-05-01 10:00:20 UTC");
    }

    @Test
    void aLostDcsNeedsItsOwnOptionAndAnUnreachableDcs() {
        RecoveryRequest lostDcs = new RecoveryRequest(List.of(), List.of(), null, true, false);
        LossyCluster cluster = new LossyCluster("patroni", 2);
        assertThat(cluster.advise(lostDcs).reason()).isEqualTo(Refusal.DCS_WORKS);

        cluster = cluster.reports("dcs-unreachable", "m1", VerdictState.FIRING, Map.of());

        assertThat(cluster.lost().reason()).isEqualTo(Refusal.DCS_DOWN);
        assertThat(keys(cluster.advise(lostDcs)))
                .containsSubsequence("stop-source", "stop-others", "copy-data", "start-dcs", "start-source");
    }

    @Test
    void onlyLinksApplyToADistributionOrToThreeSurvivors() {
        LossyCluster k3s = new LossyCluster("etcd", 3, Map.of("grpc-port", 2379L))
                .stop("m0", "m1")
                .waits("m2", POSITION);
        assertThat(k3s.lost("m0", "m1").steps()).isEmpty();
        assertThat(k3s.lost("m0", "m1").links().values()).anyMatch(url -> url.contains("k3s"));
        assertThat(k3s.advise(new RecoveryRequest(List.of("m0", "m1"), List.of(), null, false, true))
                        .steps())
                .isNotEmpty();

        LossyCluster seven = new LossyCluster("consul", 7).stop("m0", "m1", "m2", "m3");
        List.of("m4", "m5", "m6").forEach(member -> seven.waits(member, POSITION));
        assertThat(seven.lost("m0", "m1", "m2", "m3").reason()).isEqualTo(Loss.LOST_MAJORITY);
        assertThat(seven.lost("m0", "m1", "m2", "m3").steps()).isEmpty();
    }

    @Test
    void zipnetGetsANewInstanceEvenIfItsLastServerLeads() {
        assertThat(withOneSurvivor("zipnet")
                        .leads("m2", POSITION)
                        .lost("m0", "m1")
                        .message())
                .contains("new name");
    }

    @Test
    void vaultWithoutIntegratedStorageHasNoPlan() {
        LossyCluster cluster = new LossyCluster("vault", 3).stop("m1");
        List.of("m0", "m2").forEach(member -> cluster.with(member, "elected-externally", 1));

        assertThat(cluster.restartAgent().lost("m1").reason()).isEqualTo(Refusal.NO_PLAN);
    }

    @Test
    void givesNoPlanBeforeEveryMemberWasScraped() {
        RecoveryAdvice refusal =
                withOneSurvivor("etcd").restartAgent().advise(request(List.of("m0", "m1"), List.of(), null));

        assertThat(refusal.reason()).isEqualTo(Refusal.NOT_SCRAPED);
    }

    @Test
    void anOpenPortMayHoldDataButAProxyOrAVanishedHostDoesNot() {
        LossyCluster cluster = withOneSurvivor("etcd");

        RecoveryAdvice refusal =
                cluster.fails("m1", ScrapeFailure.TIMEOUT, null).lost("m0", "m1");
        assertThat(refusal.reason()).isEqualTo(Refusal.MAY_HOLD_DATA);
        assertThat(refusal.message()).contains("m1", "--intact", "stop it");

        cluster.fails("m0", ScrapeFailure.BAD_STATUS, "status 502")
                .fails("m1", ScrapeFailure.TIMEOUT, RequestFailure.CONNECT_TIMEOUT.detail());
        assertThat(cluster.lost("m0", "m1").reason()).isEqualTo(Loss.LOST_MAJORITY);
    }

    @Test
    void aReplacementAtAnotherAddressIsNotRemovedEvenAfterTheAgentRestarted() {
        LossyCluster cluster = new LossyCluster("etcd", 3).stop("m2").pass();
        cluster.list().set(2, new Peer("b2", "node-2", false, "https://new:2380"));

        assertThat(cluster.lost("m2").message()).contains("m2 at https://new:2380", "agent's configuration");
        assertThat(cluster.restartAgent().lost("m2").reason()).isEqualTo(Refusal.MAY_HOLD_DATA);
    }

    @Test
    void aSurvivorThatWasRebuiltUnseenGetsItsOwnIdInThePeersFile() {
        LossyCluster cluster =
                withOneSurvivor("consul").restartAgent().responds("m2", POSITION + 50, "rebuilt", false, false);

        assertThat(commands(cluster.lost("m0", "m1")))
                .contains("node-id\")\" = rebuilt-m2", "\"id\": \"rebuilt-m2\"")
                .doesNotContain("original-m2");
        assertThat(cluster.lost("m0", "m1", "m2").reason()).isEqualTo(Refusal.NOT_LOST);
    }

    @Test
    void theOperatorOverrulesAnOldRecordButNotAFreshReport() {
        RecoveryRequest insisting = request(List.of("m0", "m1"), List.of("m2"), "m2");
        LossyCluster outdated = withOneSurvivor("etcd").restartAgent().responds("m2", 90, "rebuilt", false, false);

        assertThat(outdated.lost("m0", "m1").message()).contains("12:00:10 UTC (10 s ago)", "--intact");
        assertThat(outdated.advise(insisting).reason()).isEqualTo(Loss.LOST_MAJORITY);
        assertThat(outdated.waits("m2", 1).pass().advise(insisting).reason()).isEqualTo(Refusal.EMPTY_MEMBER);
        assertThat(withOneSurvivor("etcd")
                        .waits("m2", 90)
                        .pass()
                        .advise(insisting)
                        .reason())
                .isEqualTo(Refusal.EMPTY_MEMBER);
    }

    @Test
    void aLearnerProvesNoLeaderAndLeavesOnlyTheLink() {
        LossyCluster cluster = new LossyCluster("etcd", 4).with("m3", "learner", 1);
        cluster.list().set(3, new Peer("a3", "node-3", true, "https://m3:2380"));

        RecoveryAdvice replace = cluster.stop("m1").lost("m1");
        RecoveryAdvice restore = cluster.stop("m0").waits("m2", POSITION).lost("m0", "m1");

        assertThat(restore.reason()).isEqualTo(Loss.LOST_MAJORITY);
        assertOnlyLinks(replace, "with a learner");
        assertOnlyLinks(restore, "without a vote");

        cluster.fails("m0", ScrapeFailure.UNREACHABLE, null).pass().pass();
        assertThat(cluster.keepsLink("m3", "m0").lost("m0", "m1").reason()).isEqualTo(Loss.LOST_MAJORITY);
        assertThat(cluster.keepsLink("m2", "m0").lost("m0", "m1").reason()).isEqualTo(Refusal.MAY_HOLD_DATA);
    }

    @Test
    void aPauseOrFailsafeModeLeavesOnlyTheLink() {
        assertOnlyLinks(
                new LossyCluster("patroni", 2)
                        .with("m0", "paused", 1)
                        .stop("m1")
                        .lost("m1"),
                "paused");
        assertOnlyLinks(
                new LossyCluster("patroni", 2)
                        .with("m0", "failsafe", 1)
                        .pass()
                        .reports("dcs-unreachable", "m1", VerdictState.FIRING, Map.of())
                        .advise(new RecoveryRequest(List.of(), List.of(), null, true, false)),
                "Stop no node");
    }

    @Test
    void severalPeerUrlsAreRememberedAndLeaveOnlyTheLink() {
        LossyCluster cluster = new LossyCluster("etcd", 1)
                .withSeveralAddresses()
                .leads("m0", POSITION)
                .pass();

        assertOnlyLinks(cluster.restartAgent().stop("m0").lost("m0"), "several peer URLs");
    }

    private static void assertOnlyLinks(RecoveryAdvice plan, String reason) {
        assertThat(plan.steps()).isEmpty();
        assertThat(plan.links()).isNotEmpty();
        assertThat(plan.facts()).last().asString().contains(reason);
    }

    @Test
    void withoutAMemberListEtcdsNamesAreVariables() {
        LossyCluster cluster = new LossyCluster("etcd", 3).forgetEverything();
        cluster.list().clear();

        RecoveryAdvice plan =
                cluster.pass().stop("m0", "m1").waits("m2", POSITION).lost("m0", "m1");

        assertThat(plan.variables()).containsKeys("NAME_M0", "NAME_M1", "NAME_M2");
        assertThat(keys(plan))
                .containsSubsequence(
                        "v2-keys", "expect-alerts", "stop-survivors", "expect-new-history", "update-agent", "release");
    }

    @Test
    void aMemberWithTwoNamesIsNotReplacedTwice() {
        LossyCluster cluster = new LossyCluster("consul", 3).forgetEverything().stop("m2");

        assertThat(cluster.lost("m2", "node-2").message()).containsSubsequence("m2", "node-2", "Use the list's names");
        assertThat(cluster.lost("node-2").reason()).isEqualTo(Loss.REPLACE);
    }

    @Test
    void netsyPausesWritesBeforeAReplacementStarts() {
        assertThat(new LossyCluster("netsy", 3).stop("m2").lost("m2").message())
                .containsSubsequence("Pause writes", "netsy_primary_chunk_buffer_records is 0", "start an empty node");
    }

    /** Whatever happens and is declared, a forced plan needs every silent member declared, and discards no responding member's newer data. */
    @Test
    void aForcedPlanKeepsTheNewestDataThatResponds() {
        List<Integer> forced = new ArrayList<>();
        Seeds.first(150).forEach(seed -> {
            Random random = new Random(seed * 7919L);
            LossyCluster cluster = new LossyCluster("etcd", 5);
            Map<String, Long> holders = new HashMap<>();
            List<String> gone = new ArrayList<>();
            List<String> declared = new ArrayList<>();
            for (String member : List.of("m0", "m1", "m2", "m3", "m4")) {
                switch (random.nextInt(5)) {
                    case 0, 1 -> cluster.waits(member, holders.merge(member, POSITION + random.nextInt(20), Long::sum));
                    case 2 ->
                        cluster.responds(
                                member, 1 + random.nextInt(9), random.nextBoolean() ? "original" : member, true, true);
                    default -> cluster.stop(member);
                }
                if (!holders.containsKey(member)) {
                    gone.add(member);
                }
                if (holders.containsKey(member) == (random.nextInt(12) == 0)) {
                    declared.add(member);
                }
            }
            boolean restarted = random.nextBoolean();
            if (restarted) {
                cluster.restartAgent();
            }

            RecoveryAdvice advice = cluster.lost(declared.toArray(String[]::new));
            if (restarted && holders.isEmpty() && advice.reason() == Refusal.MAY_HOLD_DATA) {
                // Only the stored record says that the replacements are empty.
                advice = cluster.stop(gone.toArray(String[]::new)).lost(declared.toArray(String[]::new));
            }

            boolean due = declared.equals(gone) && gone.size() >= 3;
            assertThat(advice.refused())
                    .as("seed %d: %s", seed, advice.message())
                    .isEqualTo(!due);
            advice.steps().stream()
                    .filter(step -> step.key().equals("restore-snapshot"))
                    .forEach(step -> {
                        forced.add(seed);
                        assertThat(holders.values())
                                .as("seed %d", seed)
                                .allMatch(position ->
                                        position <= holders.get(step.members().get(0)));
                    });
        });
        assertThat(forced).hasSizeGreaterThan(20);
    }
}
