package io.quorumwatch.history;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorumwatch.bus.json.BusModule;
import io.quorumwatch.history.ClusterRecords.Batch;
import io.quorumwatch.history.ClusterRecords.Cursor;
import java.io.IOException;

/** The messages with which an agent reads the changes of another's {@link ClusterRecords}. */
public final class RecordCodec {

    static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .addModule(BusModule.create())
            .build();

    private RecordCodec() {}

    public static byte[] request(Cursor cursor) throws IOException {
        return MAPPER.writeValueAsBytes(cursor);
    }

    public static byte[] respond(ClusterRecords records, byte[] request) throws IOException {
        return MAPPER.writeValueAsBytes(records.changesAfter(MAPPER.readValue(request, Cursor.class)));
    }

    /** Adds the changes in a response, and returns the cursor for the next request. */
    public static Cursor merge(ClusterRecords records, byte[] response) throws IOException {
        Batch batch = MAPPER.readValue(response, Batch.class);
        batch.changes().forEach(change -> records.add(change.cluster(), change.observation()));
        return batch.next();
    }
}
