package io.quorumwatch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.FleetTraffic.Message;
import io.quorumwatch.compatibility.Released;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.internal.Gzip;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The state that agents of the last release replicate. Their other messages have the formats of their stored files. */
class WireCompatibilityTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final byte VERSION = 1;

    static List<Message> messages() throws IOException {
        return Released.fleetMessages().stream()
                .filter(each -> List.of(Replicator.STATE, Replicator.SYNC).contains(each.topic()))
                .toList();
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("messages")
    void readsAndForwardsEveryValue(Message message) throws IOException {
        boolean isRequest = message.topic().equals(Replicator.SYNC) && !message.response();
        Class<?> type = isRequest ? Replicator.SyncRequest.class : Replicator.Update.class;
        Buffer received = Buffer.buffer()
                .appendByte(VERSION)
                .appendBytes(Gzip.compress(message.text().getBytes(StandardCharsets.UTF_8)));

        Buffer sent = WireFormat.encode(WireFormat.decode(received, type));

        assertThat(sent.getByte(0)).isEqualTo(VERSION);
        byte[] text = Gzip.decompress(sent.getBytes(1, sent.length()), FleetTransport.MAX_MESSAGE_BYTES);
        assertThat(values("", JSON.readTree(text))).containsAll(values("", JSON.readTree(message.text())));
    }

    /** Each value with its path. The order of an array is left out, because some are sets. */
    private static List<String> values(String path, JsonNode node) {
        if (node.isArray()) {
            return node.valueStream()
                    .flatMap(element -> values(path + "[]", element).stream())
                    .toList();
        }
        if (node.isObject()) {
            return node.properties().stream()
                    .flatMap(field -> values(path + "." + field.getKey(), field.getValue()).stream())
                    .toList();
        }
        return List.of(path + "=" + node);
    }
}
