package io.quorumwatch.cli.replay;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Refusals that waiting cannot end, on real recordings with one modelled circumstance. */
@Tag("simulation")
class NarrowedRefusalsTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"refused, true", "timeout, false"})
    void aStalledStandbyMayRestartOnlyIfTheOtherReplicaIsProvenStopped(String error, boolean safe) throws IOException {
        EditedRecording recording = new EditedRecording("patroni/standby-hangs");
        Replayed run = recording
                .edit(scrape -> {
                    if (scrape.getString("member").equals("m2") && recording.secondOf(scrape) > 10) {
                        scrape.getMap().keySet().retainAll(Set.of("at", "took", "member"));
                        scrape.put("error", error);
                    }
                })
                .replay(directory);

        assertThat(run.adviceAt(60, "m3").safe())
                .as(run.adviceAt(60, "m3").message())
                .isEqualTo(safe);
        assertThat(run.adviceAt(20, "m3").safe()).isFalse();
        assertThat(run.adviceAt(60, "m1").safe()).isFalse();
    }

    /** The CA is made to expire before or after the members' start, and the recording ends before its file is renewed. */
    @ParameterizedTest
    @CsvSource({"1700000000000, same, true", "1700000000000, '', false", "1799159588000, same, false"})
    void anExpiredCaOnlyWarnsIfAMemberHasStartedWithItsCertificatesSince(long expiry, String issuer, boolean outdated)
            throws IOException {
        Replayed run = new EditedRecording("etcd/ca-expired")
                .freeze(90, 90)
                .edit(scrape -> {
                    JsonObject probe = scrape.getJsonObject("probe");
                    if (probe != null) {
                        boolean read = probe.containsKey("peer_certificates")
                                && probe.getJsonArray("peer_certificates").size() == 3;
                        probe.put("ca_file_expiry", expiry).put("peer_issuer", read ? issuer : "pending");
                    }
                })
                .replay(directory);

        assertThat(run.adviceAt(END, "m2").safe()).isEqualTo(outdated);
        assertThat(run.firingAt(END)).containsOnly("certificate-expiring");
        assertThat(run.incidents().stream().allMatch(incident -> incident.severity() == Severity.WARNING))
                .isEqualTo(outdated);
    }

    /** The peer ports are made to show their issuer only from second 40. */
    @Test
    void thePageForAnExpiredCaEndsWithTheProofOfAnOldCopy() throws IOException {
        EditedRecording recording = new EditedRecording("etcd/ca-expired").freeze(90, 90);
        Replayed run = recording
                .edit(scrape -> {
                    JsonObject probe = scrape.getJsonObject("probe");
                    if (probe != null) {
                        probe.put("ca_file_expiry", 1700000000000L)
                                .put("peer_issuer", recording.secondOf(scrape) > 40 ? "same" : "");
                    }
                })
                .replay(directory);

        assertThat(run.incidentAt(35).severity()).isEqualTo(Severity.PAGE);
        assertThat(run.incidentAt(35).summary()).startsWith("c is serving, but the CA in the agent's `ca-file` is");
        assertThat(run.incidentAt(END).severity()).isEqualTo(Severity.WARNING);
        assertThat(run.incidentAt(END).firstCause().next()).contains("which is an old copy");
    }

    @ParameterizedTest
    @CsvSource({"'discover: {dns: {name: pg.internal}}', true", "'', false"})
    void aSilentPrimaryThatDiscoveryKeepsComesWithItsRelease(String discover, boolean kept) throws IOException {
        Replayed run = new EditedRecording("patroni/freeze-patroni-to-end")
                .configure(text -> text.replaceFirst("(?m)^( +)members:", "$1" + discover + "\n$1members:"))
                .replay(directory);

        String step = String.valueOf(run.adviceAt(60, "pg-3").nextStep());
        assertThat(step).contains("may still accept writes");
        assertThat(step.contains("`committee-size`")).as(step).isEqualTo(kept);
    }

    @Test
    void committeeSizeEndsTheRefusalThatNamesIt() throws IOException {
        String name = "etcd/healthy";
        assertThat(Replayed.of("recordings/" + name).advice())
                .anyMatch(change -> change.advice().message().contains("set the committee-size"));

        Replayed run = new EditedRecording(name)
                .configure(text ->
                        text.replaceFirst("(?m)^( +)(profile: etcd)$", "$1$2\n$1parameters: {committee-size: 3}"))
                .replay(directory);

        assertThat(run.advice()).noneMatch(change -> change.advice().reason() == Reason.MEMBERSHIP_UNKNOWN);
    }
}
