package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.MessageComposer;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What people are told of recorded faults and routine work on real servers. */
@Tag("simulation")
class RecordedMessagesTest {

    private final List<String> messages = new ArrayList<>();

    @Test
    void aPackageRestartAndARebootOfEachHostSendNothing() {
        assertThat(play("recordings/etcd/patching").incidents()).isNotEmpty();
        assertThat(messages).isEmpty();
    }

    @Test
    void aWindowDoesNotExplainAnOutageThatBeganBeforeIt() {
        Incident page = Replayed.of("recordings/etcd/kill-majority").incidents().stream()
                .filter(each -> each.severity().pages())
                .findFirst()
                .orElseThrow();
        Instant from = page.at().plusSeconds(5);

        Replayed silenced = play(
                "recordings/etcd/kill-majority",
                new Maintenance(Set.of(page.watched()), Set.of(), from, from.plusSeconds(600), true, null));

        Incident during = silenced.incidentAt(silenced.secondOf(from) + 20);
        assertThat(during.conditions()).anyMatch(each -> each.heldBackBy() != null);
        assertThat(during.causes()).extracting(RankedCause::cause).containsExactly("member-stopped");
    }

    @Test
    void aStopWithinItsWindowSendsNothing() {
        assertThat(play("recordings/etcd/maintenance-window").incidents())
                .filteredOn(incident -> !incident.resolved())
                .isNotEmpty()
                .allMatch(incident -> incident.situations().get(0).row().equals("maintenance"));
        assertThat(messages).isEmpty();
    }

    @Test
    void theFirstMessageNamesAChangedRaftAddress() {
        assertThat(messagesOf("recordings/etcd/peer-address-changed").get(0))
                .contains("m2's Raft address changed to http://127.0.0.33:2380.");
    }

    @Test
    void theFirstMessageQuotesWhyAMemberDoesNotStart() {
        assertThat(messagesOf("recordings/etcd/corrupt-wal").get(0))
                .contains("The log of m3 has the error \"crc mismatch\".", "fix its error before you start m3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"recordings/zipnet/followers-ahead", "recordings/zipnet/follower-stuck"})
    void theLostLinksOfAMemberThatWasFrozenAreNotPutDownToTheNetwork(String recording) {
        assertThat(messagesOf(recording).get(0))
                .contains("server-1 stopped responding earlier")
                .doesNotContain("no working connection");
    }

    @Test
    void aMessageAfterTheFaultStillNamesTheMember() {
        assertThat(messagesOf("recordings/patroni/freeze-leader"))
                .last()
                .asString()
                .contains("has recovered", "The agent could not reach m1 for a while.");
    }

    @Test
    void aPersonWhoWasAskedToStartAMemberLearnsThatItKeepsExiting() {
        List<String> sent = messagesOf("recordings/nomad/leaders-panic");

        assertThat(sent.get(0)).contains("Start nomad-2.global");
        assertThat(sent.get(1)).contains("is down: several servers restarted repeatedly");
    }

    @Test
    void theResolutionConfirmsWhatThePageAskedToConfirm() {
        assertThat(messagesOf("recordings/interop/forgery-replaced"))
                .satisfiesExactly(
                        page -> assertThat(page).contains("confirm that the block is replaced"),
                        resolution -> assertThat(resolution).containsPattern("block \\d+ was replaced"));
    }

    @Test
    void theRefusalOfALaterStepRepeatsNoMessage() {
        assertThat(messagesOf("recordings/etcd/quota-rollout-modelled"))
                .extracting(message -> message.replaceFirst("^\\w+", ""))
                .doesNotHaveDuplicates();
    }

    @Test
    void aPageWithoutAFaultIsFollowedByTheFirstOneFound() {
        assertThat(messagesOf("recordings/patroni/postmaster-frozen-early-page"))
                .satisfiesExactly(
                        page -> assertThat(page).contains("is down").doesNotContain("m2"),
                        update -> assertThat(update).contains("client requests to m2 are failing"));
    }

    @Test
    void aWrongPeerCertificateIsStillStatedOnceNoMemberResponds() {
        assertThat(messagesOf("recordings/etcd/copied-peer-certificate"))
                .filteredOn(message -> message.contains("(page)"))
                .first()
                .asString()
                .contains("the peer certificate of etcd-2 and etcd-3 was invalid when last seen at 14:31:");
        assertThat(messages)
                .noneMatch(message -> message.contains("agent's network") || message.contains("LimitNOFILE"));
    }

    @Test
    void aServerThatLosesItsVoteStillLeavesNoMargin() {
        Replayed starved = play("recordings/consul/starved-server");

        assertThat(messages).singleElement().asString().contains("one more failure would lose quorum");
        assertThat(new MessageComposer(new IncidentSummary(starved.incidentAt(84), null))
                        .compose("")
                        .facts())
                .contains("consul-3 has no vote, and one more failure would lose quorum.");
    }

    @Test
    void twoLeadersWithDifferentClusterIdsAreASplitBrain() {
        assertThat(messagesOf("recordings/etcd/old-members-return").get(0))
                .contains("(split brain)", "stop the old members");
    }

    @Test
    void aStepForEveryMemberIsNotRepeatedWhenAnotherJoins() {
        assertThat(messagesOf("recordings/etcd/power-cut-restored"))
                .filteredOn(message -> message.contains("stop the clients that write"))
                .hasSize(1);
    }

    @Test
    void aLostElectorIsReplacedAndItsSuccessorIsLeftToElect() {
        Replayed run = play("recordings/netsy/elector-host-lost");

        assertThat(messages)
                .noneMatch(message -> message.contains("Next: Restart node-1"))
                .anyMatch(message -> message.contains("Restore or replace node-3"));
        assertThat(run.adviceAt(run.secondOf(Instant.parse("2026-12-31T15:04:00Z")), "node-3")
                        .message())
                .doesNotContain("node-3 is the Elector");
    }

    @Test
    void aNodeThatHasCaughtUpIsNotSaidToFallBehind() {
        assertThat(Replayed.of("recordings/zksync/slow-node-modelled").incidents())
                .filteredOn(incident -> incident.conditions().stream()
                        .anyMatch(each -> each.condition().equals("sync-behind") && each.recovering()))
                .isNotEmpty()
                .flatExtracting(Incident::situations)
                .noneMatch(each -> each.cause().equals("sync-behind"));
    }

    @Test
    void aRecoveryWithNothingLeftToDoIsOneMessage() {
        assertThat(messagesOf("recordings/patroni/slow-stop"))
                .noneMatch(message -> message.contains("to see whether each"))
                .last()
                .asString()
                .startsWith("Resolved");
    }

    @Test
    void aSecondVaultClusterIsStoppedAndNotTheRealLeader() {
        Replayed run = play("recordings/vault/second-init");
        assertThat(messages.get(0))
                .contains("vault-3 is acting as a second Vault leader", "Stop vault-3", "vault-1 leads the cluster");
        assertThat(messages).noneMatch(message -> message.contains("is the new") || message.contains("then start it"));
        assertThat(run.adviceAt(110.9, "vault-3").safe()).isFalse();
    }

    @Test
    void aSecondVaultClusterStaysTheSecondOnceItHasMostNodes() {
        assertThat(messagesOf("recordings/vault/stray-grows"))
                .isNotEmpty()
                .allMatch(message -> message.contains("Next: Stop vault-1"));
    }

    @Test
    void twoVaultLeadersThatCommitAreNotReconnected() {
        List<String> sent = messagesOf("recordings/vault/old-majority-returns");

        assertThat(sent)
                .filteredOn(message -> message.contains("split brain"))
                .isNotEmpty()
                .allMatch(message -> message.contains("cannot tell which side")
                        && message.contains("Next: Stop the clients that write"));
        assertThat(sent)
                .noneMatch(message -> message.contains("is the new") || message.contains("vault-1 is not running"));
        assertThat(sent.get(sent.size() - 1)).contains("is serving again");
    }

    @Test
    void aMajorityWithoutALeaderIsAskedForItsLogsFirst() {
        assertThat(messagesOf("recordings/vault/audit-path-missing").get(0))
                .contains("Next: Read the logs of vault-2 and vault-3");
    }

    @Test
    void aFailedWatchdogIsNamedInPlaceOfAFailover() {
        assertThat(messagesOf("recordings/patroni/watchdog-failed").get(1))
                .contains("the failed watchdog of pg-2 and pg-3")
                .doesNotContain("fail over");
    }

    @Test
    void theServersOnEachSideOfAChangeOfSettingsAreNamed() {
        assertThat(messagesOf("recordings/zipnet/instance-typo").get(0))
                .contains("the settings of server-3 are not those of server-1 and server-2");
    }

    @Test
    void failingRequestsAreNotPutDownToTheNetworkWhileTheWriteCheckPasses() {
        assertThat(messagesOf("recordings/netsy/unsupported-requests"))
                .hasSize(2)
                .first()
                .asString()
                .contains("look for a client of node-2")
                .doesNotContain("peer port");
    }

    @Test
    void aNodeWhoseHeightStandsStillHasStopped() {
        assertThat(messagesOf("recordings/zksync/silent-stall-modelled").get(0))
                .contains("external-2 has stopped applying blocks", "log of external-2", "restart external-2");
    }

    @Test
    void theReplacementOfAnInvalidBlockIsReportedAlthoughItRewindsTheNode() {
        assertThat(messagesOf("recordings/interop/replacement-rewinds"))
                .satisfiesExactly(
                        page -> assertThat(page).contains("chain 902 has executed an invalid cross-chain message"),
                        resolution -> assertThat(resolution)
                                .startsWith("Resolved")
                                .containsPattern("block \\d+ was replaced"));
    }

    @Test
    void theParticipantsAreUnknownOnceRoundsFinalizeWithoutTheirLine() {
        List<Verdict> verdicts = Replayed.of("recordings/zipnet/quiet-logs").verdicts().stream()
                .filter(Condition.PARTICIPANTS_ZERO::isOf)
                .toList();
        assertThat(verdicts).anyMatch(verdict -> verdict.state() == VerdictState.OK);
        assertThat(Replayed.of("recordings/zipnet/quiet-logs").verdicts())
                .filteredOn(verdict -> verdict.condition().equals("participants-low"))
                .last()
                .matches(verdict -> verdict.reason().equals("no-signal"));
        assertThat(verdicts).last().satisfies(verdict -> {
            assertThat(verdict.reason()).isEqualTo("no-signal");
            assertThat(verdict.number("participants")).isNaN();
        });
    }

    @Test
    void aSplitWhoseSidesCommitIsNoOutage() {
        assertThat(messagesOf("recordings/etcd/restored-on-one-host"))
                .noneMatch(message -> message.contains("down"))
                .first()
                .asString()
                .contains("kv may serve wrong data: etcd-2 is in another cluster");
    }

    @Test
    void theResolutionOfASplitKeepsItsRisk() {
        assertThat(messagesOf("recordings/patroni/promoted-by-hand"))
                .last()
                .asString()
                .contains("has recovered", "only one side of the split accepted may be lost");
    }

    @Test
    void aPageForShortOutagesKeepsTheirStep() throws IOException {
        Path directory = Path.of("src/test/resources/recordings/zipnet/leader-flaps-modelled");
        // With a shorter period, the same elections cost enough to page.
        String config = Files.readString(directory.resolve(RecordingFiles.CONFIG))
                .replace("round-period: 3s", "round-period: 1s500ms")
                .replace("fold-deadline: 2s", "fold-deadline: 1s");
        Replay replay = new Replay(List.of(VirtualWatch.config(config)), Profiles.load(), Replay.Sight.PAGES);
        replay.showMessages(message -> messages.add(message.text()));
        replay.play(directory, change -> {});

        assertThat(messages)
                .filteredOn(message -> message.contains("(page)"))
                .isNotEmpty()
                .allMatch(message -> message.contains("Read the logs of the recent leaders"));
    }

    @Test
    void aFirstStallDoesNotKeepReturningBecauseABondDid() {
        assertThat(messagesOf("recordings/zipnet/one-after-another-modelled"))
                .filteredOn(message -> message.contains("server-3 is submitting no partials"))
                .isNotEmpty()
                .noneMatch(message -> message.contains("has occurred more than once"));
    }

    @Test
    void theDcsIsTheNextCheckWhenNoReplicaIsPromoted() {
        assertThat(messagesOf("recordings/patroni/dcs-disk-stalls").get(0))
                .contains("there is no primary", "check that the DCS accepts writes");
    }

    @Test
    void theTitleNamesTheMemberOfTheStep() {
        assertThat(messagesOf("recordings/patroni/stalled-disk-follower")
                        .get(0)
                        .lines()
                        .findFirst())
                .hasValueSatisfying(title -> assertThat(title).contains("m2").doesNotContain("m0"));
    }

    @Test
    void theResolutionOfAReplacedBlockMentionsTheFailsafe() {
        assertThat(messagesOf("recordings/interop/forgery-replaced"))
                .last()
                .asString()
                .contains("Resolved", "If you enabled the failsafe, find out how the message was accepted before")
                .doesNotContain("bridge");
    }

    @Test
    void aRollingRestartAtNewAddressesIsSilentAndNoFaultOfTheAgentsDns() {
        assertThat(play("recordings/consul/rolling-new-addresses").incidents())
                .flatMap(Incident::causes)
                .extracting(RankedCause::cause)
                .contains("member-stopped")
                .doesNotContain("agent-dns-failing");
        assertThat(messages).isEmpty();
    }

    @Test
    void publishersThatAreDeployedInPairsSendNothing() {
        assertThat(play("recordings/zipnet/publishers-deployed-modelled").incidents())
                .isNotEmpty();
        assertThat(messages).isEmpty();
    }

    @Test
    void publishersDoNotCountWhileTheirAbsenceIsStillAwaited(@TempDir Path copy) throws IOException {
        playPublishers(copy, "thresholds: {}", "thresholds: {member-down: {warning: 15s}}");
        assertThat(messages).isEmpty();
    }

    @Test
    void twoAbsentMembersOfAnotherRoleAreReported(@TempDir Path copy) throws IOException {
        playPublishers(copy, "role: client", "role: aggregator");
        assertThat(messages).first().asString().contains("client-1", "client-2");
    }

    /** Replays the deployment of publishers with a changed configuration. */
    private void playPublishers(Path copy, String setting, String replacement) throws IOException {
        try (Stream<Path> files =
                Files.list(Path.of("src/test/resources/recordings/zipnet/publishers-deployed-modelled"))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        Path config = copy.resolve(RecordingFiles.CONFIG);
        Files.writeString(config, Files.readString(config).replace(setting, replacement));
        Replay replay = new Replay(TestClusters.loadAll(config).clusters(), Profiles.load(), Replay.Sight.ALL);
        replay.showMessages(message -> messages.add(message.text()));
        assertThat(Replayed.of(copy, replay).incidents()).isNotEmpty();
    }

    private List<String> messagesOf(String recording) {
        var unused = play(recording);
        return messages;
    }

    private Replayed play(String recording, Maintenance... windows) {
        Path directory = Path.of("src/test/resources", recording);
        AgentConfig config = TestClusters.loadAll(directory.resolve(RecordingFiles.CONFIG));
        Replay replay = new Replay(config.clusters(), Profiles.load(), Replay.Sight.ALL);
        replay.declare(windows.length == 0 ? config.maintenance() : List.of(windows));
        replay.showMessages(message -> messages.add(message.text()));
        return Replayed.of(directory, replay);
    }
}
