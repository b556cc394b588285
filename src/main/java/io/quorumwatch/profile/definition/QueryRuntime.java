package io.quorumwatch.profile.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.internal.JsonStreams;
import io.quorumwatch.source.scrape.json.JsonResponse;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import software.amazon.smithy.jmespath.JmespathException;
import software.amazon.smithy.jmespath.RuntimeType;
import software.amazon.smithy.jmespath.evaluation.JmespathRuntime;
import software.amazon.smithy.jmespath.evaluation.NumberType;

/**
 * Gives JMESPath access to the responses of one scrape, for one source or table. Every access costs a step, so time and memory are bounded
 * without a clock, and a replay gives the same result. Text is reported as it is read, so that a recording can omit all other text.
 */
final class QueryRuntime implements JmespathRuntime<JsonNode> {

    private static final int MAX_STEPS = 200_000;
    private static final int MAX_TEXT = 1000;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final Map<String, JsonResponse> responses;
    private final Consumer<JsonNode> onRead;
    private int steps;
    private boolean foundField;

    QueryRuntime(Map<String, JsonResponse> responses, Consumer<JsonNode> onRead) {
        this.responses = responses;
        this.onRead = onRead;
    }

    QueryRuntime(Map<String, JsonResponse> responses) {
        this(responses, node -> {});
    }

    /** Selects a value whose content the caller reads. */
    JsonNode read(JsonSelector selector, JsonNode document) {
        JsonNode value = selector.select(document, this);
        onRead.accept(value);
        return value;
    }

    JsonNode found(JsonNode field) {
        foundField |= !field.isMissingNode();
        return field;
    }

    /** Whether any field that was looked up exists. */
    boolean foundField() {
        return foundField;
    }

    private void spend(int cost) {
        steps += cost;
        if (steps > MAX_STEPS) {
            throw new JmespathException("the query takes more than " + MAX_STEPS + " steps");
        }
    }

    @Override
    public JsonNode value(JsonNode object, JsonNode key) {
        spend(1);
        String name = key.asText();
        if (name.startsWith("$") && !object.has(name)) {
            JsonResponse response = responses.get(name.substring(1));
            if (response == null || response.json().isMissingNode()) {
                throw new JmespathException("no JSON response to the request " + name.substring(1));
            }
            return response.json();
        }
        return orNull(found(object.path(name)));
    }

    @Override
    public JsonNode element(JsonNode array, int index) {
        spend(1);
        return orNull(array.path(index));
    }

    private static JsonNode orNull(JsonNode node) {
        return node.isMissingNode() ? NODES.nullNode() : node;
    }

    @Override
    public RuntimeType typeOf(JsonNode node) {
        spend(1);
        return switch (node.getNodeType()) {
            case OBJECT -> RuntimeType.OBJECT;
            case ARRAY -> RuntimeType.ARRAY;
            case STRING -> RuntimeType.STRING;
            case NUMBER -> RuntimeType.NUMBER;
            case BOOLEAN -> RuntimeType.BOOLEAN;
            default -> RuntimeType.NULL;
        };
    }

    /** The inherited method would compare text without reporting it, and containers without a bound. */
    @Override
    public boolean equal(JsonNode a, JsonNode b) {
        return typeOf(a) == typeOf(b)
                && a.size() == b.size()
                && switch (typeOf(a)) {
                    case STRING -> asString(a).equals(asString(b));
                    case NUMBER -> compare(a, b) == 0;
                    case ARRAY -> IntStream.range(0, a.size()).allMatch(i -> equal(a.get(i), b.get(i)));
                    case OBJECT ->
                        JsonStreams.properties(a)
                                .allMatch(field ->
                                        b.has(field.getKey()) && equal(field.getValue(), b.get(field.getKey())));
                    default -> a.equals(b);
                };
    }

    private JsonNode require(RuntimeType type, JsonNode node) {
        if (typeOf(node) != type) {
            throw new JmespathException("expected " + type + ", found " + typeOf(node));
        }
        return node;
    }

    @Override
    public String asString(JsonNode node) {
        String text = require(RuntimeType.STRING, node).textValue();
        onRead.accept(node);
        spend(text.length() > MAX_TEXT ? MAX_STEPS : text.length() / 16);
        return text;
    }

    @Override
    public boolean asBoolean(JsonNode node) {
        return require(RuntimeType.BOOLEAN, node).booleanValue();
    }

    @Override
    public Number asNumber(JsonNode node) {
        return require(RuntimeType.NUMBER, node).numberValue();
    }

    @Override
    public NumberType numberType(JsonNode node) {
        return node.isIntegralNumber() && node.canConvertToLong() ? NumberType.LONG : NumberType.DOUBLE;
    }

    @Override
    public int length(JsonNode node) {
        return node.isContainerNode()
                ? node.size()
                : (int) asString(node).codePoints().count();
    }

    @Override
    public Iterable<JsonNode> asIterable(JsonNode node) {
        spend(node.size());
        return node.isObject()
                ? JsonStreams.properties(node)
                        .map(field -> createString(field.getKey()))
                        .toList()
                : require(RuntimeType.ARRAY, node);
    }

    @Override
    public JsonNode createNull() {
        return NODES.nullNode();
    }

    @Override
    public JsonNode createBoolean(boolean value) {
        return NODES.booleanNode(value);
    }

    @Override
    public JsonNode createString(String text) {
        spend(1 + text.length() / 16);
        return NODES.textNode(text);
    }

    @Override
    public JsonNode createNumber(Number number) {
        return number.doubleValue() == (double) number.longValue()
                ? NODES.numberNode(number.longValue())
                : NODES.numberNode(number.doubleValue());
    }

    @Override
    public ArrayBuilder<JsonNode> arrayBuilder() {
        ArrayNode array = NODES.arrayNode();
        return new ArrayBuilder<>() {
            @Override
            public void add(JsonNode item) {
                spend(1);
                array.add(item);
            }

            @Override
            public void addAll(JsonNode items) {
                asIterable(items).forEach(this::add);
            }

            @Override
            public JsonNode build() {
                return array;
            }
        };
    }

    @Override
    public ObjectBuilder<JsonNode> objectBuilder() {
        ObjectNode object = NODES.objectNode();
        return new ObjectBuilder<>() {
            @Override
            public void put(JsonNode key, JsonNode value) {
                spend(1);
                object.set(asString(key), value);
            }

            @Override
            public void putAll(JsonNode fields) {
                spend(fields.size());
                object.setAll((ObjectNode) require(RuntimeType.OBJECT, fields));
            }

            @Override
            public JsonNode build() {
                return object;
            }
        };
    }
}
