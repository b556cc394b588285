package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.discovery.RosterInputs;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("simulation")
class MemberChangeTest {

    /** etcd 3.6, recorded from m1's address with {@code member-list}: m1 is removed, and then m3 is killed. */
    private static final Path RECORDING = Path.of("src/test/resources/stored/members-1");

    private static final Instant KILLED = Instant.parse("2026-12-26T12:39:30Z");

    @TempDir
    private Path directory;

    @Test
    void aRemovalIsQuietAndADiscoveredMemberIsMissed() throws IOException {
        Replay replay = new Replay(
                TestClusters.load(RECORDING.resolve(RecordingFiles.CONFIG)), Profiles.load(), Replay.Sight.ALL);
        List<String> remarks = new ArrayList<>();
        List<Incident> incidents = new ArrayList<>();
        replay.showRemarks(remarks::add);
        replay.play(RECORDING, message -> {
            if (message instanceof Incident incident) {
                incidents.add(incident);
            }
        });

        assertThat(remarks).isEmpty();
        assertThat(incidents).allMatch(incident -> incident.openedAt().isAfter(KILLED));
        assertThat(incidents)
                .filteredOn(incident -> incident.at().isBefore(KILLED.plusSeconds(20)))
                .flatExtracting(Incident::conditions)
                .extracting(IncidentCondition::condition)
                .contains("member-down", "quorum-lost");
    }

    /** etcd 3.6, recorded with {@code file-sd}: m2 and m3 are killed and taken out of the file at the same time. */
    @Test
    void aMajorityThatDiesAndLeavesDiscoveryPagesWithinTwentySeconds() throws IOException {
        Path recording = Path.of("src/test/resources/recordings/etcd/majority-leaves-discovery-2");
        Instant killed = Instant.parse("2026-12-26T12:54:35.131Z");
        List<Incident> pages = new ArrayList<>();
        new Replay(TestClusters.load(recording.resolve(RecordingFiles.CONFIG)), Profiles.load(), Replay.Sight.ALL)
                .play(recording, message -> {
                    if (message instanceof Incident incident && incident.severity() == Severity.PAGE) {
                        pages.add(incident);
                    }
                });

        assertThat(pages).isNotEmpty().noneMatch(Incident::resolved);
        assertThat(pages.get(0).at()).isBetween(killed, killed.plusSeconds(20));
        assertThat(pages.get(0).conditions())
                .extracting(IncidentCondition::condition)
                .contains("quorum-lost");
        assertThat(pages.get(0).conditions())
                .extracting(IncidentCondition::subject)
                .contains("m2", "m3");
    }

    /** The recorder of 0.2.0 dropped a dead Consul server as soon as autopilot had removed it. */
    @Test
    void theRosterDecidesAgainIfItsInputsWereRecorded() throws IOException {
        Path recording = Path.of("src/test/resources/recordings/consul/member-list-dead-server");

        assertThat(membersOverTime(recording).get(2)).containsExactly("consul-2", "consul-3");
        assertThat(membersOverTime(withInputs(recording)))
                .containsExactly(List.of("10.77.0.1:8501"), List.of("consul-1", "consul-2", "consul-3"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"stored/members-1", "recordings/vault/planned-removal"})
    void theReplayedRosterFollowsPlannedChangesAsTheRecorderDid(String name) throws IOException {
        Path recording = Path.of("src/test/resources", name);

        assertThat(membersOverTime(withInputs(recording))).hasSizeGreaterThan(2).isEqualTo(membersOverTime(recording));
    }

    /** A copy of a recording that followed the member list, as this release would have written it. */
    private Path withInputs(Path recording) throws IOException {
        for (String file : List.of(RecordingFiles.CONFIG, RecordingFiles.PAGES)) {
            Files.copy(recording.resolve(file), directory.resolve(file));
        }
        List<MemberChange> changes = MemberChange.read(recording);
        RosterInputs inputs = new RosterInputs(
                changes.get(0).members(), List.of(), new AllowedHosts(List.of("10.0.0.0/8", "127.0.0.0/8")), false);
        StringBuilder lines = new StringBuilder();
        for (MemberChange change : changes) {
            lines.append(new MemberChange(change.at(), change.members(), inputs).line());
        }
        Files.writeString(directory.resolve(MemberChange.FILE), lines);
        return directory;
    }

    private static List<List<String>> membersOverTime(Path recording) throws IOException {
        Replay replay = new Replay(
                TestClusters.load(recording.resolve(RecordingFiles.CONFIG)), Profiles.load(), Replay.Sight.PAGES);
        Set<List<String>> seen = new LinkedHashSet<>();
        replay.showStates(state -> seen.add(state.plan().cluster().members().stream()
                .map(MemberConfig::name)
                .toList()));
        replay.play(recording, message -> {});
        return List.copyOf(seen);
    }

    @Test
    void ignoresALineThatWasCutOff() throws IOException {
        Files.writeString(
                directory.resolve(MemberChange.FILE),
                Files.readString(RECORDING.resolve(MemberChange.FILE)) + "{\"at\":");
        assertThat(MemberChange.read(directory))
                .extracting(change -> change.members().size())
                .containsExactly(1, 3, 2);
    }

    @Test
    void keepsTheStateOfAPod() throws IOException {
        MemberConfig member = TestClusters.member("etcd-0", "voter");
        MemberChange change = new MemberChange(
                KILLED,
                List.of(
                        member.withPod(
                                Records.pod("storage", "uid", "10.0.0.1", Pod.State.EXITED, "exit code 137", KILLED)),
                        member.withPod(Records.pod("storage", "uid", null, Pod.State.DELETED, "", null))),
                new RosterInputs(List.of(), List.of(member), null, true));
        Files.writeString(directory.resolve(MemberChange.FILE), change.line());

        assertThat(MemberChange.read(directory)).containsExactly(change);
    }

    @Test
    void namesAnInvalidLine() throws IOException {
        Files.writeString(directory.resolve(MemberChange.FILE), "{\"at\": 1}\n");
        assertThatThrownBy(() -> MemberChange.read(directory))
                .isInstanceOf(BadRecordingException.class)
                .hasMessageEndingWith("line 1 is invalid");
    }
}
