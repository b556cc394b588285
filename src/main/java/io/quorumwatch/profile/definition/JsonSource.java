package io.quorumwatch.profile.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorumwatch.source.exposition.Labels;
import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.source.scrape.json.JsonResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.smithy.jmespath.JmespathException;

/**
 * A value in the response to a JSON request. It becomes a sample, so that everything that reads metrics can read it too.
 *
 * @param ofStatus whether the field is applied to the HTTP status instead of the body
 * @param isId whether the value is text, which the sample carries in the label {@link #ID}
 */
public record JsonSource(String request, boolean ofStatus, JsonField field, boolean isId) {

    /** The label of a sample that holds an id. */
    public static final String ID = "id";

    /** The name of the sample, which no metric can have. */
    public String name() {
        return request + "#" + (ofStatus ? "status" : field.selector()) + (isId ? " as id" : field.describeTest());
    }

    /** Whether this is the name of a JSON source instead of a metric. */
    public static boolean isName(String name) {
        return name.contains("#");
    }

    /** Whether it selects part of the body. */
    public boolean readsField() {
        return !ofStatus && !field.selector().equals(JsonSelector.WHOLE);
    }

    /** Whether the responses have a field that it reads. */
    public boolean findsField(Map<String, JsonResponse> responses) {
        QueryRuntime runtime = new QueryRuntime(responses);
        return problem(responses, runtime) == null && runtime.foundField();
    }

    /** Why its query fails on these responses; null if it does not. */
    public @Nullable String problem(Map<String, JsonResponse> responses) {
        return problem(responses, new QueryRuntime(responses));
    }

    private @Nullable String problem(Map<String, JsonResponse> responses, QueryRuntime runtime) {
        try {
            var unused = read(name(), responses.get(request), runtime);
            return null;
        } catch (JmespathException failed) {
            return failed.getMessage();
        }
    }

    /** Null if the request failed, or its response has no value. A body that is not JSON has no fields, not even missing ones. */
    @Nullable
    Sample read(String name, @Nullable JsonResponse response, QueryRuntime runtime) {
        if (response == null
                || response.failure() != null
                || (!ofStatus && response.json().isMissingNode())) {
            return null;
        }
        if (isId) {
            String id = JsonValues.text(runtime.read(field.selector(), response.json()));
            return id == null ? null : new Sample(name, Labels.of(List.of(ID, id)), 1, Sample.NO_TIMESTAMP);
        }
        double value = field.read(document(response), runtime);
        return Double.isNaN(value) ? null : new Sample(name, Labels.NONE, value, Sample.NO_TIMESTAMP);
    }

    private JsonNode document(JsonResponse response) {
        if (field.test() == JsonField.Test.SENT_AT) {
            Instant sentAt = response.sentAt();
            return sentAt == null ? MissingNode.getInstance() : DoubleNode.valueOf(sentAt.toEpochMilli() / 1e3);
        }
        return ofStatus ? IntNode.valueOf(response.status()) : response.json();
    }
}
