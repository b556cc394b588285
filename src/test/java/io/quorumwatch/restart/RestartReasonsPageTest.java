package io.quorumwatch.restart;

import static io.quorumwatch.testing.ManualTables.assertDescribes;

import io.quorumwatch.restart.RestartAdvice.Reason;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps the manual's tables of reasons current. Run with {@code UPDATE_DOCS=1} in the environment to rewrite them. */
class RestartReasonsPageTest {

    @ParameterizedTest
    @CsvSource({"approvals, true", "refusals, false"})
    void describesEveryReason(String table, boolean safe) throws IOException {
        assertDescribes(
                "reference/restart-advice.md",
                table,
                Stream.of(Reason.values())
                        .filter(reason -> reason.isSafe() == safe)
                        .map(Reason::word)
                        .toList());
    }
}
