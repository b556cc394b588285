package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.check.ConfigReport.TargetLook;
import io.quorumwatch.cli.console.ExitCode;
import io.quorumwatch.cli.inspect.MissingSignal;
import io.quorumwatch.config.TestVocabulary;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckCommandTest {

    private static final String GOOD = """
            agent: {id: watcher-1}
            clusters:
              - name: acme.mainnet
                profile: zipnet
                parameters: {round-period: 5s}
                thresholds: {leader-absent: off, raft-lag-entries: 10, bond-missing: {warning: 10s, page: 1m}}
                members:
                  - {name: s1, metrics: "http://127.0.0.1:19100", logs: {journal: {unit: zipnet}}}
                discover: {file-sd: [targets/*.json]}
            """;

    @TempDir
    private Path directory;

    private final CliHarness cli =
            new CliHarness().with("check", console -> new CheckCommand(console, TestVocabulary::new));

    @Test
    void warnsOfWhatIsRightAndDoesNotDoWhatIsExpectedOfIt() throws IOException {
        Path file = write("notify: {alertmanagers: [\"http://127.0.0.1:9093\"]}\n"
                + GOOD.replace("profile: zipnet", "profile: zipnet\n    poll-every: 16s"));

        Ended text = cli.run("check", "--config", file.toString());
        assertThat(text.code()).isZero();
        assertThat(text.outLines())
                .contains(
                        "  notify    alertmanager http://127.0.0.1:9093",
                        "warning: acme.mainnet.poll-every: a scrape interval of 16s detects a stalled round later than its deadline of 15s");

        Ended json = cli.run("check", "--config", file.toString(), "--format", "json");
        assertThat(json.outLines())
                .filteredOn(line -> line.contains("\"kind\":\"warning\""))
                .extracting(
                        line -> new JsonObject(line).getString("key") + " " + new JsonObject(line).getString("reason"))
                .containsExactly(
                        "acme.mainnet.poll-every long_interval", "acme.mainnet.poll-every longer_than_round_deadline");
    }

    @Test
    void aNameThatIsEmptyIsNotTakenForADirectory() {
        assertThat(cli.run("check", "--config", "").errLines())
                .containsExactly("the configuration file: empty file name; expected a readable file");
    }

    @Test
    void printsWhatItUnderstood() throws IOException {
        Path file = write(GOOD);

        Ended ended = cli.run("check", "--config", file.toString());

        assertThat(ended.err()).isEmpty();
        assertThat(ended.code()).isZero();
        assertThat(ended.outLines())
                .contains(
                        file + " is valid: 1 cluster, 1 member",
                        "agent watcher-1",
                        "  listen    127.0.0.1:9745 (local only), HTTP, no authentication",
                        "  notify    none",
                        "acme.mainnet, profile zipnet: scrape interval 1s, timeout 900ms",
                        "  parameter round-period: 5s",
                        "  parameter round-deadline: 15s (default)",
                        "  threshold bond-missing: warning 10s, page 1m",
                        "  threshold leader-absent: off",
                        "  threshold raft-lag-entries: 10",
                        "  member    s1, committee, http://127.0.0.1:19100/metrics, logs: journal zipnet",
                        "  discovery file-sd targets/*.json");
    }

    @Test
    void showsDeclaredHostsAndThatThereIsAReserveToken() throws IOException {
        Files.writeString(directory.resolve("reserve.token"), "reserve-secret-0123456789");
        String file = write("http: {reserve-token-file: reserve.token}\n"
                        + GOOD.replace("name: s1,", "name: s1, host: db-1,"))
                .toString();

        assertThat(String.join("\n", cli.run("check", file).outLines()))
                .contains("restart reservations, with the reserve token", "/metrics, host: db-1, logs:")
                .doesNotContain("reserve-secret");
        assertThat(String.join("\n", cli.run("check", "--format", "json", file).outLines()))
                .contains("\"reserve_token\":true", "\"host\":\"db-1\"")
                .doesNotContain("reserve-secret");
    }

    @Test
    void printsJsonLinesForPrograms() throws IOException {
        Ended ended =
                cli.run("check", "--format", "json", "--config", write(GOOD).toString());

        assertThat(ended.code()).isZero();
        JsonObject agent = new JsonObject(ended.outLines().get(0));
        JsonObject cluster = new JsonObject(ended.outLines().get(1));
        assertThat(ended.outLines()).hasSize(2);
        assertThat(agent.getString("kind")).isEqualTo("agent");
        assertThat(agent.getString("listen")).isEqualTo("127.0.0.1:9745");
        assertThat(cluster.getString("watched")).isEqualTo("acme.mainnet");
        assertThat(cluster.getJsonObject("parameters").getString("round-period"))
                .isEqualTo("5s");
        assertThat(cluster.getJsonArray("defaults").getList())
                .contains("round-deadline")
                .doesNotContain("round-period");
        assertThat(cluster.getJsonArray("members").getJsonObject(0).getString("metrics"))
                .isEqualTo("http://127.0.0.1:19100/metrics");
    }

    @Test
    void aWrongFileGivesOneLinePerProblem() throws IOException {
        Path file = write(GOOD.replace("5s", "5").replace("off", "of"));

        Ended ended = cli.run("check", "--config", file.toString());

        assertThat(ended.code()).isEqualTo(ExitCode.USAGE);
        assertThat(ended.out()).isEmpty();
        assertThat(ended.errLines()).hasSize(2).allMatch(line -> line.startsWith(file.toString()));
    }

    @Test
    void aBareHoldIsShownAsItWasWritten() throws IOException {
        Ended ended =
                cli.run("check", "--config", write(GOOD.replace("off", "10m")).toString());

        assertThat(ended.outLines()).contains("  threshold leader-absent: 10m");
    }

    @Test
    void aConditionOfTheAgentItselfCannotBeChangedForACluster() throws IOException {
        Ended ended = CliHarness.ofProgram()
                .run(
                        "check",
                        "--config",
                        write(GOOD.replace("leader-absent", "watcher-paused")).toString());

        assertThat(ended.code()).isEqualTo(ExitCode.USAGE);
        assertThat(ended.errLines()).singleElement().asString().contains("thresholds.watcher-paused: unknown key");
    }

    @Test
    void programsGetProblemsAsJsonLines() throws IOException {
        Ended ended = cli.run(
                "check",
                "--format=json",
                "--config",
                write(GOOD.replace("5s", "5")).toString());

        assertThat(ended.code()).isEqualTo(ExitCode.USAGE);
        assertThat(ended.err()).isEmpty();
        assertThat(ended.outLines()).singleElement().satisfies(line -> {
            JsonObject problem = new JsonObject(line);
            assertThat(problem.getInteger("line")).isEqualTo(5);
            assertThat(problem.getString("key")).isEqualTo("clusters[0].parameters.round-period");
            assertThat(problem.getString("nearest")).isEqualTo("5s");
        });
    }

    @Test
    void theWebConfigurationIsCheckedToo() throws IOException {
        Path web = Files.writeString(directory.resolve("web.yaml"), "basic_auth_users: {alice: secret}\n");

        Ended ended = cli.run(
                "check",
                "--config",
                write("http: {web-config-file: web.yaml}\n" + GOOD).toString());

        assertThat(ended.code()).isEqualTo(ExitCode.USAGE);
        assertThat(ended.errLines()).singleElement().asString().startsWith(web + ":1: basic_auth_users.alice: ");
    }

    @Test
    void anUnknownFormatIsOneLine() {
        Ended ended = cli.run("check", "--config", "any.yaml", "--format", "xml");

        assertThat(ended.code()).isEqualTo(ExitCode.USAGE);
        assertThat(ended.errLines()).singleElement().asString().contains("expected text or json but was 'xml'");
    }

    @Test
    void aLiveCheckNamesWhatDoesNotAnswerAndWhatIsMissing() {
        MissingSignal missing =
                new MissingSignal("leads", List.of("mosaik_groups_leader_is_local"), List.of("leader-absent"));
        StringWriter out = new StringWriter();
        ConfigText text = new ConfigText(new PrintWriter(out), new TestVocabulary());
        List.of(
                        new TargetLook(
                                "acme.mainnet", "s1", Duration.ofMillis(12), null, null, List.of(missing), null, null),
                        new TargetLook(
                                "acme.mainnet",
                                "s2",
                                Duration.ofMillis(3),
                                "bad_status",
                                "status 503",
                                List.of(),
                                null,
                                null))
                .forEach(text::looked);
        text.finished(false);

        assertThat(out.toString().lines())
                .contains(
                        "acme.mainnet/s1: responded after 12 ms",
                        "  missing leads, requires mosaik_groups_leader_is_local; cannot evaluate leader-absent",
                        "acme.mainnet/s2: bad_status (status 503) after 3 ms");
    }

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("quorumwatch.yaml"), text);
    }
}
