package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's commands on the demo as they are written, except that the agent has a free port. */
class ReadmeDemoIT {

    private final String address = "127.0.0.1:" + FreePorts.takeStable(1).get(0);

    @TempDir
    private Path clone;

    @Test
    void theDemoIsProbedBrokenScrapedFollowedAndRepaired() throws IOException {
        List<String> blocks = blocks(Path.of("README.md"), "## Try it on the demo");
        List<String> watchers = blocks(Path.of("src/docs/reference/watchers.md"), "## Try each one");
        assertThat(blocks).hasSize(6);
        Files.createSymbolicLink(clone.resolve("scripts"), Programs.scripts());
        Files.createSymbolicLink(clone.resolve("src"), Programs.scripts().resolveSibling("src"));
        Files.createSymbolicLink(
                Files.createDirectory(clone.resolve("target")).resolve("quorumwatch.jar"), Programs.jar());

        try (ChildProcess demo = start("exec scripts/run --listen " + address)) {
            assertThat(demo.awaitLine("its address", Waiting.LIMIT, line -> line.startsWith("Open ")))
                    .contains(address);
            awaitOutput(blocks.get(0), "200 OK");
            run(blocks.get(1));
            awaitOutput(blocks.get(0), "503 Service");
            awaitOutput(blocks.get(2), "\"reason\" : \"round-stall\"", "server-2 has stopped");
            awaitOutput(blocks.get(3), "condition=\"round-stall\"");

            try (ChildProcess subscriber = start("exec " + blocks.get(4).strip() + " " + address)) {
                var unusedOutage =
                        subscriber.awaitLine("the outage", Waiting.LIMIT, "acme.mainnet is not healthy"::equals);
                run(blocks.get(5));
                var unusedRecovery =
                        subscriber.awaitLine("the recovery", Waiting.LIMIT, "acme.mainnet is healthy"::equals);
                assertThat(subscriber.output()).noneMatch(line -> line.contains("DEBUG"));
            }
            awaitOutput(blocks.get(0), "200 OK");

            // WatchersPageTest checks the effects of that page's faults.
            assertThat(run(watchers.get(0))).contains("\"fault\":\"partition\"", "\"status\"");
            assertThat(run(watchers.get(1))).doesNotContain("\"error\"");
        }
    }

    private static List<String> blocks(Path page, String heading) throws IOException {
        String section = Files.readString(page).split(heading, -1)[1].split("\n## ", -1)[0];
        return Pattern.compile("(?s)```sh\n(.*?)```")
                .matcher(section)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private void awaitOutput(String block, String... parts) {
        Eventually.passes(block, Waiting.LIMIT, () -> assertThat(run(block)).contains(parts));
    }

    @CanIgnoreReturnValue
    private String run(String block) {
        try (ChildProcess shell = start(block)) {
            int code = shell.awaitEnd(Waiting.LIMIT);
            String output = String.join("\n", shell.output());
            assertThat(code).as("%s%s", block, output).isZero();
            return output;
        }
    }

    private ChildProcess start(String commands) {
        String script = commands.replace("127.0.0.1:9745", address)
                .replace(" explain ", " explain --url http://" + address + " ");
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "PATH",
                Programs.java().getParent() + ":" + System.getenv("PATH"),
                "QUORUMWATCH_JAR",
                Programs.jar().toString(),
                "QUORUMWATCH_CACHE",
                "none");
        return ChildProcess.start("readme", clone, environment, List.of("sh", "-ec", script));
    }
}
