package io.quorumwatch.profile.definition;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.catalogue.ProfileNode;
import java.util.Set;
import java.util.regex.Pattern;
import software.amazon.smithy.jmespath.JmespathException;
import software.amazon.smithy.jmespath.JmespathExpression;

/** Selects a value from a JSON document. Its string form is what the profile says. */
sealed interface JsonSelector {

    JsonSelector WHOLE = new Pointer(JsonPointer.empty());

    /** Throws {@link JmespathException} if the value is unknown, as opposed to missing. */
    JsonNode select(JsonNode document, QueryRuntime runtime);

    /** A JSON Pointer. */
    record Pointer(JsonPointer pointer) implements JsonSelector {

        static Pointer parse(ProfileNode node) {
            if (!node.textOrEmpty().matches("(/[^/\\p{Cntrl}]*)*")) {
                throw node.invalid("a JSON Pointer such as /stats/raft/state");
            }
            return new Pointer(JsonPointer.compile(node.textOrEmpty()));
        }

        @Override
        public JsonNode select(JsonNode document, QueryRuntime runtime) {
            return runtime.found(document.at(pointer));
        }

        @Override
        public String toString() {
            return pointer.toString();
        }
    }

    /** A JMESPath expression, in which the identifier {@code "$name"} is the response to the request of that name. */
    record Query(String text, JmespathExpression expression) implements JsonSelector {

        /** Also limits the depth of the parser's and the evaluator's recursion. */
        private static final int MAX_LENGTH = 500;

        private static final Pattern REQUEST = Pattern.compile("\"\\$([^\"]*)\"");

        private static final Pattern FUNCTION = Pattern.compile("'[^']*'|\"[^\"]*\"|`[^`]*`|(\\w+)\\s*\\(");

        /** Lints the name alone, because the linter has no bound on its work for a whole expression. */
        private static void requireFunction(String name) {
            if (JmespathExpression.parse(name + "(@)").lint().getProblems().stream()
                    .anyMatch(problem -> problem.message.startsWith("Unknown function"))) {
                throw new JmespathException("unknown function " + name);
            }
        }

        static Query parse(ProfileNode node, Set<String> requests) {
            String text = node.text().strip().replaceAll("\\s*\\n\\s*", " ");
            if (text.length() > MAX_LENGTH) {
                throw node.invalid("too long", "a query of at most " + MAX_LENGTH + " characters");
            }
            if (!REQUEST.matcher(text).results().allMatch(name -> requests.contains(name.group(1)))) {
                throw node.invalid("unknown request in the query", "one of " + String.join(", ", requests));
            }
            try {
                JmespathExpression expression = JmespathExpression.parse(text);
                FUNCTION.matcher(text)
                        .results()
                        .filter(call -> call.group(1) != null)
                        .forEach(call -> requireFunction(call.group(1)));
                return new Query(text, expression);
            } catch (JmespathException invalid) {
                throw node.invalid("invalid query (" + invalid.getMessage() + ")", "a JMESPath expression");
            }
        }

        @Override
        public JsonNode select(JsonNode document, QueryRuntime runtime) {
            try {
                return expression.evaluate(document, runtime);
            } catch (IllegalArgumentException | ArithmeticException | IndexOutOfBoundsException badValue) {
                throw new JmespathException("a function cannot use its argument", badValue);
            }
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
