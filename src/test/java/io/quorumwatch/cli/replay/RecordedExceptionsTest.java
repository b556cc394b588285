package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Recordings store exceptions by class name, so ours must keep their names. The fixture is written by hand, in the form of 0.13.0. */
class RecordedExceptionsTest {

    @Test
    void ourOwnExceptionsAreRecognizedByTheirRecordedNames() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("src/test/resources/released/exceptions.jsonl"));

        assertThat(lines).isNotEmpty().allSatisfy(line -> {
            JsonNode json = new ObjectMapper().readTree(line);
            assertThat(CauseJson.read(json))
                    .isNotNull()
                    .satisfies(cause -> assertThat(cause.detail())
                            .contains(json.path("expected").asText()));
        });
    }
}
