package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Word;
import io.quorumwatch.config.ConfigProblem;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.ProfileFiles;
import io.quorumwatch.config.ProfileKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A value in a profile file, with its file, line and key path. An accessor throws {@link Invalid} if the value has the wrong type.
 *
 * @hidden
 */
public final class ProfileNode {

    private static final Map<String, Boolean> FLAGS =
            Map.of("true", true, "on", true, "yes", true, "false", false, "off", false, "no", false);
    private static final String KEY = "key";
    private static final int MAX_LISTED_CHOICES = 30;
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]{0,62}");

    /** Stands for a file that does not exist. */
    static final ProfileNode ABSENT = new ProfileNode("", 1, "", null, false);

    private final String file;
    private final int line;
    private final String path;
    private final @Nullable Node node;

    private final boolean builtIn;

    /** Collected on first use, and never modified. */
    private volatile @Nullable Map<String, ProfileNode> collected;

    private ProfileNode(String file, int line, String path, @Nullable Node node, boolean builtIn) {

        this.file = file;
        this.line = line;
        this.path = path;
        this.node = node;

        this.builtIn = builtIn;
    }

    /** Parses a document; {@code file} is the name shown in errors. */
    public static ProfileNode parse(String file, String text) {
        try {
            return new ProfileNode(file, 1, "", ProfileFiles.compose(file, text), false);
        } catch (InvalidConfigException e) {
            throw new Invalid(e.problems().subList(0, 1), List.of(), false);
        }
    }

    /** Internal: returns this value as part of a file in the agent's own jar. */
    public ProfileNode asBuiltIn() {
        return new ProfileNode(file, line, path, node, true);
    }

    /** Internal: whether the value is from the agent's own jar, and not from a user's file. */
    public boolean isBuiltIn() {
        return builtIn;
    }

    private ProfileNode at(int line, String path, @Nullable Node value) {
        return new ProfileNode(file, line, path, value, builtIn);
    }

    /** Whether the key is missing or has no value. */
    public boolean isAbsent() {
        return node == null || node.getTag().equals(Tag.NULL);
    }

    public boolean isMap() {
        return node instanceof MappingNode;
    }

    public boolean isList() {
        return node instanceof SequenceNode;
    }

    /** The value of a key, which may be {@linkplain #isAbsent absent}. */
    public ProfileNode get(String key) {
        ProfileNode value = collected().get(key);
        return value != null ? value : at(line, pathOf(key), null);
    }

    public boolean has(String key) {
        return !get(key).isAbsent();
    }

    public Set<String> keys() {
        return entries().keySet();
    }

    /** The entries of a mapping in file order, with merge keys resolved; empty if the value is absent. */
    public Map<String, ProfileNode> entries() {
        return new LinkedHashMap<>(collected());
    }

    private Map<String, ProfileNode> collected() {
        Map<String, ProfileNode> entries = collected;
        if (entries == null) {
            entries = new LinkedHashMap<>();
            if (!isAbsent()) {
                collect(node, entries, new HashSet<>());
            }
            collected = entries;
        }
        return entries;
    }

    private void collect(@Nullable Node from, Map<String, ProfileNode> entries, Set<Node> visited) {
        if (!(from instanceof MappingNode mapping)) {
            throw invalid("a mapping");
        }
        if (!visited.add(mapping)) {
            return;
        }
        Set<String> own = new HashSet<>();
        List<Node> merged = new ArrayList<>();
        for (NodeTuple tuple : mapping.getValue()) {
            int keyLine = lineOf(tuple.getKeyNode());
            String key = at(keyLine, path, tuple.getKeyNode()).text();
            ProfileNode value = at(keyLine, pathOf(key), tuple.getValueNode());
            if (!own.add(key)) {
                throw value.invalid("duplicate key", "each key once");
            } else if (tuple.getKeyNode().getTag().equals(Tag.MERGE)) {
                merged.addAll(
                        value.node instanceof SequenceNode list ? list.getValue() : List.of(tuple.getValueNode()));
            } else {
                entries.putIfAbsent(key, value);
            }
        }
        merged.forEach(source -> collect(source, entries, visited));
    }

    /** The items of a list. A single value counts as a list of one, and an absent value as an empty list. */
    public List<ProfileNode> items() {
        if (!(node instanceof SequenceNode sequence)) {
            return isAbsent() ? List.of() : List.of(this);
        }
        List<ProfileNode> items = new ArrayList<>();
        for (int i = 0; i < sequence.getValue().size(); i++) {
            Node item = sequence.getValue().get(i);
            items.add(at(lineOf(item), path + "[" + i + "]", item));
        }
        return items;
    }

    /** Returns this node after checking that it has at least one item. */
    public ProfileNode nonEmpty() {
        if (items().isEmpty()) {
            throw invalid("missing value", "a list with at least one entry");
        }
        return this;
    }

    public String text() {
        if (scalar().isBlank()) {
            throw invalid("text");
        }
        return scalar();
    }

    /** Text that may be the empty string. */
    public String textOrEmpty() {
        return !isAbsent() && node instanceof ScalarNode ? scalar() : text();
    }

    public @Nullable String optionalText() {
        return isAbsent() ? null : text();
    }

    public List<String> texts() {
        return items().stream().map(ProfileNode::text).toList();
    }

    /** A number, or a duration as seconds. */
    public double number() {
        return require(ProfileKeys.parseThreshold(scalar()), "a number");
    }

    public long wholeNumber() {
        return require(scalar().matches("[-+]?\\d{1,18}") ? Long.valueOf(scalar()) : null, "a whole number");
    }

    /** A boolean; false if absent. */
    public boolean flag() {
        return !isAbsent() && require(FLAGS.get(scalar().toLowerCase(Locale.ROOT)), "true, false, on or off");
    }

    public Duration duration() {
        return require(DurationText.parse(scalar()), DurationText.ALLOWED);
    }

    public @Nullable Duration optionalDuration() {
        return isAbsent() ? null : duration();
    }

    public <T> T oneOf(Map<String, T> choices) {
        return Objects.requireNonNull(choices.get(oneOf(choices.keySet(), "name")));
    }

    /** The text, which must be one of the choices; {@code kind} says in an error what they are. */
    public String oneOf(Collection<String> choices, String kind) {
        if (!choices.contains(scalar())) {
            throw scalar().isEmpty() ? invalid(describe(choices, kind)) : unknown(kind, scalar(), choices);
        }
        return scalar();
    }

    /** The constant with this wire name, or {@code otherwise} if the value is absent. */
    public <T extends Word> T oneOf(List<T> constants, T otherwise) {
        return isAbsent() ? otherwise : oneOf(constants.stream().collect(Collectors.toMap(Word::word, each -> each)));
    }

    /** Rejects any other key in this mapping. */
    public void allowOnly(String... keys) {
        List<String> allowed = List.of(keys);
        List<ConfigProblem> unknown = collected().entrySet().stream()
                .filter(entry -> !allowed.contains(entry.getKey()))
                .map(entry ->
                        entry.getValue().unknown(KEY, entry.getKey(), allowed).problem())
                .toList();
        // A misspelled key, such as that of a source's request, can decide which others are allowed.
        List<ConfigProblem> misspelled =
                unknown.stream().filter(problem -> problem.nearest() != null).toList();
        if (!unknown.isEmpty()) {
            throw new Invalid(misspelled.isEmpty() ? unknown : misspelled, List.of(), builtIn);
        }
    }

    /** This mapping with only the allowed keys. A misspelled key counts as the most similar one. */
    ProfileNode corrected(List<String> allowed) {
        Map<String, ProfileNode> entries = entries();
        entries.keySet().retainAll(allowed);
        collected().forEach((key, value) -> {
            String meant = allowed.contains(key) ? key : ProfileFiles.suggest(key, allowed);
            if (meant != null) {
                entries.putIfAbsent(meant, value);
            }
        });
        ProfileNode corrected = at(line, path, node);
        corrected.collected = entries;
        return corrected;
    }

    /** Checks a name that this value introduces. Such names appear in labels, JSON and generated files. */
    public void checkName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw invalid(
                    "invalid name", "a lower-case letter followed by up to 62 lower-case letters, digits, - or _");
        }
    }

    /** An error that quotes this value. */
    public Invalid invalid(String allowed) {
        String found = isMap() ? "invalid mapping" : isList() ? "invalid list" : quoted(scalar());
        // A reference can have a prefix, as in member.CONDITION.
        List<String> names = items().stream()
                .map(item -> item.scalar().replaceFirst(".*\\.", ""))
                .toList();
        return error(isAbsent() ? "missing value" : found, allowed, null, names);
    }

    /** An error at this value's position. */
    public Invalid invalid(String found, String allowed) {
        return error(found, allowed, null, List.of());
    }

    /** An error about an unknown name, with a spelling suggestion. */
    public Invalid unknown(String kind, String name, Collection<String> known) {
        String found = "unknown " + kind + " " + quoted(name);
        return error(found, describe(known, kind), ProfileFiles.suggest(name, known), List.of(name));
    }

    private Invalid error(String found, String allowed, @Nullable String nearest, List<String> names) {
        return new Invalid(List.of(new ConfigProblem(file, line, path, found, allowed, nearest)), names, builtIn);
    }

    private static String describe(Collection<String> choices, String kind) {
        return choices.isEmpty() || (choices.size() > MAX_LISTED_CHOICES && !kind.equals(KEY))
                ? "a " + kind + " that this profile defines or inherits"
                : "one of " + String.join(", ", new TreeSet<>(choices));
    }

    private <T> T require(@Nullable T value, String allowed) {
        if (value == null) {
            throw invalid(allowed);
        }
        return value;
    }

    /** The text of a single value; empty for any other. */
    public String scalar() {
        return !isAbsent() && node instanceof ScalarNode scalar ? scalar.getValue() : "";
    }

    private String pathOf(String key) {
        return (path.isEmpty() ? "" : path + ".") + ProfileFiles.printable(key);
    }

    private static String quoted(String text) {
        return '"' + ProfileFiles.printable(text) + '"';
    }

    private static int lineOf(Node node) {
        return node.getStartMark().getLine() + 1;
    }

    /** An error in a profile file. */
    public static final class Invalid extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final transient List<ConfigProblem> problems;
        private final transient List<String> names;
        private final boolean builtIn;

        private Invalid(List<ConfigProblem> problems, List<String> names, boolean builtIn) {
            super(problems.get(0).oneLine());
            this.problems = problems;
            this.names = names;
            this.builtIn = builtIn;
        }

        /** The first problem. A mapping with several unknown keys has one for each. */
        public ConfigProblem problem() {
            return problems.get(0);
        }

        List<ConfigProblem> problems() {
            return problems;
        }

        /** The names that the rejected value may refer to. */
        public List<String> names() {
            return names;
        }

        boolean isBuiltIn() {
            return builtIn;
        }
    }
}
