package io.quorumwatch.source.rpc;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.internal.LimitText;
import io.quorumwatch.source.json.JsonPageParser;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads answers of JSON-RPC, alone or in batches, and several bodies in a row as one page. Each answer becomes a sample of
 * {@link #ANSWER}, behind it one of {@link #RESULT} for each object that it brings, whose wanted fields are labels; a field with things in
 * it has all their texts, a blank between each. An error becomes one of {@link #ERROR}.
 *
 * <p>Each result passes a filter as soon as it ends, and equal results are kept once, so a response may be far larger than the memory.
 */
public final class AnswerParser extends JsonPageParser {

    /** That a question was answered, by the label {@code id}: with how many results. */
    public static final String ANSWER = "rpc_answer";

    /** One result. A plain text has the label {@code value}. */
    public static final String RESULT = "rpc_result";

    /** That a question was refused: {@code id}, {@code message}, and the code as its value. */
    public static final String ERROR = "rpc_error";

    /** The label of an {@link #ANSWER} whose result is null rather than an empty list. */
    public static final String NULL = "null";

    /** Ends each object within a field, so that the entries of an access list stay apart. */
    public static final String END_OF_OBJECT = ";";

    /** Memory expansion limits one log to 14 MB at 500 million gas, which is 28 million characters. */
    private static final int LONGEST_TEXT = 32_000_000;

    /** Bounds the memory for one response, in characters. Each sample also counts as {@link #OVERHEAD}. */
    private static final int MAX_HELD = 48_000_000;

    private static final int OVERHEAD = 200;

    /** Three times the logs in a block of 100 million gas, at about 10,000 gas each. */
    private static final int MOST_SAMPLES = 30_000;

    /** Far more than is ever shown, so that a secret is not cut in half before it is removed. */
    private static final int LONGEST_COMPLAINT = 4000;

    private final Set<String> wanted;
    private final UnaryOperator<Map<String, String>> filter;
    private final Set<Map<String, String>> results = new LinkedHashSet<>();

    /** The result that is being read, on top of its receipt if it has one. */
    private final Deque<Map<String, StringBuilder>> open = new ArrayDeque<>();

    private long held;

    /** The depth of the answer's own fields: one less where it does not come in a batch; 0 between answers. */
    private int answers;

    /** The depth of the fields of the result that is being read; 0 between results. */
    private int result;

    /** The depth of the receipt whose log is being read as a result of its own; 0 otherwise. */
    private int receipt;

    private boolean isNull;
    private String id = "";
    private boolean hasResult;
    private @Nullable String error;
    private double code;
    private boolean hasAnswered;

    /** @param wanted the fields of results that are needed */
    public AnswerParser(Set<String> wanted, UnaryOperator<Map<String, String>> filter) {
        super(LONGEST_TEXT, MOST_SAMPLES);
        this.wanted = Set.copyOf(wanted);
        this.filter = filter;
    }

    @Override
    public void reset() {
        super.reset();
        answers = 0;
        hasAnswered = false;
        held = 0;
        beginAnswer();
    }

    private void beginAnswer() {
        results.clear();
        open.clear();
        receipt = 0;
        isNull = false;
        result = 0;
        id = "";
        hasResult = false;
        error = null;
        code = 0;
    }

    /** An error alone is one, too: it says why. */
    @Override
    protected boolean isMeant() {
        return hasAnswered;
    }

    @Override
    protected boolean maySomethingFollow() {
        return true;
    }

    @Override
    protected void read(JsonToken token, JsonParser from) throws IOException {
        switch (token) {
            case START_ARRAY -> beginPart();
            case START_OBJECT -> begin();
            case END_ARRAY -> {}
            case END_OBJECT -> end();
            default -> readValue(from.getText());
        }
        if (held > MAX_HELD) {
            exceed(
                    ScrapeFailure.TOO_LARGE,
                    "the values to be read exceed the limit of about " + LimitText.count(MAX_HELD) + " characters");
        }
    }

    private void begin() {
        if (answers == 0 && depth() <= 2) {
            answers = depth();
            beginAnswer();
            return;
        }
        beginPart();
        if (result != 0 && receipt == 0 && depth() == result + 2 && "logs".equals(field(result))) {
            receipt = result;
            result = 0;
        }
        if (result == 0 && depth() > answers && "result".equals(field(answers)) && hasRoomFor(results.size() + 2)) {
            result = depth();
            open.push(new LinkedHashMap<>());
        }
    }

    /** Whatever stands there, it is a result or an error. */
    private void beginPart() {
        if (answers != 0 && depth() == answers + 1) {
            hasResult |= "result".equals(field(answers));
            error = "error".equals(field(answers)) ? "" : error;
        }
    }

    private void end() {
        if (depth() == result) {
            result = receipt;
            receipt = 0;
            Map<String, String> fields = new LinkedHashMap<>();
            open.pop().forEach((field, text) -> fields.put(field, text.toString()));
            held -= length(fields);
            keep(filter.apply(fields));
        } else if (result != 0) {
            readValue(END_OF_OBJECT);
        } else if (depth() == answers) {
            tell();
            answers = 0;
        }
    }

    private void keep(Map<String, String> fields) {
        if (results.add(fields)) {
            held += OVERHEAD + length(fields);
        }
    }

    private static long length(Map<String, String> fields) {
        return fields.values().stream().mapToLong(String::length).sum();
    }

    private void readValue(String text) {
        String field = answers == 0 ? null : field(answers);
        if (field == null) {
            return;
        }
        if (depth() == answers) {
            readOwn(field, text);
        } else if (field.equals("error") && depth() == answers + 1) {
            readError(String.valueOf(field(depth())), text);
        } else if (result != 0) {
            String part = field(result);
            if (part != null && wanted.contains(part)) {
                StringBuilder said = open.element().computeIfAbsent(part, name -> new StringBuilder());
                held += text.length() + (said.isEmpty() ? 0 : 1);
                said.append(said.isEmpty() ? "" : " ").append(text);
            }
        }
    }

    private void readOwn(String field, String text) {
        boolean isNothing = text.equals("null");
        switch (field) {
            case "id" -> id = isNothing ? "" : text;
            case "result" -> {
                hasResult = true;
                isNull = isNothing;
                if (!isNothing) {
                    keep(Map.of("value", text));
                }
            }
            case "error" -> error = isNothing ? error : shortened(text);
            default -> {}
        }
    }

    private void readError(String field, String text) {
        if (field.equals("message")) {
            error = shortened(text);
        } else if (field.equals("code")) {
            try {
                code = Double.parseDouble(text);
            } catch (NumberFormatException noNumber) {
                code = 0;
            }
        }
    }

    private static String shortened(String text) {
        return text.length() > LONGEST_COMPLAINT ? text.substring(0, LONGEST_COMPLAINT) : text;
    }

    /** Who neither brings a result nor says why not has not answered. */
    private void tell() {
        hasAnswered |= hasResult || error != null;
        held += OVERHEAD + id.length() + (error == null ? 0 : error.length());
        if (error != null) {
            add(ERROR, List.of("id", id, "message", error), code);
        } else if (hasResult) {
            add(ANSWER, isNull ? List.of("id", id, NULL, "true") : List.of("id", id), results.size());
            for (Map<String, String> each : results) {
                List<String> labels = new ArrayList<>(List.of("id", id));
                each.forEach((field, text) -> {
                    labels.add(field);
                    labels.add(text);
                });
                add(RESULT, labels, 1);
            }
        }
    }
}
