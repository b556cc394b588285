package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class SetupMistakesVertxTest {

    private static final Path ETCD_METRICS = Path.of("src/test/resources/pages/etcd-member.prom");
    private static final Path PROFILE =
            Path.of("src/test/resources/generate/queues.yaml").toAbsolutePath();

    @TempDir
    private Path directory;

    @Test
    void theWrongProfileFailsAndACustomProfilePasses(Vertx vertx) throws Exception {
        FakeMember member = FakeMember.start(vertx, FakeAnswer.page(Files.readString(ETCD_METRICS)));
        String config = "profile-files: ['" + PROFILE
                + "']\nclusters: [{name: kv, poll-every: 1m, scrape-timeout: 30s, members: [{metrics: '"
                + member.metrics() + "'}], profile: ";

        Ended wrong = check(config + "mosaik}]");

        assertThat(wrong.code()).isOne();
        assertThat(wrong.out()).contains("no mosaik metrics found");
        assertThat(check(config + "queues}]").code()).isZero();
    }

    @Test
    void discoveryWithoutMembersFailsAndUnexpandedPathsAreReported() throws IOException {
        Ended ended = check("""
                agent: {journal-directory: "$STATE"}
                clusters: [{name: kv, profile: etcd, discover: {file-sd: [$DIR/targets.json]}}]
                """);

        assertThat(ended.code()).isOne();
        assertThat(ended.out())
                .containsPattern("problem: .*targets.json")
                .contains(
                        "agent.journal-directory: environment variables", "kv.discover.file-sd: environment variables");
    }

    @Test
    void inspectAcceptsAProfileFile() {
        assertThat(CliHarness.ofProgram()
                        .run("inspect", ETCD_METRICS.toString(), "--profile", PROFILE.toString())
                        .out())
                .contains("found leads");
    }

    private Ended check(String config) throws IOException {
        Path file = Files.writeString(directory.resolve("quorumwatch.yaml"), config);
        return CliHarness.ofProgram().run("check", "--live", "--config", file.toString());
    }
}
