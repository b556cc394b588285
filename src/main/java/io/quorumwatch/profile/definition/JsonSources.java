package io.quorumwatch.profile.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.reader.RequestPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import software.amazon.smithy.jmespath.JmespathException;

/**
 * The JSON requests of a profile, and what it reads from their responses.
 *
 * @param sources by {@link JsonSource#name()}
 * @param peers the peers tables, including those that are read from metrics
 * @param attributes where the texts are that a recovery needs, by name
 */
public record JsonSources(
        RequestPlan plan,
        Map<String, JsonSource> sources,
        List<PeerTable> peers,
        SetupChecks setup,
        Map<String, IdentityRule> attributes) {

    public static final JsonSources NONE =
            new JsonSources(RequestPlan.NONE, Map.of(), List.of(), SetupChecks.NONE, Map.of());

    public JsonSources {
        sources = Collections.unmodifiableMap(new LinkedHashMap<>(sources));
        peers = List.copyOf(peers);
        attributes = Map.copyOf(attributes);
    }

    /** The scraped metrics together with a sample for each source that has a value. */
    public Page addTo(Page metrics, Map<String, JsonResponse> responses) {
        if (sources.isEmpty()) {
            return metrics;
        }
        List<Sample> samples = new ArrayList<>(metrics.samples());
        samples.addAll(samples(responses, node -> {}));
        return new Page(samples, metrics.lines(), metrics.bytes(), metrics.malformed());
    }

    private List<Sample> samples(Map<String, JsonResponse> responses, Consumer<JsonNode> onRead) {
        List<Sample> samples = new ArrayList<>();
        sources.forEach((name, source) -> {
            try {
                Sample sample = source.read(name, responses.get(source.request()), new QueryRuntime(responses, onRead));
                if (sample != null) {
                    samples.add(sample);
                }
            } catch (JmespathException unknown) {
                // The signal has no value, not even its default for a missing field.
            }
        });
        return samples;
    }

    /** The request of every scrape whose fields are read, but whose response is not JSON; null if there is none. */
    public @Nullable String unreadable(Map<String, JsonResponse> responses) {
        for (JsonRequest request : plan.requests()) {
            JsonResponse response = responses.get(request.name());
            if (request.every() == null
                    && response != null
                    && response.json().isMissingNode()
                    && readsBody(request.name())) {
                return request.name();
            }
        }
        return null;
    }

    private boolean readsBody(String request) {
        return sources.values().stream().anyMatch(source -> source.request().equals(request) && !source.ofStatus())
                || peers.stream()
                        .anyMatch(table -> table.rows() instanceof JsonRows rows
                                && rows.request().equals(request));
    }

    /** The responses with all text emptied that the profile does not read. Status endpoints often include the server's configuration. */
    public Map<String, JsonResponse> withoutUnreadText(Map<String, JsonResponse> responses) {
        Set<JsonNode> read = Collections.newSetFromMap(new IdentityHashMap<>());
        var unusedSamples = samples(responses, read::add);
        for (PeerTable table : peers) {
            if (table.rows() instanceof JsonRows rows) {
                var unusedRows = rows.read(responses.get(rows.request()), new QueryRuntime(responses, read::add));
            }
        }
        Map<String, JsonResponse> result = new HashMap<>();
        responses.forEach((request, response) -> result.put(
                request,
                new JsonResponse(response.status(), copy(response.json(), read), response.failure())
                        .withSentAt(response.sentAt())));
        return result;
    }

    private static JsonNode copy(JsonNode node, Set<JsonNode> read) {
        if (node.isObject()) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            node.properties().forEach(entry -> object.set(entry.getKey(), copy(entry.getValue(), read)));
            return object;
        }
        if (node.isArray()) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            node.forEach(item -> array.add(copy(item, read)));
            return array;
        }
        return node.isTextual() && !read.contains(node) ? TextNode.valueOf("") : node;
    }
}
