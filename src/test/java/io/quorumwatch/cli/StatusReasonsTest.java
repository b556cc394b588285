package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Word;
import io.quorumwatch.state.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code status} has a text for every reason of a component that is not the key of a condition. */
class StatusReasonsTest {

    @Test
    void describesEveryReasonOfACluster() {
        assertDescribed(Stream.<Word>concat(Stream.of(Service.Reason.values()), Stream.of(UnknownReason.values()))
                .map(Word::word));
    }

    /** These classes have their reasons as literals, which are assigned to {@code reason} or follow the component's status. */
    @ParameterizedTest
    @ValueSource(strings = {"runtime/SelfMonitor", "runtime/SelfReport", "fleet/FleetHealth"})
    void describesEveryReasonOfTheAgent(String type) throws IOException {
        String source = Files.readString(Path.of("src/main/java/io/quorumwatch", type + ".java"));
        Pattern reason = Pattern.compile("(?:reason = |HealthStatus\\.AFFECTED[^\";]*)\"([a-z-]+)\"");

        assertDescribed(reason.matcher(source).results().map(match -> match.group(1)));
    }

    private static void assertDescribed(Stream<String> reasons) {
        assertThat(reasons)
                .isNotEmpty()
                .allSatisfy(reason -> assertThat(StatusCommand.describe(reason)).isNotEqualTo(reason));
    }
}
