package io.quorumwatch.profile.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** The fields of a protobuf message that the agent uses, with their names in JSON. Other fields of a response are ignored. */
record MessageType(List<Field> fields) {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private enum Kind {
        UINT64,
        BOOL,
        ENUM,
        STRING,
        BYTES,
        MESSAGE
    }

    /** One field. Only a message has {@code fields}, and only an enum has {@code constants}, which are numbered from 0. */
    record Field(int number, String name, Kind kind, boolean isRepeated, List<Field> fields, List<String> constants) {

        Field repeated() {
            return new Field(number, name, kind, true, fields, constants);
        }
    }

    static MessageType of(Field... fields) {
        return new MessageType(List.of(fields));
    }

    static Field uint64(int number, String name) {
        return scalar(number, name, Kind.UINT64);
    }

    static Field bool(int number, String name) {
        return scalar(number, name, Kind.BOOL);
    }

    static Field string(int number, String name) {
        return scalar(number, name, Kind.STRING);
    }

    static Field bytes(int number, String name) {
        return scalar(number, name, Kind.BYTES);
    }

    static Field enumeration(int number, String name, String... constants) {
        return new Field(number, name, Kind.ENUM, false, List.of(), List.of(constants));
    }

    static Field message(int number, String name, Field... fields) {
        return new Field(number, name, Kind.MESSAGE, false, List.of(fields), List.of());
    }

    private static Field scalar(int number, String name, Kind kind) {
        return new Field(number, name, kind, false, List.of(), List.of());
    }

    /** Throws {@link IllegalArgumentException} for an unknown field or constant, because leaving it out would change the request. */
    ByteString encode(JsonNode json) {
        UnknownFieldSet.Builder message = UnknownFieldSet.newBuilder();
        for (Map.Entry<String, JsonNode> property : json.properties()) {
            Field field = fields.stream()
                    .filter(each -> each.name().equals(property.getKey()))
                    .findFirst()
                    .orElseThrow(() -> unsupported(property.getKey()));
            Iterable<JsonNode> values = field.isRepeated() ? property.getValue() : List.of(property.getValue());
            values.forEach(value ->
                    message.mergeField(field.number(), encodeValue(field, value).build()));
        }
        return message.build().toByteString();
    }

    private static UnknownFieldSet.Field.Builder encodeValue(Field field, JsonNode value) {
        if (field.kind() == Kind.ENUM && !field.constants().contains(value.asText())) {
            throw unsupported(value.asText());
        }
        UnknownFieldSet.Field.Builder wire = UnknownFieldSet.Field.newBuilder();
        return switch (field.kind()) {
            case UINT64 -> wire.addVarint(Long.parseUnsignedLong(value.asText()));
            case BOOL -> wire.addVarint(value.asBoolean() ? 1 : 0);
            case ENUM -> wire.addVarint(field.constants().indexOf(value.asText()));
            case STRING -> wire.addLengthDelimited(ByteString.copyFromUtf8(value.asText()));
            case BYTES ->
                wire.addLengthDelimited(ByteString.copyFrom(Base64.getDecoder().decode(value.asText())));
            case MESSAGE -> wire.addLengthDelimited(new MessageType(field.fields()).encode(value));
        };
    }

    private static IllegalArgumentException unsupported(String name) {
        return new IllegalArgumentException(name + " is not supported with grpc-port");
    }

    ObjectNode decode(ByteString encoded) throws InvalidProtocolBufferException {
        UnknownFieldSet message = UnknownFieldSet.parseFrom(encoded);
        ObjectNode json = JSON.objectNode();
        for (Field field : fields) {
            ArrayNode values = decodeValues(field, message.getField(field.number()));
            if (!values.isEmpty()) {
                json.set(field.name(), field.isRepeated() ? values : values.get(values.size() - 1));
            }
        }
        return json;
    }

    private static ArrayNode decodeValues(Field field, UnknownFieldSet.Field wire)
            throws InvalidProtocolBufferException {
        ArrayNode values = JSON.arrayNode();
        switch (field.kind()) {
            case UINT64 -> wire.getVarintList().forEach(number -> values.add(Long.toUnsignedString(number)));
            case BOOL -> wire.getVarintList().forEach(number -> values.add(number != 0));
            case ENUM -> wire.getVarintList().forEach(number -> values.add(constant(field, number)));
            case STRING -> wire.getLengthDelimitedList().forEach(text -> values.add(text.toStringUtf8()));
            case BYTES -> wire.getLengthDelimitedList().forEach(data -> values.add(data.toByteArray()));
            case MESSAGE -> {
                for (ByteString nested : wire.getLengthDelimitedList()) {
                    values.add(new MessageType(field.fields()).decode(nested));
                }
            }
        }
        return values;
    }

    private static String constant(Field field, long number) {
        return number >= 0 && number < field.constants().size()
                ? field.constants().get((int) number)
                : Long.toString(number);
    }
}
