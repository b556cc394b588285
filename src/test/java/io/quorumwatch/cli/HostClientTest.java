package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.agent.FakeAgent;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the command sends for a host, and how it reads the response. Nothing connects to the members' addresses. */
class HostClientTest {

    private static final String HOST = "/api/v1/hosts/203.0.113.1";
    private static final String ADVICE = HOST + "/safe-to-restart";

    @RegisterExtension
    final FakeAgent agent = new FakeAgent();

    private final CliHarness cli = new CliHarness()
            .with("safe-to-restart", console -> new SafeToRestartCommand(console, Duration.ofMillis(10)));

    @BeforeEach
    void listOneMember() {
        lists("203.0.113.1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            200 | {'safe':true,'message':'yes'} | 0
            409 | {'safe':false,'message':'no'} | 1
            200 | {'safe':false}                | 3
            409 | {'safe':true}                 | 3
            200 | {}                            | 3
            503 | {'error':'x','remedy':'y'}    | 3
            404 | {'error':'x','remedy':'y'}    | 2
            """)
    void approvesOnlyIfTheStatusAndTheBodyAgree(int status, String body, int exitCode) {
        says(ADVICE, status, body);

        assertThat(run("--host=203.0.113.1").code()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource({
        "localhost, 127.0.0.5, true",
        "127.0.0.1, 127.0.0.5, false",
        "127.0.0.2, 127.0.0.3, false",
        "203.0.113.1, 127.0.0.5, false"
    })
    void sendsTheListedAddressesThatLeadToTheSameMachine(String host, String address, boolean sent) {
        lists(address);
        says("/api/v1/hosts/" + host + "/safe-to-restart", 200, "{'safe':true,'message':'yes'}");

        assertThat(run("--host=" + host).code()).isZero();
        assertThat(agent.asked()).last().matches(request -> request.contains("alias=" + address) == sent);
    }

    @Test
    void sendsNoLoopbackNameThatCannotMatchAMember() {
        says(ADVICE, 200, "{'safe':true,'message':'yes'}");

        assertThat(run("--host=203.0.113.1", "--host=127.0.1.1").code()).isZero();
        assertThat(agent.asked()).last().asString().doesNotContain("alias");
    }

    @Test
    void sendsFurtherNamesAndTheClusters() {
        says(ADVICE, 200, "{'safe':true,'message':'yes'}");

        assertThat(run("--host=203.0.113.1", "--host=198.51.100.1", "--clusters=kv,db")
                        .outLines())
                .containsExactly("yes");
        assertThat(agent.asked()).last().asString().contains("?alias=198.51.100.1&clusters=kv,db");
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 503})
    void anAgentThatListsNoHostsGivesNoAdvice(int status) {
        says("/api/v1/hosts", status, "{'error':'x','remedy':'y'}");

        assertThat(run("--host=203.0.113.1").code()).isEqualTo(3);
    }

    @Test
    void mistakesAreNotWaitedFor() {
        assertThat(run("--host=203.0.113.1", "kv", "m1").code()).isEqualTo(2);
        assertThat(run("kv").code()).isEqualTo(2);
        assertThat(run("kv", "m1", "--clusters=kv").code()).isEqualTo(2);

        says(ADVICE, 409, "{'safe':false,'reason':'several-members','message':'no'}");
        assertThat(run("--host=203.0.113.1", "--wait=1h").code()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "safe-to-restart -h db-1, 2",
        "safe-to-restart -h db-1 --wait 30m --reserve 30m, 2",
        "safe-to-restart kv m1 --help, 2",
        "safe-to-restart kv m1 -V, 2",
        "-h safe-to-restart kv m1, 2",
        "safe-to-restart -h, 0",
        "help safe-to-restart, 0"
    })
    void helpBesideOtherArgumentsApprovesNothing(String arguments, int exitCode) {
        assertThat(CliHarness.ofProgram().run(arguments.split(" ", -1)).code()).isEqualTo(exitCode);
    }

    private void lists(String address) {
        says(
                "/api/v1/hosts",
                200,
                "{'hosts':[{'members':[{'cluster':'kv','member':'m1','address':'" + address + "'}]}]}");
    }

    private void says(String path, int status, String json) {
        agent.says(path, status, json.replace('\'', '"'));
    }

    private Ended run(String... options) {
        return cli.run(Stream.concat(Stream.of("safe-to-restart", "--url", agent.url()), Stream.of(options))
                .toArray(String[]::new));
    }
}
