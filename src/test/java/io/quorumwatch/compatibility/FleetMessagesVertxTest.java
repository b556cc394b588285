package io.quorumwatch.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.FleetTraffic;
import io.quorumwatch.FleetTraffic.Message;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent of the last release reads these messages during an upgrade. {@code WireCompatibilityTest} covers the other direction. */
@Tag("slow")
class FleetMessagesVertxTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void sendsEveryFieldAndReceiptThatTheReleaseSent(@TempDir Path directory) throws Exception {
        Set<String> missing = fields(Released.fleetMessages());
        assertThat(missing).contains("state request.page.entries.kv.receipts.RECEIVER/outage/page");

        // The release wrote these copies for agents before it, and reads the receipts under the receiver's id.
        missing.removeIf(field -> field.contains(".receipts.SERVER"));
        missing.removeAll(fields(FleetTraffic.record(directory)));

        assertThat(missing).isEmpty();
    }

    /** Returns the messages that have a field which no earlier one has. */
    static List<Message> distinct(List<Message> messages) throws IOException {
        Set<String> seen = new TreeSet<>();
        List<Message> distinct = new ArrayList<>();
        for (Message message : messages) {
            if (seen.addAll(fields(List.of(message)))) {
                distinct.add(message);
            }
        }
        return distinct;
    }

    private static Set<String> fields(List<Message> messages) throws IOException {
        Set<String> fields = new TreeSet<>();
        for (Message message : messages) {
            String name = message.topic() + (message.response() ? " response" : " request");
            fields.add(name);
            for (String line : message.text().lines().toList()) {
                if (line.startsWith("{") || line.startsWith("[")) {
                    addFields(name, JSON.readTree(line), fields);
                }
            }
        }
        return fields;
    }

    private static void addFields(String path, JsonNode node, Set<String> fields) {
        fields.add(path);
        if (node.isArray()) {
            node.forEach(element -> addFields(path + "[]", element, fields));
        }
        node.properties().forEach(field -> addFields(path + "." + name(field.getKey()), field.getValue(), fields));
    }

    /** The key of a receipt begins with the id of its receiver, which depends on the port of the mock. */
    private static String name(String key) {
        return key.replaceFirst("^127\\.0\\.0\\.1:\\d+#\\w+", "SERVER").replaceFirst("^SERVER@\\w+", "RECEIVER");
    }
}
