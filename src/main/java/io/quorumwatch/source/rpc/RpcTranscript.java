package io.quorumwatch.source.rpc;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.source.exposition.Labels;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Collects the responses that arrive between scrapes, for a recording. They are stored in the body of the cluster's next scrape, each ID
 * prefixed with a sequence number and the member, so a replay receives the same batches in the same order.
 */
public final class RpcTranscript {

    private static final String SEPARATOR = ">";
    private static final int MAX_LENGTH = 4 << 20;

    private final StringBuilder text = new StringBuilder();
    private int batches;

    public void add(String member, List<RpcResponse> responses) {
        String prefix = batches++ + SEPARATOR + member + SEPARATOR;
        responses.forEach(response -> text.append(json(response.withId(prefix + response.id()))));
    }

    /** Whether requests must wait for the next scrape to drain the transcript. */
    public boolean isFull() {
        return text.length() > MAX_LENGTH;
    }

    /** Returns the collected responses, followed by those of the scrape itself, and starts over. */
    public String drain(List<RpcResponse> scrape) {
        scrape.forEach(response -> text.append(json(response)));
        String body = text.toString();
        text.setLength(0);
        batches = 0;
        return body;
    }

    /** Delivers the collected batches in a recorded body, and returns the responses of the scrape itself. */
    public static List<RpcResponse> replay(List<RpcResponse> body, BiConsumer<String, List<RpcResponse>> session) {
        record Batch(String sequence, String member) {}
        Map<Batch, List<RpcResponse>> batches = new LinkedHashMap<>();
        List<RpcResponse> scrape = new ArrayList<>();
        for (RpcResponse response : body) {
            String[] parts = response.id().split(SEPARATOR, 3);
            if (parts.length == 3) {
                batches.computeIfAbsent(new Batch(parts[0], parts[1]), batch -> new ArrayList<>())
                        .add(response.withId(parts[2]));
            } else {
                scrape.add(response);
            }
        }
        batches.forEach((batch, responses) -> session.accept(batch.member(), responses));
        return scrape;
    }

    private static ObjectNode json(RpcResponse response) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("id", response.id());
        if (response.failed()) {
            json.putObject("error").put("code", response.code()).put("message", response.error());
            return json;
        }
        ArrayNode results = json.putArray("result");
        for (Labels fields : response.results()) {
            ObjectNode result = results.addObject();
            for (int i = 0; i < fields.size(); i++) {
                result.put(fields.name(i), fields.value(i));
            }
            result.remove("id");
        }
        return json;
    }
}
