package io.quorumwatch.replay;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.quorumwatch.config.Urls;
import io.quorumwatch.source.scrape.JsonResponse;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The optional {@code responses} field of a recorded scrape: the response to each JSON request, by its name. */
final class ResponsesJson {

    /** A response may hold a lone surrogate, which has no UTF-8 form. */
    private static final ObjectWriter ASCII = new ObjectMapper().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

    private ResponsesJson() {}

    static void write(JsonGenerator json, Map<String, JsonResponse> responses, @Nullable URI url) throws IOException {
        if (responses.isEmpty()) {
            return;
        }
        json.writeObjectFieldStart("responses");
        for (Map.Entry<String, JsonResponse> entry : new TreeMap<>(responses).entrySet()) {
            JsonResponse response = entry.getValue();
            json.writeObjectFieldStart(entry.getKey());
            json.writeNumberField("status", response.status());
            if (!response.json().isMissingNode()) {
                json.writeFieldName("json");
                json.writeRawValue(Urls.scrubResponse(ASCII.writeValueAsString(response.json()), url));
            }
            ProbeJson.writeFailure(json, response.failure());
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    static Map<String, JsonResponse> read(JsonNode line) {
        Map<String, JsonResponse> responses = new TreeMap<>();
        for (Map.Entry<String, JsonNode> entry : line.path("responses").properties()) {
            JsonNode response = entry.getValue();
            responses.put(
                    entry.getKey(),
                    new JsonResponse(
                            response.path("status").asInt(), response.path("json"), ProbeJson.failure(response)));
        }
        return responses;
    }
}
