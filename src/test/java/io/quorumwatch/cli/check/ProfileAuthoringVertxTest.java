package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.reader.PageFormat;
import io.quorumwatch.testing.MockApi;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What {@code check} and {@code inspect} show to the author of a profile that reads JSON. */
@ExtendWith(VertxExtension.class)
@Tag("slow")
class ProfileAuthoringVertxTest {

    private static final String PROFILE = """
            extends: raft
            topology: leader
            pages: {format: none}
            requests:
              self: {path: /self, statuses: [200, 429]}
              peers: {path: /peers, every: 5s}
            signals:
              in-group: [{request: self, above: 0}]
              leads: [{request: self, field: /state, equals: Leader, missing: 0}]
              commit-index: [{request: self, field: /index}]
              queue: [{request: self, field: /queue}]
            identity: [{request: self, field: /name}]
            peers: [{request: peers, id: /id, voter: /votes, address: /address}]
            conditions: {election-fruitless: off, member-hung: off, commit-frozen: off}
            """;
    private static final String SELF = "{\"name\": \"a\", \"state\": \"Leader\", \"index\": \"42\"}";
    private static final String PEERS = """
            [{"id": "a", "votes": true, "address": "127.0.0.1:7000"},
             {"id": "b", "votes": true, "address": "b.test:7000"},
             {"id": "c", "votes": false, "address": "c.test:7000"}]
            """;

    private MockApi member;

    @TempDir
    private Path directory;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        member = new MockApi(vertx);
        member.put("/self", 429, SELF);
        member.put("/peers", 200, PEERS);
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private Ended check(String profile, String settings, String... options) throws IOException {
        String config = write("agent.yaml", """
                profile-files: ['%s']
                clusters:
                  - {name: kv, profile: mine, poll-every: 20s, scrape-timeout: 20s, %s members: [{name: a, metrics: '%s'}]}
                """.formatted(write("mine.yaml", profile), settings, member.url()));
        return CliHarness.ofProgram()
                .run(Stream.concat(Stream.of("check", "--config", config), Stream.of(options))
                        .toArray(String[]::new));
    }

    private Ended inspect(String... arguments) throws IOException {
        return CliHarness.ofProgram()
                .run(Stream.concat(Stream.of("inspect", "--profile", write("mine.yaml", PROFILE)), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    @Test
    void checkPrintsEveryError() throws IOException {
        Ended ended = check(PROFILE.replace("every: 5s", "evry: 5s").replace("/index", "index"), "");

        assertThat(ended.code()).isEqualTo(2);
        assertThat(ended.err()).contains("mine.yaml:6", "did you mean \"every\"", "mine.yaml:10", "JSON Pointer");
    }

    @Test
    void aMisspeltSignalIsAWarningWithTheRightName() throws IOException {
        assertThat(check(PROFILE, "").out()).doesNotContain("not defined");

        Ended ended = check(PROFILE.replace("leads:", "lead:"), "");

        assertThat(ended.code()).isZero();
        assertThat(ended.out())
                .contains("signals.leads", "leader-absent", "did you mean \"leads\" instead of \"lead\"?");
    }

    @Test
    void onlyConditionsThatAreOnNeedTheirSignal() throws IOException {
        String withoutElections = PROFILE.replace("election-fruitless: off, ", "");

        assertThat(check(withoutElections, "").out()).contains("signals.elections", "election-fruitless cannot be");
        assertThat(check(withoutElections, "thresholds: {election-fruitless: off},")
                        .out())
                .doesNotContain("not defined");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"field: /queues/*/size", "field: /leader, equals: \"{member}\""})
    void whatLooksLikeAPatternIsAWarning(String keys) throws IOException {
        assertThat(check(PROFILE, "").out()).doesNotContain("literally");
        assertThat(check(PROFILE.replace("field: /queue", keys), "").out()).contains("taken literally", "use a query");
    }

    @Test
    void aSystemWithoutAnIndexIsToldWhatToTurnOff() throws IOException {
        String withoutIndex = PROFILE.replace("commit-index:", "other:");
        String advice = check(withoutIndex, "").out().replaceAll("(?s).*set conditions: \\{(.*?)}.*", "$1");

        assertThat(check(withoutIndex.replace("conditions: {", "conditions: {" + advice + ", "), "")
                        .out())
                .contains("is valid")
                .doesNotContain("not defined");
    }

    @Test
    void theProfilesOwnPathIsNotRedacted() throws IOException {
        assertThat(check(PROFILE.replace("/self", "/jsz"), "").out()).contains(member.url() + "/jsz");
    }

    @Test
    void theStartTimeOfRestartsIsAlsoTheSignal() throws IOException {
        String profile = write("starts.yaml", PROFILE + "restart: {start-time: {request: self, field: /index}}");

        assertThat(CliHarness.ofProgram()
                        .run("inspect", "--profile", profile, member.url())
                        .out())
                .contains("found start-time: 42");
    }

    @Test
    void liveCheckSaysWhyAQueryFails() throws IOException {
        assertThat(check(PROFILE.replace("field: /queue", "query: length(queue)"), "", "--live")
                        .out())
                .contains("query self#length(queue) failed: ");
    }

    /** A profile that extends {@code raft} inherits its conditions, and must define the signals. */
    static Stream<String> builtInProfiles() {
        return Profiles.load().names().stream().filter(name -> !name.equals("raft"));
    }

    @ParameterizedTest
    @MethodSource("builtInProfiles")
    void extendingABuiltInProfileWarnsOfNothing(String name) throws Exception {
        Profile profile = Profiles.load()
                .with(List.of(new UserProfile.File(Path.of("mine.yaml"), "extends: " + name)))
                .profile("mine");

        assertThat(SignalWarnings.of(profile, ProfileDetector.cluster(name, List.of())))
                .isEmpty();
    }

    @Test
    void liveCheckNamesMissingSignalsAndUnwatchedVoters() throws IOException {
        Ended ended = check(PROFILE, "", "--live");

        assertThat(ended.code()).as(ended.out()).isZero();
        assertThat(ended.out())
                .contains("missing queue", "voter b (http://b.test:" + member.port() + ") is not watched")
                .doesNotContain("missing leads", "voter a", "voter c");
    }

    @Test
    void liveCheckReportsABackgroundRequestThatFails() throws IOException {
        member.put("/peers", 403, "denied");

        Ended ended = check(PROFILE, "", "--live");

        assertThat(ended.code()).isZero();
        assertThat(ended.out()).contains("request peers failed: status 403", "credentials");
    }

    @ParameterizedTest
    @CsvSource({"{}, not those of mine", "<html>, request self is not JSON"})
    void liveCheckFailsForAnotherSystemDespiteDefaults(String body, String message) throws IOException {
        member.put("/self", 200, body);

        Ended ended = check(PROFILE, "", "--live");

        assertThat(ended.code()).isOne();
        assertThat(ended.out()).contains(message);
    }

    @Test
    void jsonInPlaceOfMetricsIsCalledJson() throws IOException {
        member.put("/metrics", 200, "\n  " + SELF);

        assertThat(check("extends: etcd", "", "--live").out()).contains(PageFormat.JSON_INSTEAD_OF_METRICS);
        assertThat(CliHarness.ofProgram()
                        .run("inspect", "--profile", "etcd", member.url())
                        .err())
                .contains(PageFormat.JSON_INSTEAD_OF_METRICS);
    }

    @Test
    void inspectShowsRequestsPeersAndTheSourceOfEachSignal() throws IOException {
        Ended ended = inspect(member.url());

        assertThat(ended.code()).isZero();
        assertThat(ended.outLines())
                .containsExactly(
                        "request self: GET /self, status 429",
                        "request peers: GET /peers, status 200",
                        "identity: a",
                        "peers[0]: a, voter 1, address 127.0.0.1:7000",
                        "peers[0]: b, voter 1, address b.test:7000",
                        "peers[0]: c, voter 0, address c.test:7000",
                        "found leads: 1, own, from self#/state equals [Leader] (missing: 0)",
                        "found commit-index: 42, own, from self#/index",
                        "found in-group: 1, own, from self#status above 0",
                        "missing queue, requires self#/queue");
    }

    @Test
    void inspectFailsOnlyWhereAScrapeWould() throws IOException {
        member.put("/peers", 500, "no leader");
        Ended background = inspect(member.url(), "--format", "json");
        assertThat(background.code()).isZero();
        assertThat(background.outLines().stream().map(JsonObject::new).map(line -> line.getString("problem")))
                .containsOnlyOnce("failed: status 500");

        member.put("/self", 200, "[" + "0,".repeat(JsonRequest.MAX_BODY_BYTES) + "0]");
        Ended scrape = inspect(member.url());
        assertThat(scrape.code()).isOne();
        assertThat(scrape.out()).contains("request self: GET /self, failed: too_large");
    }

    @Test
    void inspectSendsTheCredentialsOfTheUrlAndShowsNone() throws IOException {
        member.put("/self", 200, "{\"name\": \"s3cr3t-key\"}");

        Ended ended = inspect("http://me:hunter22@" + member.address() + "?key=s3cr3t-key");

        assertThat(member.requests()).hasSize(2).allMatch(request -> request.contains("?key=s3cr3t-key Basic "));
        assertThat(ended.out() + ended.err()).contains("identity").doesNotContain("hunter22", "s3cr3t");
    }

    @Test
    void inspectReadsSavedResponses() throws IOException {
        String self = write("self.json", SELF);

        assertThat(inspect(self).out()).contains("found leads: 1", "add --response peers=FILE");
        assertThat(inspect(self, "--response", "peers=" + write("peers.json", PEERS))
                        .out())
                .contains("peers[0]: b");
        assertThat(inspect(self, "--response", "pears=x").err()).contains("unknown request 'pears'");
        assertThat(member.requests()).isEmpty();
    }
}
