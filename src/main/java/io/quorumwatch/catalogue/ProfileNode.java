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

    private final String file;
    private final int line;
    private final String path;
    private final @Nullable Node node;

    /** The path of this value, or of the nearest enclosing one if this one is not in the file. */
    private final String existingPath;

    private final Map<String, String> patches;
    private final boolean builtIn;

    /** Collected on first use, and never modified. */
    private volatile @Nullable Map<String, ProfileNode> collected;

    private ProfileNode(
            String file,
            int line,
            String path,
            @Nullable Node node,
            String existingPath,
            Map<String, String> patches,
            boolean builtIn) {
        this.file = file;
        this.line = line;
        this.path = path;
        this.node = node;
        this.existingPath = existingPath;
        this.patches = patches;
        this.builtIn = builtIn;
    }

    /** Parses a document; {@code file} is the name shown in errors. */
    public static ProfileNode parse(String file, String text) {
        return parse(file, text, Map.of());
    }

    /**
     * Parses a document with known errors taken out, to find further ones.
     *
     * @param patches by {@linkplain Invalid#path() path}, the YAML that replaces a mapping's value; empty to remove a value or list item
     */
    public static ProfileNode parse(String file, String text, Map<String, String> patches) {
        try {
            return new ProfileNode(file, 1, "", ProfileFiles.compose(file, text), "", Map.copyOf(patches), false);
        } catch (InvalidConfigException e) {
            throw new Invalid(e.problems().get(0), "", Set.of(), null, true);
        }
    }

    /** Internal: returns this value as part of a file in the agent's own jar. */
    public ProfileNode asBuiltIn() {
        return new ProfileNode(file, line, path, node, existingPath, patches, true);
    }

    /** Internal: whether the value is from the agent's own jar, and not from a user's file. */
    public boolean isBuiltIn() {
        return builtIn;
    }

    private ProfileNode at(int line, String path, @Nullable Node value) {
        return new ProfileNode(file, line, path, value, value == null ? existingPath : path, patches, builtIn);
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
            String keyPath = pathOf(key);
            String patch = patches.get(keyPath);
            ProfileNode value = at(keyLine, keyPath, patch == null ? tuple.getValueNode() : parse(file, patch).node);
            if (patch != null) {
                if (!patch.isEmpty()) {
                    entries.putIfAbsent(key, value);
                }
                continue;
            }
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
            String itemPath = path + "[" + i + "]";
            if (!patches.containsKey(itemPath)) {
                items.add(at(lineOf(item), itemPath, item));
            }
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
        entries().forEach((key, value) -> {
            if (!allowed.contains(key)) {
                throw value.unknown(KEY, key, allowed);
            }
        });
    }

    /** An error that quotes this value. */
    public Invalid invalid(String allowed) {
        if (isMap() || isList()) {
            return invalid(isMap() ? "invalid mapping" : "invalid list", allowed);
        }
        return invalid(isAbsent() ? "missing value" : quoted(scalar()), allowed);
    }

    /** An error at this value's position. */
    public Invalid invalid(String found, String allowed) {
        return error(new ConfigProblem(file, line, path, found, allowed, null), null, false);
    }

    /** An error about an unknown name, with a spelling suggestion. */
    public Invalid unknown(String kind, String name, Collection<String> known) {
        String found = "unknown " + kind + " " + quoted(name);
        ConfigProblem problem =
                new ConfigProblem(file, line, path, found, describe(known, kind), ProfileFiles.suggest(name, known));
        return error(problem, kind.equals(KEY) ? null : name, true);
    }

    private Invalid error(ConfigProblem problem, @Nullable String unknownName, boolean selfContained) {
        Set<String> keys = new HashSet<>();
        if (node instanceof MappingNode mapping) {
            for (NodeTuple tuple : mapping.getValue()) {
                if (tuple.getKeyNode() instanceof ScalarNode key) {
                    keys.add(key.getValue());
                }
            }
        }
        return new Invalid(problem, existingPath, keys, unknownName, selfContained);
    }

    private static String describe(Collection<String> choices, String kind) {
        return choices.isEmpty() || (choices.size() > MAX_LISTED_CHOICES && !kind.equals(KEY))
                ? "a " + kind + " that this profile defines or inherits"
                : "one of " + String.join(", ", new TreeSet<>(choices));
    }

    private <T> T require(@Nullable T value, String allowed) {
        if (value == null) {
            throw error(invalid(allowed).problem(), null, !isAbsent());
        }
        return value;
    }

    private String scalar() {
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

        private final transient ConfigProblem problem;

        private final String path;
        private final transient Set<String> keys;
        private final @Nullable String unknownName;
        private final boolean selfContained;

        private Invalid(
                ConfigProblem problem,
                String path,
                Set<String> keys,
                @Nullable String unknownName,
                boolean selfContained) {
            super(problem.oneLine());
            this.problem = problem;
            this.path = path;
            this.keys = keys;
            this.unknownName = unknownName;
            this.selfContained = selfContained;
        }

        /** The path of the smallest value that contains the error; empty for the whole file. */
        public String path() {
            return path;
        }

        /** Whether the other error refers to a name that this value, or its key, may have been meant to define. */
        public boolean defines(Invalid other) {
            String name = other.unknownName;
            return name != null && (path.endsWith("." + name) || keys.contains(name));
        }

        /** Whether the value is wrong whatever the values beside it are. */
        public boolean isSelfContained() {
            return selfContained;
        }

        public ConfigProblem problem() {
            return problem;
        }
    }
}
