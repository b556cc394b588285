package io.quorumwatch.source.health;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.quorumwatch.source.json.JsonPageParser;
import java.io.IOException;
import java.util.List;

/**
 * Reads health reports: {@code {"status": …, "components": {name: {"status": …, "details": {…}}}}}. The statuses become samples of
 * {@link #STATUS} with the value 1, details that are numbers, true or false become samples of {@link #DETAIL}.
 */
public final class HealthParser extends JsonPageParser {

    /** The status of all, and with the label {@code component} that of one component, in the label {@code status}. */
    public static final String STATUS = "health_status";

    /** A component's detail, by the labels {@code component} and {@code detail}. */
    public static final String DETAIL = "health_detail";

    /** A number in an object among the details. Its label {@code detail} is {@code OBJECT.FIELD}. */
    private static final String NESTED_DETAIL = "health_nested_detail";

    /** Further ones are skipped, so that a large table among the details does not fail the scrape. */
    private static final int MAX_NESTED = 500;

    /** A real node has about thirty components. */
    private static final int MOST_SAMPLES = 2000;

    private static final int LONGEST_TEXT = 1_000_000;

    /** The depths at which a report says what: all, component, its parts, its details. */
    private static final int REPORT = 1;

    private static final int COMPONENT = 3;
    private static final int DETAILS = 4;

    private boolean hasStatus;
    private int nested;

    public HealthParser() {
        super(LONGEST_TEXT, MOST_SAMPLES);
    }

    @Override
    public void reset() {
        super.reset();
        hasStatus = false;
        nested = 0;
    }

    @Override
    protected boolean isMeant() {
        return hasStatus;
    }

    @Override
    protected void read(JsonToken token, JsonParser from) throws IOException {
        switch (token) {
            case VALUE_STRING -> readText(from);
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> readDetail(from.getDoubleValue());
            case VALUE_TRUE -> readDetail(1);
            case VALUE_FALSE -> readDetail(0);
            default -> {}
        }
    }

    private void readText(JsonParser from) throws IOException {
        if (!"status".equals(field(depth()))) {
            return;
        }
        if (depth() == REPORT) {
            hasStatus = true;
            add(STATUS, List.of("status", from.getText()), 1);
        } else if (depth() == COMPONENT && isOfComponent()) {
            add(STATUS, List.of("component", component(), "status", from.getText()), 1);
        }
    }

    private void readDetail(double value) {
        String detail = field(depth());
        if (depth() == DETAILS && detail != null && isOfComponent() && "details".equals(field(COMPONENT))) {
            add(DETAIL, List.of("component", component(), "detail", detail), value);
        } else if (depth() == DETAILS + 1
                && detail != null
                && field(DETAILS) != null
                && isOfComponent()
                && "details".equals(field(COMPONENT))
                && nested++ < MAX_NESTED) {
            add(NESTED_DETAIL, List.of("component", component(), "detail", field(DETAILS) + "." + detail), value);
        }
    }

    private boolean isOfComponent() {
        return "components".equals(field(REPORT)) && field(REPORT + 1) != null;
    }

    private String component() {
        return String.valueOf(field(REPORT + 1));
    }
}
