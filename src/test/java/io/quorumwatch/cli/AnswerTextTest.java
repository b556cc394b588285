package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.agent.AgentAddress;
import io.quorumwatch.cli.agent.AgentAnswers;
import io.quorumwatch.cli.agent.FakeAgent;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The answers in {@code status}, {@code explain} and the demo. */
class AnswerTextTest {

    private static final String DETAILS = """
            {"name": "lab", "answers": [
              {"question": "Is it up?", "state": "yes", "figure": "3 of 3", "reasons": []},
              {"question": "Do clients arrive?", "state": "unknown", "figure": "2 registered", "reasons": ["needs a log"]}]}""";
    private static final List<String> LINES = List.of(
            "  Is it up?           YES      3 of 3",
            "  Do clients arrive?  UNKNOWN  2 registered",
            "                               needs a log");

    @RegisterExtension
    private final FakeAgent agent = new FakeAgent()
            .says("/api/v1/clusters/lab", 200, DETAILS)
            .says("/api/v1/clusters", 200, "{\"clusters\": [{\"name\": \"lab\"}]}")
            .says("/health/lab", 200, AgentAnswers.health("ready", "lab/round ready"));

    @Test
    void statusOfOneClusterLeavesOutTheIncidentsOfOthers() {
        CliHarness.Ended ended = run("status lab");
        assertThat(ended.outLines()).containsSequence(LINES).noneMatch(line -> line.contains("acme"));
        assertThat(ended.code()).isZero();
    }

    @Test
    void statusOfAnUnknownClusterIsUnknown() {
        CliHarness.Ended ended = run("status other");
        assertThat(ended.err()).contains("no cluster is named 'other'");
        assertThat(ended.code()).isEqualTo(3);
    }

    @Test
    void explainAnswersWithoutAnIncident() {
        assertThat(run("explain lab").outLines()).containsSequence(LINES);
        agent.says("/api/v1/incidents", 200, "{\"incidents\": []}");
        assertThat(run("explain").outLines()).contains("lab").containsSequence(LINES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "explain"})
    void programsGetTheAnswersAsJson(String command) {
        assertThat(new JsonObject(run(command + " lab --format json").out()).getJsonArray("answers"))
                .hasSize(2);
    }

    @Test
    void theDemoPrintsTheAnswersOnceItHasStartedAndThenEachChange() {
        DemoAnswers answers = new DemoAnswers(AgentAddress.of(URI.create(agent.url())), "lab");
        assertThat(answers.get()).isEmpty();
        agent.says("/api/v1/clusters/lab", 200, DETAILS.replace("unknown", "yes"));
        assertThat(answers.get()).hasSize(3);
        assertThat(answers.get()).isEmpty();
        agent.says("/api/v1/clusters/lab", 200, DETAILS);
        assertThat(answers.get()).isEqualTo(LINES);
    }

    private CliHarness.Ended run(String command) {
        return CliHarness.ofProgram().run((command + " --url " + agent.url()).split(" ", -1));
    }
}
