package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.catalogue.runbook.Restarts;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.incident.diagnosis.Procedures;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A step's declaration decides whether it carries the restart refusal, and its wording does not. */
@Tag("simulation")
class DeclaredRestartsTest {

    private static final Path FROZEN_MAJORITY = Path.of("src/test/resources/recordings/etcd/freeze-majority");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "remedies: {member-frozen: 'Restart {member} on {host}.'}",
                "remedies: {member-frozen: 'Run `systemctl restart etcd` on {host}.'}",
                "remedies: {member-frozen: 'Den Dienst neu starten.'}",
                "restarts: none\nremedies: {member-frozen: 'Now {restart}.'}",
                "restarts: none\nremedies: {member-frozen: {step: Bounce it., restarts: member}}",
                "remedies: {member-frozen: {step: 'Bounce {member}.', restarts: named}}",
                "remedies: {member-frozen: {step: Bounce them all., restarts: any}}"
            })
    void aStepThatMayRestartAMemberCarriesTheRefusal(String runbook) throws IOException {
        assertThat(steps(runbook)).isNotEmpty().allMatch(step -> step.contains(Procedures.REFUSAL));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "remedies: {member-frozen: {step: 'Restart the proxy of {member}.', restarts: none}}",
                "restarts: none\nremedies: {member-frozen: Call the platform team., restart-warning: Careful.}"
            })
    void aStepThatDeclaresNoRestartCarriesNoRefusalOrWarning(String runbook) throws IOException {
        assertThat(steps(runbook))
                .isNotEmpty()
                .noneMatch(step -> step.contains(Procedures.REFUSAL) || step.contains("Careful"));
    }

    @Test
    void theRestartWarningPrecedesAnUndeclaredStep() throws IOException {
        assertThat(steps("remedies: {member-frozen: Bounce it., restart-warning: Careful.}"))
                .isNotEmpty()
                .allMatch(step -> step.startsWith("Careful. Bounce it."));
    }

    @Test
    void anUnknownDeclarationIsRejected() {
        assertThatThrownBy(() -> steps("remedies: {member-frozen: {step: Bounce it., restarts: membre}}"))
                .hasMessageContaining("restarts")
                .hasMessageContaining("membre");
    }

    @Test
    void builtInStepsDeclareEveryRestartOfAVoter() {
        Set<String> exempt = new TreeSet<>();
        Profiles profiles = Profiles.load();
        for (String profile : profiles.names()) {
            Runbook.of(profiles.profile(profile).catalogue())
                    .remedies()
                    .forEach((key, remedies) -> remedies.forEach(remedy -> {
                        assertThat(remedy.restarts())
                                .as("%s of %s", key, profile)
                                .isNotEqualTo(Restarts.UNDECLARED);

                        if (remedy.restarts() == Restarts.NONE
                                && !RestartWording.instructions(remedy.template())
                                        .isEmpty()) {
                            exempt.add(profile + " " + key);
                        }
                    }));
        }
        // These stop a member that never serves,  a learner, a former primary that must be fenced, and a node that is
        // no
        // longer a member.
        // The side of a split brain that must stop is fenced too, and so are voters that the member list has dropped.
        // A restart onto the original data needs no approval.
        assertThat(exempt)
                .filteredOn(key -> !key.matches(
                        ".* (split-brain|shared-id|voter-dropped|history-lost)(\\.(stopped|undecided|rebuilt))?"))
                .containsExactly(
                        "etcd crash-loop.failed-starts",
                        "etcd database-fragmented",
                        "etcd empty-leader",
                        "patroni leader-multiple.first",
                        "patroni split-brain-risk.note",
                        "vault node-removed",
                        "vault node-removed.first",
                        "zookeeper empty-leader");
    }

    private List<String> steps(String runbook) throws IOException {
        Files.writeString(directory.resolve("mine.yaml"), "extends: etcd\n" + runbook + "\n");
        Path config = Files.writeString(
                directory.resolve(RecordingFiles.CONFIG),
                "profile-files: [mine.yaml]\n"
                        + Files.readString(FROZEN_MAJORITY.resolve(RecordingFiles.CONFIG))
                                .replace("profile: etcd", "profile: mine"));
        return Replayed.of(FROZEN_MAJORITY, TestClusters.loadAll(config)).incidents().stream()
                .filter(incident -> !incident.resolved())
                // The restart is approved once the members have hung for 30 s.
                .filter(incident -> incident.at().isBefore(incident.openedAt().plusSeconds(20)))
                .flatMap(incident -> incident.causes().stream())
                .filter(cause -> cause.cause().equals("member-frozen")
                        && cause.proven()
                        && cause.headline().matches(".* (is|are) unresponsive"))
                .map(RankedCause::next)
                // The variant member-frozen.unconfirmed keeps its built-in step.
                .filter(step -> !step.startsWith("Check the process"))
                .toList();
    }
}
