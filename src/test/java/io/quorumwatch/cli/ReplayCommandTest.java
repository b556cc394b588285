package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.console.ExitCode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ReplayCommandTest {

    @TempDir
    private Path recording;

    @Test
    void aRecordingThatFitsItsConfigurationIsReplayedWithoutARemark() throws IOException {
        Ended ended = replay(look(1_000, "a"), look(2_000, "a"));
        assertThat(ended.code()).isEqualTo(ExitCode.OK);
        assertThat(ended.outLines()).isNotEmpty();
        assertThat(ended.err()).isEmpty();
    }

    @Test
    void looksAtMembersThatNobodyConfiguredAreSaidInOneLine() throws IOException {
        Ended ended = replay(look(1_000, "a"), look(1_000, "server-9"), look(2_000, "x\\ny"), look(3_000, "server-9"));
        assertThat(ended.code()).isEqualTo(ExitCode.OK);
        assertThat(ended.errLines())
                .singleElement()
                .asString()
                .contains("3 scrapes")
                .endsWith("no member server-9, x?y");
    }

    @Test
    void printsWhatSlackWouldGet() {
        String outage = "src/test/resources/recordings/etcd/kill-majority";
        List<JsonObject> messages = CliHarness.ofProgram()
                .run("replay", "--messages", "--format", "json", outage)
                .out()
                .lines()
                .map(JsonObject::new)
                .filter(line -> line.getString("kind").equals("message"))
                .toList();
        assertThat(messages)
                .extracting(line -> line.getString("text"))
                .anyMatch(text -> text.contains("(page): ") && text.contains(" is down"))
                .last()
                .asString()
                .startsWith("Resolved: ");
        assertThat(messages)
                .extracting(line -> line.getString("reason"))
                .contains("page")
                .endsWith("resolved");
        assertThat(CliHarness.ofProgram().run("replay", "--messages", outage).out())
                .contains(" message: Resolved: ", "\n    Next: ", "\n    Reason: page. A condition pages")
                .doesNotContain("u000A");
        assertThat(CliHarness.ofProgram().run("replay", outage).out()).doesNotContain(" message: ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            restart-advice: {repair: [{fault: NAME}]}                         | misconfigured
            recovery: {steps: {restore-source: {for: source, steps: [NAME]}}} | restore-learner
            recovery: {plans: {replace: {summary: x, steps: [NAME]}}}         | restore-learner-files
            """)
    void onlyARecordedProfileMayHaveARemovedName(String section, String name) throws IOException {
        Ended withoutProfile = replay(look(1_000, "a"), look(2_000, "a"));
        Path config = recording.resolve("quorumwatch.yaml");
        Files.writeString(
                config, "profile-files: [own.yaml]\n" + Files.readString(config).replace("etcd", "own"));
        Path profile =
                Files.writeString(recording.resolve("own.yaml"), "extends: etcd\n" + section.replace("NAME", name));

        Ended replayed = CliHarness.ofProgram().run("replay", "--format", "json", recording.toString());
        assertThat(replayed.code()).isEqualTo(ExitCode.OK);
        assertThat(replayed.outLines()).isNotEmpty().hasSameSizeAs(withoutProfile.outLines());

        Ended checked = CliHarness.ofProgram().run("check", config.toString());
        assertThat(checked.code()).isNotEqualTo(ExitCode.OK);
        assertThat(checked.err()).contains("own.yaml:2", name);

        Files.writeString(profile, "extends: etcd\n" + section.replace("NAME", "never-defined"));
        assertThat(CliHarness.ofProgram().run("replay", recording.toString()).err())
                .contains("own.yaml:2", "never-defined");
    }

    @Test
    void anEmptyRecordingIsSaid() throws IOException {
        Ended ended = replay();
        assertThat(ended.code()).isEqualTo(ExitCode.OK);
        assertThat(ended.errLines()).singleElement().asString().contains("nothing was evaluated");
    }

    @Test
    void aRecordingWithoutAConfigurationSaysHowToNameOne() throws IOException {
        Ended unused = replay(look(1_000, "a"));
        Files.delete(recording.resolve("quorumwatch.yaml"));
        Ended ended = CliHarness.ofProgram().run("replay", recording.toString());
        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.errLines()).singleElement().asString().contains("--config FILE");
    }

    @Test
    void looksOutOfOrderAreSaid() throws IOException {
        Ended ended = replay(look(60_000, "a"), look(75_000, "a"), look(1_000, "a"));
        assertThat(ended.code()).isEqualTo(ExitCode.OK);
        assertThat(ended.errLines()).singleElement().asString().contains("1 scrapes were skipped");
    }

    @Test
    void aLogThatIsMissingIsSaidOnceUnlessItsMemberNeverAnswered() throws IOException {
        Ended unused = replay(
                look(1_000, "logged"),
                look(1_000, "lost"),
                "{\"at\":1000,\"took\":5,\"member\":\"never-ran\",\"error\":\"refused\"}",
                look(2_000, "lost"));
        Files.createFile(recording.resolve("logged.log"));
        Files.writeString(recording.resolve("quorumwatch.yaml"), """
                clusters:
                  - name: acme
                    profile: zipnet
                    members:
                      - {name: logged, metrics: "http://127.0.0.1:19100/metrics", logs: {file: logged.log}}
                      - {name: lost, metrics: "http://127.0.0.1:19101/metrics", logs: {journal: {unit: acme}}}
                      - {name: never-ran, metrics: "http://127.0.0.1:19102/metrics", logs: {file: never-ran.log}}
                      - {name: never-asked, metrics: "http://127.0.0.1:19103/metrics", logs: {file: other.log}}
                """);
        Ended ended = CliHarness.ofProgram().run("replay", "--format", "json", recording.toString());
        assertThat(ended.code()).isEqualTo(ExitCode.OK);
        assertThat(ended.out()).doesNotContain("lost.log");
        assertThat(ended.errLines())
                .containsExactly(
                        "quorumwatch: " + recording + ": missing lost.log, so lost was evaluated without its log",
                        "quorumwatch: " + recording
                                + ": missing never-asked.log, so never-asked was evaluated without its log");
        assertThat(CliHarness.ofProgram()
                        .run("replay", "--no-logs", recording.toString())
                        .err())
                .isEmpty();
    }

    @Test
    void aLogThatWasCopiedLaterDoesNotMakeTheWatcherBlind() throws IOException {
        Files.writeString(
                recording.resolve("a.log"),
                "1970-01-01T00:00:02Z  INFO zipnet_node::roles::common: shutting down\n"
                        + "1970-01-01T00:05:00Z  INFO zipnet_node::roles::common: shutting down\n");
        Ended ended = replay(look(1_000, "a"), look(2_000, "a"));
        assertThat(ended.out()).contains("watcher-blind").doesNotContain("\"state\":\"firing\"");
        assertThat(ended.errLines()).singleElement().asString().contains("long after the last scrape");
    }

    @Test
    void aBadLineEndsItWithOneLineThatNamesThePlace() throws IOException {
        Ended ended = replay(look(1_000, "a").replace("\"took\":5", "\"took\":9223372036854775807"));
        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.errLines()).singleElement().asString().contains("pages.jsonl.gz:1: ");
    }

    @Test
    void aFileOfNoBytesEndsItWithOneLineThatNamesIt() throws IOException {
        Ended ended = replay(look(1_000, "a"));
        assertThat(ended.code()).isEqualTo(ExitCode.OK);
        Files.write(recording.resolve("pages.jsonl.gz"), new byte[0]);
        ended = CliHarness.ofProgram().run("replay", recording.toString());
        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.errLines())
                .singleElement()
                .asString()
                .contains("pages.jsonl.gz:1: ")
                .contains("empty");
    }

    @Test
    void recordingsOfOneClusterAreNotJudgedTogether() throws IOException {
        for (String each : List.of("monday", "tuesday")) {
            Ended ended = replayIn(Files.createDirectory(recording.resolve(each)), look(1_000, "a"));
            assertThat(ended.code()).isEqualTo(ExitCode.OK);
        }
        Ended ended = CliHarness.ofProgram().run("replay", recording.toString());
        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.errLines()).singleElement().asString().endsWith("use " + recording + "/*");
    }

    @Test
    void printsHealthAndRestartAdviceOnRequestOnly() throws IOException {
        Ended plain = replay(look(1_000, "a"), look(2_000, "a"));
        Ended json = CliHarness.ofProgram()
                .run("replay", "--health", "--restart-advice", "--format=json", recording.toString());

        assertThat(json.outLines()).containsSubsequence(plain.outLines());
        assertThat(json.out()).contains("\"kind\":\"health\"", "\"kind\":\"restart_advice\"");
        assertThat(plain.out()).doesNotContain("\"kind\":\"health\"", "restart_advice");
        assertThat(CliHarness.ofProgram()
                        .run("replay", "--health", "--restart-advice", recording.toString())
                        .out())
                .contains("acme health: ready", "acme restart of a: NOT safe");
    }

    @Test
    void rejectsANewerFormatBeforeReadingAnythingElse() throws IOException {
        Files.writeString(recording.resolve("recording.json"), "{\"format_version\": 2}");

        Ended ended = CliHarness.ofProgram().run("replay", recording.toString());

        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.errLines()).singleElement().asString().contains("format version 2", "Upgrade");
    }

    private Ended replay(String... lines) throws IOException {
        return replayIn(recording, lines);
    }

    private static Ended replayIn(Path recording, String... lines) throws IOException {
        Files.writeString(recording.resolve("quorumwatch.yaml"), """
                clusters:
                  - name: acme
                    profile: etcd
                    members:
                      - {name: a, metrics: "http://127.0.0.1:19100/metrics"}
                """);
        Path file = recording.resolve("pages.jsonl.gz");
        try (Writer writer =
                new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(file)), StandardCharsets.UTF_8)) {
            for (String line : lines) {
                writer.write(line + "\n");
            }
        }
        return CliHarness.ofProgram().run("replay", "--format", "json", recording.toString());
    }

    private static String look(long at, String member) {
        return "{\"at\":" + at + ",\"took\":5,\"member\":\"" + member
                + "\",\"status\":200,\"body\":\"etcd_server_is_leader 1\\n\"}";
    }
}
