package io.quorumwatch.config.template;

import static io.quorumwatch.config.template.BodyTemplate.ESCAPINGS;
import static io.quorumwatch.config.template.BodyTemplate.FLAGS;
import static io.quorumwatch.config.template.BodyTemplate.NEXT_LINES;
import static io.quorumwatch.config.template.BodyTemplate.OPTIONAL_TEXTS;
import static io.quorumwatch.config.template.BodyTemplate.STEP_LINES;
import static io.quorumwatch.config.template.BodyTemplate.TEXTS;
import static io.quorumwatch.config.template.BodyTemplate.VARIABLES;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.samskivert.mustache.MustacheException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the mistakes in a template when it is loaded, so that none costs a page. */
record TemplateCheck(String name, String source, Map<String, String> variables) {

    private static final int MAX_DEPTH = 16;
    private static final int MAX_OUTPUT = 1024 * 1024;

    /** No text or variable is longer before it is escaped. */
    private static final int MAX_VALUE = 4096;

    private static final JsonFactory JSON = new JsonFactory();
    private static final Pattern PARTIAL = Pattern.compile("\\{\\{\\s*[><]");
    private static final Pattern SYNTAX_ERROR = Pattern.compile("(?s)(.*?)(?: @ line (\\d{1,9}))?");
    private static final Pattern LINE_MARK = Pattern.compile("\0(\\d{1,9})\0");
    private static final String NAMES = Stream.of(
                    TEXTS, OPTIONAL_TEXTS, FLAGS, ESCAPINGS, List.of(NEXT_LINES, STEP_LINES, VARIABLES))
            .flatMap(List::stream)
            .collect(Collectors.joining(", "));

    BodyTemplate run() throws InvalidTemplateException {
        Matcher partial = PARTIAL.matcher(source);
        if (partial.find()) {
            throw new InvalidTemplateException(lineAt(partial.start()), "partials are not supported", "a single file");
        }
        checkLimits();
        try {
            BodyTemplate template = new BodyTemplate(name, source, variables);
            int unused = unusedTexts();
            for (int present = (1 << (OPTIONAL_TEXTS.size() + FLAGS.size())) - 1; present >= 0; present--) {
                if ((present & unused) != unused) {
                    continue;
                }
                Map<String, Object> message = sample(present);
                if (firstInvalidLine(template.render(message)) > 0) {
                    throw invalidJson(message);
                }
            }
            return template;
        } catch (MustacheException.Context unknown) {
            throw unknown.key.startsWith(VARIABLES + ".")
                    ? new InvalidTemplateException(
                            unknown.lineNo,
                            unknown.key + " is not set",
                            VARIABLES + ": {" + unknown.key.substring(VARIABLES.length() + 1) + ": VALUE}")
                    : new InvalidTemplateException(unknown.lineNo, "unknown name " + unknown.key, "one of " + NAMES);
        } catch (MustacheException | UnsupportedOperationException syntax) {
            Matcher parts = SYNTAX_ERROR.matcher(String.valueOf(syntax.getMessage()));
            int line = parts.matches() && parts.group(2) != null ? Integer.parseInt(parts.group(2)) : 1;
            throw new InvalidTemplateException(line, parts.group(1), "Mustache syntax");
        }
    }

    /** Bounds the work and output of any message without rendering one. */
    private void checkLimits() throws InvalidTemplateException {
        Deque<TemplateTag> sections = new ArrayDeque<>();
        long output = 0;
        int position = 0;
        for (TemplateTag tag : TemplateTag.scan(source)) {
            boolean inList = sections.stream().anyMatch(TemplateTag::opensList);
            long size = (long) tag.end() - position;
            position = tag.end();
            if (tag.opensSection()) {
                sections.push(tag);
            } else if (tag.closesSection()) {
                sections.poll();
            } else {
                size += MAX_VALUE;
            }
            output += inList ? size * BodyTemplate.MAX_LINES : size;
            if (inList && tag.opensList()) {
                throw new InvalidTemplateException(
                        lineAt(tag.start()), "a list inside a list", "one level of " + NEXT_LINES);
            }
            if (sections.size() > MAX_DEPTH) {
                throw new InvalidTemplateException(
                        lineAt(tag.start()), "sections are nested too deeply", "at most " + MAX_DEPTH + " levels");
            }
            if (output > MAX_OUTPUT) {
                throw new InvalidTemplateException(
                        lineAt(tag.start()),
                        "the result could exceed 1 MiB",
                        "fewer values, especially inside " + NEXT_LINES);
            }
        }
    }

    /** The bits of the optional texts that the template does not mention, and that therefore need not vary. */
    private int unusedTexts() {
        return IntStream.range(0, OPTIONAL_TEXTS.size())
                .filter(bit -> !source.contains(OPTIONAL_TEXTS.get(bit)))
                .map(bit -> 1 << bit)
                .sum();
    }

    /** Each bit of {@code present} stands for one optional text or flag. */
    private static Map<String, Object> sample(int present) {
        Map<String, Object> texts = new HashMap<>();
        TEXTS.forEach(text -> texts.put(text, "text"));
        int bit = 0;
        for (String text : OPTIONAL_TEXTS) {
            texts.put(text, (present >> bit++ & 1) == 1 ? "text" : "");
        }
        texts.put(NEXT_LINES, "".equals(texts.get("next")) ? List.of() : List.of("text", "text", "text"));
        texts.put(STEP_LINES, "".equals(texts.get("step")) ? List.of() : List.of("text", "text", "text"));
        Map<String, Object> message = new HashMap<>(texts);
        ESCAPINGS.forEach(escaping -> message.put(escaping, texts));
        for (String flag : FLAGS) {
            message.put(flag, (present >> bit++ & 1) == 1);
        }
        return message;
    }

    /** Sections add and drop lines, so the template is rendered again with a number on each of its lines. */
    private InvalidTemplateException invalidJson(Map<String, Object> message) {
        String[] lines = source.split("\n", -1);
        String numbered = IntStream.range(0, lines.length)
                .mapToObj(index -> "\0" + (index + 1) + "\0" + lines[index])
                .collect(Collectors.joining("\n"));
        String output = new BodyTemplate(name, numbered, variables).render(message);
        int outputLine = firstInvalidLine(LINE_MARK.matcher(output).replaceAll(""));
        int line = LINE_MARK
                .matcher(output.lines().limit(outputLine).collect(Collectors.joining()))
                .results()
                .mapToInt(mark -> Integer.parseInt(mark.group(1)))
                .reduce(1, (earlier, later) -> later);
        String absent = Stream.concat(OPTIONAL_TEXTS.stream(), FLAGS.stream())
                .filter(key -> "".equals(message.get(key)) || Boolean.FALSE.equals(message.get(key)))
                .collect(Collectors.joining(", "));
        return new InvalidTemplateException(
                line,
                "the result is not valid JSON" + (absent.isEmpty() ? "" : " for a message without " + absent),
                "one JSON object or array, with each text inside double quotes");
    }

    /** Returns 0 for valid JSON. The parser's message is not used, because it could quote a secret variable. */
    private static int firstInvalidLine(String text) {
        try (JsonParser parser = JSON.createParser(text)) {
            try {
                JsonToken first = parser.nextToken();
                if (first != null
                        && first.isStructStart()
                        && parser.skipChildren().nextToken() == null) {
                    return 0;
                }
                return Math.max(1, parser.currentLocation().getLineNr());
            } catch (IOException invalid) {
                return Math.max(1, parser.currentLocation().getLineNr());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int lineAt(int offset) {
        return 1
                + (int) source.chars()
                        .limit(offset)
                        .filter(each -> each == '\n')
                        .count();
    }
}
