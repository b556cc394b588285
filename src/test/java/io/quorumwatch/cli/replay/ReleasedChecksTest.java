package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.bus.ClientCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleasedChecksTest {

    /** The file has one check per fault, with the fault's name as its error text. */
    @ParameterizedTest
    @CsvSource({"72312fcd, 12", "0a97c88f, 13", "cb43af44, 15"})
    void readsEveryFaultOfTheRelease(String release, int faults) throws IOException {
        List<ClientCheck> checks = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/released", release, "checks.jsonl"))) {
            checks.addAll(ProbeJson.readChecks(new ObjectMapper().readTree(line)));
        }

        assertThat(checks)
                .hasSize(faults)
                .allSatisfy(check -> assertThat(check.fault()).isEqualTo(ClientCheck.Fault.valueOf(check.error())));
    }
}
