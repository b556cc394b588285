package io.quorumwatch.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.bus.ClientCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReleasedChecksTest {

    /** The file has one check per fault, with the fault's name as its error text. */
    @Test
    void readsEveryFaultOfTheRelease() throws IOException {
        List<ClientCheck> checks = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/released/72312fcd/checks.jsonl"))) {
            checks.addAll(ProbeJson.readChecks(new ObjectMapper().readTree(line)));
        }

        assertThat(checks)
                .hasSize(12)
                .allSatisfy(check -> assertThat(check.fault()).isEqualTo(ClientCheck.Fault.valueOf(check.error())));
    }
}
