package io.quorumwatch.source.rpc;

import io.quorumwatch.bus.PrivateJson;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * One call of JSON-RPC 2.0.
 *
 * @param id says what is asked; comes back with the answer, which then explains itself
 * @param method what is called
 * @param params its parameters: texts, truths, and maps and lists of these
 */
public record Question(String id, String method, List<Object> params) {

    public Question {
        params = List.copyOf(params);
    }

    /** The questions as the body of one request; a single one goes without a batch, which not everybody takes. */
    public static String body(List<Question> questions) {
        List<JsonObject> calls = questions.stream().map(Question::json).toList();
        return PrivateJson.encode(calls.size() == 1 ? calls.get(0) : calls);
    }

    private JsonObject json() {
        return JsonObject.of("jsonrpc", "2.0", "id", id, "method", method, "params", params);
    }
}
