package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.console.ExitCode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class GenerateCommandTest {

    @TempDir
    private Path directory = Path.of("");

    private static Ended generate(String... arguments) {
        String[] all = new String[arguments.length + 1];
        all[0] = "generate";
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        return CliHarness.ofProgram().run(all);
    }

    @ParameterizedTest
    @CsvSource({
        "rules, alert: QuorumwatchLeaderAbsent",
        "tests, exp_alerts:",
        "inhibitions, inhibit_rules:",
        "dashboards, schemaVersion",
        "runbook, ### leader-absent"
    })
    void writesTheSameToStandardOutputAndToAFile(String what, String content) throws IOException {
        Path file = directory.resolve("file");
        Ended written = generate(what, "--to", file.toString());
        assertThat(written.code()).isEqualTo(ExitCode.OK);
        assertThat(written.out()).isEmpty();
        assertThat(generate(what).out()).contains(content).isEqualTo(Files.readString(file));
        assertThat(generate(what, "--to", "-").out()).isEqualTo(Files.readString(file));
    }

    @ParameterizedTest
    @CsvSource({
        "alertmanagers, --format=text, true",
        "alertmanagers, --no-compact, false",
        "webhooks, --format=text, false",
        "webhooks, --compact, true"
    })
    void theRulesAreCompactByDefaultBesideAnAlertmanager(String receiver, String option, boolean compact)
            throws IOException {
        Path file = Files.writeString(
                directory.resolve("quorumwatch.yaml"),
                "clusters: [{name: kv, profile: etcd, members: ['a:1']}]\nnotify: {" + receiver + ": 'http://b:1'}");

        assertThat(generate("rules", "--config", file.toString(), option).out())
                .contains(compact ? "QuorumwatchConditionFiring" : "QuorumwatchMemberDown", "severity: critical")
                .doesNotContain("severity: page");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rules", "tests", "inhibitions", "dashboards", "runbook"})
    void asJsonEachIsOneLineForPrograms(String what) {
        Ended ended = generate(what, "--format", "json");
        assertThat(ended.out().lines()).hasSize(1);
        assertThat(new JsonObject(ended.out()).isEmpty()).isFalse();
    }

    @Test
    void aFileThatCannotBeWrittenIsOneLineWithTheRemedy() {
        Ended ended = generate(
                "rules", "--to", directory.resolve("missing/rules.yaml").toString());
        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.errLines())
                .singleElement()
                .asString()
                .contains("missing/rules.yaml", "directory has to exist");
    }

    @Test
    void whatToWriteHasToBeSaid() {
        Ended ended = generate();
        assertThat(ended.code()).isEqualTo(ExitCode.USAGE);
        assertThat(ended.err()).contains("rules", "dashboards", "--help");
    }
}
