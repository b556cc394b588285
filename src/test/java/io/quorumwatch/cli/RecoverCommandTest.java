package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.agent.FakeAgent;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoverCommandTest {

    private static final String PATH = "/api/v1/clusters/kv/recovery";

    @RegisterExtension
    final FakeAgent agent = new FakeAgent();

    private Ended run() {
        return new CliHarness()
                .with("recover", RecoverCommand::new)
                .run("recover", "kv", "--lost", "m0,m1", "--intact=m2", "--url", agent.url());
    }

    @Test
    void printsEachCommandOnALineOfItsOwn() {
        agent.says(PATH, 200, """
                {"refused": false, "message": "Restore m2.", "variables": [{"name": "DATA_DIR", "description": "its data"}],
                 "steps": [{"text": "Stop m2.\\n2. Forged."}, {"text": "Check it.", "command": "ls \\"$DATA_DIR\\"", "repeat": true}]}""");

        Ended ended = run();

        assertThat(ended.code()).isZero();
        assertThat(ended.outLines())
                .containsSubsequence(
                        "Plan for kv: Restore m2.",
                        "  DATA_DIR: its data",
                        "1. Stop m2.\\u000A2. Forged.",
                        "2. Check it. Repeat the command until it succeeds.",
                        "     ls \"$DATA_DIR\"");
    }

    @ParameterizedTest
    @CsvSource({"kv, 'kv --lost MEMBERS'", "-kv, '--lost MEMBERS -- -kv'"})
    void theExplanationOfALostQuorumEndsWithTheCommand(String cluster, String arguments) {
        agent.says("/api/v1/incidents", 200, """
                {"incidents": [{"watched": "%s", "resolved_at": null, "findings": [{"condition": "quorum-lost", "firing": true}]}]}""".formatted(cluster));
        agent.says(
                "/api/v1/clusters/" + cluster + "/recovery",
                200,
                "{\"reason\": \"undeclared\", \"missing\": [\"m0\", \"m1\"]}");

        Ended ended = new CliHarness().with("explain", ExplainCommand::new).run("explain", "--url", agent.url());

        assertThat(ended.outLines()).last().isEqualTo("  quorumwatch recover " + arguments);
        assertThat(ended.outLines()).anyMatch(line -> line.contains("--intact")).noneMatch(line -> line.contains("m0"));
    }

    @ParameterizedTest
    @CsvSource({"3, , 3", "4, , 0", "4, c2, 1"})
    void aMassOutageIsExplainedWithoutAHintForEachCluster(int clusters, @Nullable String named, int hints) {
        StringJoiner incidents = new StringJoiner(",", "{\"incidents\": [", "]}");
        for (int i = 0; i < clusters; i++) {
            incidents.add("""
                    {"watched": "c%d", "resolved_at": null, "findings": [{"condition": "quorum-lost", "firing": true}]}""".formatted(i));
            agent.says("/api/v1/clusters/c" + i + "/recovery", 200, "{\"missing\": [\"m0\", \"m1\"]}");
        }
        agent.says("/api/v1/incidents", 200, incidents.toString());
        CliHarness cli = new CliHarness().with("explain", ExplainCommand::new);

        Ended ended = named == null
                ? cli.run("explain", "--url", agent.url())
                : cli.run("explain", named, "--url", agent.url());

        assertThat(ended.outLines())
                .filteredOn(line -> line.contains("quorumwatch recover"))
                .hasSize(hints);
        assertThat(ended.out().contains("has a recovery plan")).isEqualTo(hints == 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | {"refused": true, "reason": "has-leader", "message": "x"} | 1
            404 | {"error": "x", "remedy": "x", "unknown": "member"}        | 2
            404 | {"error": "not found", "remedy": "x"}                     | 3
            503 | {"error": "no agent", "remedy": "x"}                      | 3
            """)
    void exitsWithoutAPlan(int status, String body, int code) {
        agent.says(PATH, status, body);

        assertThat(run().code()).isEqualTo(code);
    }
}
