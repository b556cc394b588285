package io.quorumwatch.config.template;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.samskivert.mustache.BasicCollector;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A checked template, which renders valid JSON for every message. Every value is escaped for a JSON string, also in triple braces. */
public final class BodyTemplate {

    /** The names of the templates that are built in. */
    public static final List<String> PRESETS =
            Stream.of(Preset.values()).map(Preset::key).toList();

    /** The texts that every message has. */
    public static final List<String> TEXTS =
            List.of("title", "cluster", "severity", "incident", "summary", "footer", "headline");

    /** The texts that can be empty. */
    public static final List<String> OPTIONAL_TEXTS =
            List.of("note", "next", "symptoms", "evidence", "incident_url", "runbook_url", "facts", "step", "details");

    /** Each of these holds all texts again, escaped for one kind of field. */
    public static final List<String> ESCAPINGS = List.of("plain", "html", "code", "markdown", "chat_html");

    /** The lines of {@code next} that are not blank, for a format in which a text cannot have line breaks. */
    public static final String NEXT_LINES = "next_lines";

    /** The same for {@code step}. */
    public static final String STEP_LINES = "step_lines";

    /** The most items in a list of lines. */
    public static final int MAX_LINES = 30;

    /** The variables that a preset, or a copy of it, can do without. */
    private static final Map<String, String> OPTIONAL_VARIABLES = Map.of("message_thread_id", "");

    static final List<String> FLAGS = List.of("resolved", "page");
    static final String VARIABLES = "variables";

    private static final Mustache.Compiler COMPILER = Mustache.compiler()
            .strictSections(true)
            .emptyStringIsFalse(true)
            .escapeHTML(false)
            .withFormatter(value -> new String(JsonStringEncoder.getInstance().quoteAsString(String.valueOf(value))))
            // Unlike the default collector, this one cannot call methods.
            .withCollector(new BasicCollector() {
                @Override
                public <K, V> Map<K, V> createFetcherCache() {
                    return new ConcurrentHashMap<>();
                }
            });

    private final String name;
    private final String source;
    private final SortedMap<String, String> variables;
    private final Template compiled;

    BodyTemplate(String name, String source, Map<String, String> variables) {
        this.name = name;
        this.source = source;
        this.variables = Collections.unmodifiableSortedMap(new TreeMap<>(variables));
        compiled = COMPILER.compile(source);
    }

    /** Compiles a template, and renders it with every combination of empty and present values. */
    public static BodyTemplate of(String name, String source, Map<String, String> variables)
            throws InvalidTemplateException {
        return new TemplateCheck(name, source, variables).run();
    }

    /** Returns the text of one of the {@link #PRESETS}. */
    public static String preset(String name) {
        try (InputStream in = Objects.requireNonNull(BodyTemplate.class.getResourceAsStream(name + ".mustache"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The name of the preset or file. */
    public String name() {
        return name;
    }

    /** The names of the variables that no tag mentions. */
    public List<String> unusedVariables() {
        Set<String> used = TemplateTag.scan(source).stream()
                .map(tag -> tag.lastName().replace('-', '_'))
                .collect(Collectors.toSet());
        return variables.keySet().stream()
                .map(key -> key.replace('-', '_'))
                .distinct()
                .filter(key -> !used.contains(key))
                .toList();
    }

    /** The user's own values, such as a chat id. They may be secret. */
    public SortedMap<String, String> variables() {
        return variables;
    }

    /** Renders a message that has all texts, escapings and flags. */
    public String render(Map<String, Object> message) {
        Map<String, Object> context = new HashMap<>(message);
        Map<String, String> values = new HashMap<>(OPTIONAL_VARIABLES);
        values.putAll(variables);
        context.put(VARIABLES, values);
        return compiled.execute(context);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BodyTemplate that && source.equals(that.source) && variables.equals(that.variables);
    }

    @Override
    public int hashCode() {
        return Objects.hash(source, variables);
    }

    /** Returns the name of the preset or file. */
    @Override
    public String toString() {
        return name;
    }
}
