package io.quorumwatch.cli.replay;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.quorumwatch.config.Urls;
import io.quorumwatch.source.scrape.json.JsonResponse;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The optional {@code responses} field of a recorded scrape: the response to each JSON request, by its name. */
final class ResponsesJson {

    /** A response may hold a lone surrogate, which has no UTF-8 form. */
    static final ObjectWriter ASCII = new ObjectMapper().writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

    private ResponsesJson() {}

    static void write(ObjectNode line, Map<String, JsonResponse> responses, @Nullable URI url) throws IOException {
        for (Map.Entry<String, JsonResponse> entry : new TreeMap<>(responses).entrySet()) {
            JsonResponse response = entry.getValue();
            ObjectNode json = line.withObjectProperty("responses")
                    .putObject(entry.getKey())
                    .put("status", response.status());
            if (!response.json().isMissingNode()) {
                json.putRawValue(
                        "json", new RawValue(Urls.scrubResponse(ASCII.writeValueAsString(response.json()), url)));
            }
            if (response.sentAt() != null) {
                json.put("at", response.sentAt().toEpochMilli());
            }
            ProbeJson.writeFailure(json, response.failure());
        }
    }

    static Map<String, JsonResponse> read(JsonNode line) {
        Map<String, JsonResponse> responses = new TreeMap<>();
        for (Map.Entry<String, JsonNode> entry : line.path("responses").properties()) {
            JsonNode response = entry.getValue();
            responses.put(
                    entry.getKey(),
                    new JsonResponse(
                                    response.path("status").asInt(), response.path("json"), ProbeJson.failure(response))
                            .withSentAt(
                                    response.has("at")
                                            ? Instant.ofEpochMilli(
                                                    response.path("at").asLong())
                                            : null));
        }
        return responses;
    }
}
