package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.Endpoints;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** How {@code init} and {@code check --live} use a member list, including lists that are wrong. */
@ExtendWith(VertxExtension.class)
@Tag("slow")
class MemberListVertxTest {

    private static final String TLS = "src/test/resources/tls/";

    private final JsonArray list = new JsonArray();
    private final List<String> questions = new ArrayList<>();
    private boolean agrees;
    private FakeMember first;
    private FakeMember second;

    @TempDir
    private Path directory;

    @BeforeEach
    void startTwoMembers(Vertx vertx) throws Exception {
        first = FakeMember.start(vertx, etcd(1));
        second = FakeMember.start(vertx, etcd(2));
        list.add(entry(1, "a", url(first))).add(entry(2, "b", url(second)));
    }

    @Test
    void oneAddressGivesEveryMemberWithItsNameAndRole() {
        list.getJsonObject(1).put("isLearner", true);

        Ended init = init(url(first));

        assertThat(init.err()).isEmpty();
        assertThat(init.out()).containsSubsequence("name: a", url(first), "name: b", "role: learner", url(second));
        assertThat(questions).isEmpty();
    }

    @Test
    void aReplacedNameIsReported() {
        list.getJsonObject(1).put("name", "it's b");

        Ended init = init(url(first));

        assertThat(init.code()).isZero();
        assertThat(init.errLines()).singleElement().asString().contains("the member \"it's b\" is named 127.0.0.1");
    }

    @Test
    void aLoadBalancerIsReplacedByTheAdvertisedAddress(Vertx vertx) throws Exception {
        FakeMember balancer = FakeMember.start(vertx, etcd(1));

        assertThat(init(url(balancer)).out()).contains(url(first), url(second)).doesNotContain(url(balancer));
    }

    @Test
    void anAddressThatIsNotWrittenIsNamed(Vertx vertx) throws Exception {
        FakeMember twin = FakeMember.start(vertx, etcd(1));

        assertThat(init(url(first), url(second), url(twin)).errLines())
                .containsExactly(
                        "quorumwatch: note: replaced by another address of the same member: 127.0.0.1:" + twin.port());
    }

    @Test
    void aMemberThatIsDownIsWrittenAndReportedEvenIfItWasGiven() throws Exception {
        second.answers(FakeAnswer.silence().thenClose());

        for (Ended init : List.of(init(url(first)), init(url(first), url(second)))) {
            assertThat(init.code()).isZero();
            assertThat(init.out()).contains("name: b", "metrics: " + second.metrics());
            assertThat(init.errLines()).singleElement().asString().contains("cannot reach b");
        }
    }

    @Test
    void credentialsReachNoListedAddressWithoutConsent() throws IOException {
        Ended refused = init(url(first), token());

        assertThat(refused.code()).isOne();
        assertThat(refused.out()).isEmpty();
        assertThat(refused.err()).contains(url(second), "--trust-member-list");
        assertThat(questions).singleElement().asString().contains(url(second)).doesNotContain(url(first));
        assertThat(second.connections()).isZero();

        agrees = true;
        assertThat(init(url(first), token()).out()).contains("name: b");
        assertThat(second.requests()).isNotEmpty().allMatch(request -> request.contains("hunter2"));
    }

    @Test
    void theFlagOrEveryAddressNeedsNoQuestion() throws IOException {
        assertThat(init(url(first), token(), "--trust-member-list").out()).contains("name: b");
        assertThat(init(url(first), url(second), token()).out()).contains("name: a", "name: b");
        assertThat(questions).isEmpty();
    }

    @Test
    void credentialsForHttpsNeverGoToPlainHttp(Vertx vertx) throws Exception {
        NetServerOptions tls = new NetServerOptions()
                .setSsl(true)
                .setKeyCertOptions(
                        new PemKeyCertOptions().setCertPath(TLS + "member.pem").setKeyPath(TLS + "member.key"));
        String secure =
                "https://127.0.0.1:" + FakeMember.start(vertx, etcd(1), tls).port();

        Ended init = init(
                secure,
                token(),
                "--trust-member-list",
                "--ca-file=" + TLS + "authority.pem",
                "--server-name=member.test");

        assertThat(init.out()).contains("name: a", secure);
        assertThat(init.err()).contains("b is left out", "without TLS");
        assertThat(first.connections() + second.connections()).isZero();
    }

    @Test
    void unusableEntriesAreReportedAndCannotChangeTheFile() throws IOException {
        list.getJsonObject(1).put("name", "b\nnotify: ${HOME}");
        list.add(entry(3, "alias", url(first)))
                .add(entry(4, "socket", "unix://etcd.sock", "http://", "not a URL"))
                .add(entry(5, ""));

        Ended init = init(url(first));

        assertThat(init.err())
                .contains(
                        "alias is left out",
                        "socket is left out because it advertises no HTTP",
                        "5 is left out because it was added");
        assertThat(check(init.out()).out())
                .contains(
                        "1 cluster, 2 members",
                        "member    127.0.0.1:" + second.port(),
                        "voter 5 (never started) is not watched");
    }

    @Test
    void aGivenMemberOfAnotherClusterIsReported(Vertx vertx) throws Exception {
        FakeMember stranger = FakeMember.start(vertx, etcd(9));

        assertThat(init(url(first), url(stranger)).err()).contains(stranger.port() + " is not in the member list");
    }

    @Test
    void withoutAListTheMetricsStillRevealMissingMembers() throws IOException {
        first.answers(Endpoints.only("/metrics", "etcd-member.prom"));

        Ended init = init(url(first));

        assertThat(init.err()).contains("member list is unavailable (HTTP 404)", "at least 2 more members");
        assertThat(check(init.out()).out()).contains("at least 2 more members");
    }

    @Test
    void checkNamesUnwatchedVotersButNotLearnersOrMembersThatAreDown() throws IOException {
        String cluster = "clusters:\n  - name: kv\n    profile: etcd\n    members: ['" + url(first) + "'%s]";
        list.add(entry(3, "c").put("isLearner", true));

        Ended partial = check(cluster.formatted(""));
        assertThat(partial.code()).isZero();
        assertThat(partial.outLines())
                .filteredOn(line -> line.contains("not watched"))
                .containsExactly("warning: kv.members: voter b (" + url(second)
                        + ") is not watched; add it to the configuration");

        second.answers(FakeAnswer.silence().thenClose());
        assertThat(check(cluster.formatted(", '" + url(second) + "'")).out()).doesNotContain("not watched");
    }

    private FakeAnswer etcd(int id) {
        return (socket, request) -> FakeAnswer.page(
                        request.contains("member/list")
                                ? JsonObject.of("header", JsonObject.of(), "members", list)
                                        .encode()
                                : "etcd_server_has_leader 1\netcd_server_id{server_id=\"" + id + "\"} 1\n")
                .write(socket, request);
    }

    private static JsonObject entry(int id, String name, String... urls) {
        return JsonObject.of("ID", String.valueOf(id), "name", name, "clientURLs", List.of(urls));
    }

    private static String url(FakeMember member) {
        return "http://127.0.0.1:" + member.port();
    }

    private String token() throws IOException {
        return "--bearer-token-file=" + Files.writeString(directory.resolve("token"), "hunter2");
    }

    private Ended init(String... arguments) {
        return new CliHarness()
                .with(
                        "init",
                        console -> new InitCommand(
                                console,
                                () -> new ProfileVocabulary(
                                        Profiles.load(), Condition.keysOfClusters(), Limit.ranges()),
                                question -> {
                                    questions.add(question);
                                    return agrees;
                                }))
                .run(Stream.concat(Stream.of("init"), Stream.of(arguments)).toArray(String[]::new));
    }

    private Ended check(String config) throws IOException {
        String patient = config.replace("    members:", "    poll-every: 1m\n    scrape-timeout: 30s\n    members:");
        return CliHarness.ofProgram()
                .run(
                        "check",
                        "--live",
                        Files.writeString(directory.resolve("kv.yaml"), patient).toString());
    }
}
