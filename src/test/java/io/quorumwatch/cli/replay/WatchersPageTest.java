package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.demo.simulation.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class WatchersPageTest {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\| `([\\w-]+)` \\|.*\\| `([\\w-]+)` \\|$");

    @Test
    void eachFaultOfThePageFiresItsConditionInItsComponent() throws IOException {
        String conditions = Files.readString(Path.of("src/docs/reference/conditions.md"));
        List<MatchResult> rows = ROW.matcher(Files.readString(Path.of("src/docs/reference/watchers.md")))
                .results()
                .toList();

        assertThat(rows).hasSize(4).allSatisfy(row -> {
            SimulatedWatch watch = new SimulatedWatch(3, 1, true);
            watch.watchFor(Duration.ofMinutes(1));
            watch.inject(Fault.of(row.group(2)).orElseThrow());
            watch.watchFor(Duration.ofSeconds(40));

            assertThat(watch.fired()).contains(row.group(3));
            assertThat(conditions).containsPattern("\\| `" + row.group(3) + "` \\|.*\\| " + row.group(1) + " \\|\\n");
        });
    }
}
