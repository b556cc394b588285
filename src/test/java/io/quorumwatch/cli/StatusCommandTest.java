package io.quorumwatch.cli;

import static io.quorumwatch.cli.agent.AgentAnswers.finding;
import static io.quorumwatch.cli.agent.AgentAnswers.health;
import static io.quorumwatch.cli.agent.AgentAnswers.openWith;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.agent.FakeAgent;
import io.quorumwatch.config.TestVocabulary;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class StatusCommandTest {

    private final CliHarness cli =
            new CliHarness().with("status", console -> new StatusCommand(console, TestVocabulary::new));

    @RegisterExtension
    private final FakeAgent agent = new FakeAgent();

    private Ended ask(String... more) {
        String[] arguments = new String[more.length + 3];
        arguments[0] = "status";
        arguments[1] = "--url";
        arguments[2] = agent.url();
        System.arraycopy(more, 0, arguments, 3, more.length);
        return cli.run(arguments);
    }

    @Test
    void tellsWhatIsWrongWhyAndWhatToDo() {
        agent.says(
                "/health",
                503,
                health(
                        "not_ready",
                        "acme/round not_ready round-stall",
                        "acme/bond affected partition",
                        "acme/leader ready",
                        "agent/scrape affected most-looks-fail",
                        "lab/round not_ready round-stall"));
        Ended ended = ask("--components");
        assertThat(ended.err()).isEmpty();
        assertThat(ended.outLines())
                .containsExactly(
                        "NOT READY  at 2026-05-01T12:01:00.000Z",
                        "PAGE  acme  round-stall  since 2026-05-01T12:00:55.000Z  [acme-20260501T120035.000Z]",
                        "    cause: member-stopped on m2, m3 (very likely)",
                        "    next:  start m2",
                        "    resolved: member-down on m2",
                        "  NOT READY  acme/round  round-stall  since 2026-05-01T12:00:00.000Z",
                        "  AFFECTED  acme/bond  partition  since 2026-05-01T12:00:00.000Z",
                        "  AFFECTED  agent/scrape  most scrapes are failing  since 2026-05-01T12:00:00.000Z",
                        "  NOT READY  lab/round  round-stall  since 2026-05-01T12:00:00.000Z");
        assertThat(ask().out()).contains("--components").doesNotContain("acme/", "lab/");
        assertThat(ended.code()).isEqualTo(2);
    }

    @Test
    void whatIsOverIsToldApartFromWhatStandsForEachMember() {
        agent.says("/health", 200, health("affected", "acme/member affected member-down"))
                .says(
                        "/api/v1/incidents",
                        200,
                        openWith(
                                finding("round-stall", null, "12:00:55", false),
                                finding("member-down", "m2", "12:00:32", false),
                                finding("member-down", "m4", "12:03:00", true),
                                finding("member-down", "m3", "12:02:00", true)));
        assertThat(ask().outLines())
                .contains(
                        "PAGE  acme  member-down on m3, m4  since 2026-05-01T12:02:00.000Z  [acme-20260501T120035.000Z]",
                        "    resolved: round-stall; member-down on m2");
    }

    @Test
    void anIncidentInWhichNothingFiresAnyMoreSaysSo() {
        agent.says("/health", 200, health("ready", "acme/member ready"))
                .says("/api/v1/incidents", 200, openWith(finding("member-down", "m2", "12:00:32", false)));
        assertThat(ask().outLines())
                .contains(
                        "PAGE  acme  no active conditions  [acme-20260501T120035.000Z]",
                        "    resolved: member-down on m2");
    }

    @Test
    void manyMembersWithTheSameStayOneLine() {
        String[] findings = IntStream.rangeClosed(1, 7)
                .mapToObj(member -> finding("member-down", "m" + member, "12:00:32", true))
                .toArray(String[]::new);
        agent.says("/health", 200, health("affected", "acme/member affected member-down"))
                .says("/api/v1/incidents", 200, openWith(findings));
        assertThat(ask().out())
                .contains("  member-down on m1, m2, m3, m4, m5 and 2 more  since ")
                .doesNotContain("over:");
    }

    @Test
    void eachClusterIsALineWithWhoAnswersAndWhoLeads() {
        isWell().says(
                        "/api/v1/clusters",
                        200,
                        clusters(
                                cluster("acme", "ready", 4, "m1").put("failure_tolerance", 1),
                                cluster("lab", "affected", 2, "n1", "n2").put("failure_tolerance", 0),
                                cluster("kv", "not_ready", 1)
                                        .put("failure_tolerance", 0)
                                        .put("quorum_lost", true),
                                cluster("zip", "ready", 4)
                                        .put("failure_tolerance", 0)
                                        .put("service_needs", "every-member"),
                                cluster("shop", "affected", 1)
                                        .put("failure_tolerance", 0)
                                        .put("quorum_lost", true)
                                        .put("service_needs", "primary"),
                                cluster("pg", "not_ready", 4).put("failure_tolerance", 2),
                                cluster("era", "ready", 1)));
        Ended ended = ask();
        assertThat(ended.outLines())
                .containsExactly(
                        "READY  at 2026-05-01T12:01:00.000Z",
                        "  READY  acme  4 of 4 members up, leader m1, tolerates 1 failure",
                        "  AFFECTED  lab  2 of 4 members up, leaders n1 and n2, one more failure will lose quorum",
                        "  NOT READY  kv  1 of 4 members up, quorum lost",
                        "  READY  zip  4 of 4 members up, tolerates no failure",
                        "  AFFECTED  shop  1 of 4 members up, failover is impossible",
                        "  NOT READY  pg  4 of 4 members up",
                        "  READY  era  1 of 4 members up");
        assertThat(ended.code()).isZero();
    }

    @Test
    void countsUnwatchedVotersAndNamesRemovedMembers() {
        JsonObject grown = cluster("kv", "affected", 3)
                .put("votes", 5)
                .put("unwatched_voters", 2)
                .put("removed", JsonArray.of("m0"))
                .put("serving", JsonObject.of("m0", JsonObject.of("state", "not-serving", "reason", "down")));
        isWell().says("/api/v1/clusters", 200, clusters(grown));
        assertThat(ask().outLines())
                .endsWith(
                        "  AFFECTED  kv  3 of 4 members up, 3 of 5 voters watched",
                        "    m0 was removed from the cluster");
    }

    @Test
    void ofManyClustersThoseThatAreWellAreCounted() {
        JsonObject[] many = IntStream.rangeClosed(1, 21)
                .mapToObj(number -> cluster("c" + number, number == 7 ? "not_ready" : "ready", 4))
                .toArray(JsonObject[]::new);
        isWell().says("/api/v1/clusters", 200, clusters(many));
        assertThat(ask().outLines())
                .containsExactly(
                        "READY  at 2026-05-01T12:01:00.000Z",
                        "  NOT READY  c7  4 of 4 members up",
                        "  READY  20 other clusters");
    }

    private FakeAgent isWell() {
        return agent.says("/health", 200, health("ready", "acme/leader ready"))
                .says("/api/v1/incidents", 200, "{\"incidents\":[]}");
    }

    private static JsonObject cluster(String name, String status, int up, String... leaders) {
        return new JsonObject()
                .put("name", name)
                .put("status", status)
                .put("members", new JsonObject().put("total", 4).put("up", up))
                .put("leaders", new JsonArray(List.of(leaders)));
    }

    private static String clusters(JsonObject... clusters) {
        return new JsonObject()
                .put("clusters", new JsonArray(List.of(clusters)))
                .encode();
    }

    @Test
    void programsGetTheReportAsOneLine() {
        agent.says("/health", 503, health("not_ready", "acme/round not_ready round-stall"));
        Ended ended = ask("--format=json");
        assertThat(ended.outLines())
                .singleElement()
                .satisfies(line -> assertThat(new JsonObject(line))
                        .isEqualTo(new JsonObject(health("not_ready", "acme/round not_ready round-stall"))));
        assertThat(ended.code()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "ready,     acme/leader ready,                              0",
        "affected,  acme/member affected member-down,               1",
        "affected,  lab/leader not_ready leader-absent optional,    1",
        "affected,  acme/bond affected majority-unseen,             3",
        "not_ready, acme/leader not_ready leader-absent,            2",
        "not_ready, acme/leader not_ready stale,                    3",
        "not_ready, acme/leader not_ready not-looked-yet,           3",
        "not_ready, acme/service not_ready cannot-see,              3",
        "not_ready, acme/service not_ready no-leader,               2",
        "shutting_down, acme/leader ready,                          3"
    })
    void theExitCodeTellsHowBadItIsAndWhetherItCanBeTold(String status, String component, int code) {
        agent.says("/health", 503, health(status, component));
        assertThat(ask().code()).isEqualTo(code);
    }

    @Test
    void aWarningBesideABlindComponentThatMayHideWorseCannotBeTold() {
        agent.says(
                "/health", 503, health("not_ready", "acme/leader not_ready stale", "acme/member affected member-down"));
        assertThat(ask().code()).isEqualTo(3);
        agent.says(
                "/health", 503, health("not_ready", "acme/leader not_ready stale", "acme/round not_ready round-stall"));
        assertThat(ask().code()).isEqualTo(2);
    }

    @Test
    void anAgentThatHasNothingToWatchCannotTell() {
        agent.says("/health", 503, health("not_ready"));
        assertThat(ask().code()).isEqualTo(3);
    }

    @Test
    void whereNobodyListensOneLineTellsTheRemedy() {
        agent.close();
        Ended ended = ask();
        assertThat(ended.code()).isEqualTo(3);
        assertThat(ended.out()).isEmpty();
        assertThat(ended.errLines())
                .singleElement()
                .asString()
                .startsWith("quorumwatch: " + agent.url() + ": cannot reach the agent (")
                .contains("quorumwatch run --config FILE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html>hello</html>", "{\"status\":\"success\"}", "[]", "", "{\"error\":\"no\"}"})
    void whoeverIsNoAgentIsNotTakenForOne(String body) {
        agent.says("/health", 200, body);
        Ended ended = ask();
        assertThat(ended.code()).isEqualTo(3);
        assertThat(ended.out()).isEmpty();
        assertThat(ended.errLines()).singleElement().asString().contains("not a Quorumwatch agent (status 200");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ftp://localhost", "http://", "http://[", "http://h?x=1", "127.0.0.1"})
    void anAddressThatIsNoneIsAMistakeOnTheCommandLine(String url) {
        Ended ended = cli.run("status", "--url", url);
        assertThat(ended.code()).isEqualTo(2);
        assertThat(ended.errLines()).singleElement().asString().contains("--url: expected http://HOST:PORT");
    }

    @Test
    void userAndPasswordOfTheAddressAreSentAndShownNowhere() {
        String pair =
                Base64.getEncoder().encodeToString("ada:p@ss+word".getBytes(java.nio.charset.StandardCharsets.UTF_8));
        agent.wants("Basic " + pair).says("/health", 200, health("ready", "acme/leader ready"));
        Ended ended = cli.run("status", "--url", "http://ada:p%40ss+word@" + agent.hostAndPort() + "/");
        assertThat(ended.code()).isZero();
        assertThat(agent.asked()).first().isEqualTo("/health Basic " + pair);
        Ended refused = cli.run("status", "--url", "http://ada:secret@" + agent.hostAndPort());
        assertThat(refused.code()).isEqualTo(3);
        assertThat(refused.err()).contains("invalid username or password").doesNotContain("secret");
        assertThat(cli.run("status", "--url", "http://ada:sec ret@h").err()).doesNotContain("ret@");
    }

    @Test
    void thePasswordCanComeFromAFile(@TempDir Path directory) throws IOException {
        String file = Files.writeString(directory.resolve("password"), "p@ss word\r\n")
                .toString();
        agent.wants("Basic YWRhOnBAc3Mgd29yZA==").says("/health", 200, health("ready", "acme/leader ready"));

        assertThat(cli.run("status", "--url", "ada@" + agent.hostAndPort(), "--password-file", file)
                        .code())
                .isZero();
        assertThat(cli.run("status", "--url", agent.url(), "--password-file", file)
                        .err())
                .contains("needs a user");
    }

    @Test
    void whereAUserIsWantedTheMessageTellsHowToNameOne() {
        agent.wants("Basic x");
        Ended ended = ask();
        assertThat(ended.code()).isEqualTo(3);
        assertThat(ended.err()).contains("http://USER@HOST:PORT", "QUORUMWATCH_PASSWORD");
    }

    @Test
    void anAgentBehindAPathIsAskedThere() {
        agent.says("/watch/health", 200, health("ready", "acme/leader ready"))
                .says("/watch/api/v1/incidents", 200, "{\"incidents\":[]}");
        assertThat(cli.run("status", "--url", agent.url() + "/watch/").code()).isZero();
    }

    @Test
    @Timeout(Waiting.SECONDS)
    void watchingEndsWhenNobodyReadsIt() {
        agent.says("/health", 200, health("ready", "acme/leader ready"));
        CliHarness unread = new CliHarness(new FullWriter())
                .with("status", console -> new StatusCommand(console, TestVocabulary::new));
        Ended ended = unread.run("status", "--watch", "--url", agent.url());
        assertThat(ended.code()).isEqualTo(3);
        assertThat(ended.errLines()).singleElement().asString().contains("standard output: closed or full");
    }

    @Test
    void askingAnAgentAndWatchingByOneselfExcludeOneAnother() {
        assertThat(ask("--config", "any.yaml").code()).isEqualTo(2);
        assertThat(cli.run("status", "--config", "any.yaml", "--ca-file", "any.pem")
                        .code())
                .isEqualTo(2);
        assertThat(cli.run("status", "--watch", "--config", "any.yaml").code()).isEqualTo(2);
    }

    @Test
    void nothingContradictsTheIncidentOfALostQuorum() {
        agent.says(
                        "/health",
                        503,
                        health("not_ready", "acme/bond not_ready quorum-lost", "agent/scrape affected most-looks-fail"))
                .says(
                        "/api/v1/incidents",
                        200,
                        openWith(
                                finding("quorum-margin", null, "12:00:32", false),
                                finding("quorum-lost", null, "12:00:55", true)));

        assertThat(ask().out()).contains("quorum-lost").doesNotContain("--components", "resolved");
    }

    @ParameterizedTest
    @CsvSource({"acme/bond ready, ready", "acme/bond affected partition, affected"})
    void aBriefWatchIgnoresOnlyItsOwnLag(String component, String status) throws IOException {
        ObjectNode report =
                (ObjectNode) new ObjectMapper().readTree(health("affected", component, "agent/loop affected lagging"));

        StatusCommand.ignoreOwnLag(report);

        assertThat(report.path("status").asText()).isEqualTo(status);
    }
}
