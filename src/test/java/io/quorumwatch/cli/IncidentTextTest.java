package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.cli.console.Colour;
import io.quorumwatch.cli.console.TerminalText;
import io.quorumwatch.testing.process.HttpProbe;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IncidentTextTest {

    @Test
    void theFurtherLinesOfAProcedureAreIndented() {
        JsonNode incident =
                HttpProbe.parse(JsonObject.of("causes", List.of(Map.of("next", "Free space.\n1. Back up.\nREADY")))
                        .encode());
        StringWriter out = new StringWriter();

        new IncidentText(new PrintWriter(out), Colour.ofProcess()).summary(TerminalText.escape(incident));

        assertThat(out.toString().lines())
                .contains("    next:  Free space.", "            1. Back up.", "            READY");
    }
}
