package io.quorumwatch.profile.definition;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.bus.Word;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;

/**
 * Turns one field of a JSON document into a number.
 *
 * @param scale the factor for a number, applied before {@link Test#ABOVE} and {@link Test#BELOW}
 * @param constants what {@link Test#EQUALS} and {@link Test#NOT_EQUALS} compare with
 * @param threshold what {@link Test#ABOVE} and {@link Test#BELOW} compare with
 * @param missing the value if the field is missing or null; {@code NaN} for none
 */
public record JsonField(
        JsonSelector selector, double scale, Test test, List<String> constants, double threshold, double missing) {

    /** Every test but {@link #VALUE} and {@link #SENT_AT} gives 1 or 0. */
    public enum Test implements Word {
        VALUE,
        PRESENT,
        EQUALS,
        NOT_EQUALS,
        ABOVE,
        BELOW,
        /** The field is the time at which the request was sent, in seconds since the epoch. */
        SENT_AT;

        @Override
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public JsonField {
        constants = List.copyOf(constants);
    }

    /** The empty pointer for a query. */
    public JsonPointer pointer() {
        return selector instanceof JsonSelector.Pointer field ? field.pointer() : JsonPointer.empty();
    }

    double read(JsonNode document, QueryRuntime runtime) {
        JsonNode node = runtime.read(selector, document);
        if (node.isMissingNode() || node.isNull()) {
            return test == Test.PRESENT ? 0 : missing;
        }
        return switch (test) {
            case VALUE, SENT_AT -> JsonValues.number(node) * scale;
            case PRESENT ->
                (node.isContainerNode() ? node.isEmpty() : node.asText().isEmpty()) ? 0 : 1;
            case EQUALS -> matches(node) ? 1 : 0;
            case NOT_EQUALS -> matches(node) ? 0 : 1;
            case ABOVE, BELOW -> {
                double number = JsonValues.number(node) * scale;
                yield Double.isNaN(number)
                        ? number
                        : (test == Test.ABOVE ? number > threshold : number < threshold) ? 1 : 0;
            }
        };
    }

    private boolean matches(JsonNode node) {
        return node.isValueNode()
                && constants.stream()
                        .anyMatch(constant -> node.isTextual()
                                ? constant.equals(node.textValue())
                                : node.isBoolean()
                                        ? constant.equalsIgnoreCase(node.asText())
                                        : JsonValues.number(constant) == node.doubleValue());
    }

    /** The test in the words of a profile, with a leading space; empty for a plain value. Different tests have different descriptions. */
    String describeTest() {
        String text = (scale == 1 ? "" : " times " + plain(scale))
                + switch (test) {
                    case VALUE -> "";
                    case PRESENT, SENT_AT -> " " + test.word();
                    case EQUALS, NOT_EQUALS -> " " + test.word() + " " + constants;
                    case ABOVE, BELOW -> " " + test.word() + " " + plain(threshold);
                };
        return Double.isNaN(missing) ? text : text + " (missing: " + plain(missing) + ")";
    }

    private static String plain(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }
}
