package io.quorumwatch.incident.activity;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.bus.json.BusModule;
import io.quorumwatch.internal.disk.FormatVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Some or all of an {@link IncidentActivity}, as it is stored and sent to other agents. */
public record ActivitySnapshot(List<Acknowledgement> acknowledgements, List<IncidentEvent> events) {

    private static final int VERSION = 1;
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .defaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.FAIL))
            .addModule(BusModule.create())
            .build();

    public ActivitySnapshot {
        acknowledgements = List.copyOf(acknowledgements);
        events = List.copyOf(events);
    }

    public boolean hasContent() {
        return !acknowledgements.isEmpty() || !events.isEmpty();
    }

    public byte[] encode() throws IOException {
        return MAPPER.writeValueAsBytes(MAPPER.<ObjectNode>valueToTree(this).put(FormatVersion.FIELD, VERSION));
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws JsonProcessingException if it is damaged
     * @throws IOException if it is from a newer release
     */
    public static ActivitySnapshot decode(byte[] encoded, Path source) throws IOException {
        JsonNode json = MAPPER.readTree(new String(encoded, StandardCharsets.UTF_8));
        if (!json.isObject()) {
            throw new JsonMappingException(null, "expected an object");
        }
        FormatVersion.require(json, VERSION, source);
        return MAPPER.treeToValue(json, ActivitySnapshot.class);
    }
}
