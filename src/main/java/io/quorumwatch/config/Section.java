package io.quorumwatch.config;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * The keys at one place of the file. It remembers which keys were asked for, present or not; {@link #close} then knows every key
 * that is allowed here and complains about the others, so that no list of keys is kept beside the code that reads them.
 */
final class Section {

    private static final int MOST_NAMED = 25;
    private static final int MOST_MERGES = 100;

    // What should be a section and is a text has been complained about; that its keys are missing is no news then.
    private final boolean readable;

    private final int line;
    private final String path;
    private final Problems problems;
    private final Environment environment;
    private final Map<String, Setting> settings;
    private final Set<String> known = new LinkedHashSet<>();
    private final Map<String, String> missing = new LinkedHashMap<>();

    /** The key that each accepted alternative spelling stands for. */
    private final Map<String, String> spellings = new LinkedHashMap<>();

    private int merges;

    /** A section of something else than a mapping has no keys. */
    Section(@Nullable Node node, int line, String path, Problems problems, Environment environment) {
        this.readable =
                node == null || node instanceof MappingNode || node.getTag().equals(Tag.NULL);
        this.line = line;
        this.path = path;
        this.problems = problems;
        this.environment = environment;
        this.settings = node instanceof MappingNode mapping ? collect(mapping) : Map.of();
    }

    String path(String key) {
        return path.isEmpty() ? OneLine.of(key) : path + '.' + OneLine.of(key);
    }

    Environment environment() {
        return environment;
    }

    /** Whether it can have keys at all; what cannot has been complained about. */
    boolean isReadable() {
        return readable;
    }

    /** The keys that stand here, in their order. */
    Set<String> keys() {
        return settings.keySet();
    }

    /** The value of the key or of an alias, each also in snake_case; null if there is none. */
    @Nullable
    Setting find(String key, String... aliases) {
        known.add(key);
        if (settings.isEmpty()) {
            return null;
        }
        Setting found = null;
        for (String name : Stream.concat(Stream.of(key), Stream.of(aliases)).toList()) {
            for (String spelling : List.of(name, name.replace('-', '_'))) {
                if (settings.containsKey(spelling)) {
                    spellings.put(spelling, key);
                    found = found == null ? settings.get(spelling) : found;
                }
            }
        }
        return found;
    }

    /** As {@link #find}, but an absent key is a problem. */
    @Nullable
    Setting require(String key, String allowed) {
        Setting setting = find(key);
        if (setting == null) {
            missing(key, allowed);
        }
        return setting;
    }

    /** To be said before {@link #close}, which keeps it back when the key stands there misspelt: that is one problem and not two. */
    void missing(String key, String allowed) {
        missing.put(key, allowed);
    }

    /** Reports that leaving the key out has an effect that the user may not expect. */
    void warn(String key, String found, String allowed) {
        problems.warn(line, path(key), found, allowed);
    }

    /** The keys below the key; an absent key has none. */
    Section section(String key) {
        Setting setting = find(key);
        return setting == null ? new Section(null, line, path(key), problems, environment) : setting.section();
    }

    List<Setting> items(String key) {
        Setting setting = find(key);
        return setting == null ? List.of() : setting.items();
    }

    @Nullable
    Duration duration(String key, Duration shortest) {
        Setting setting = find(key);
        return setting == null ? null : setting.duration(shortest);
    }

    boolean flag(String key, boolean otherwise) {
        Setting setting = find(key);
        Boolean flag = setting == null ? null : setting.flag();
        return flag == null ? otherwise : flag;
    }

    /** Complains about every key that nobody asked for, and about those that are missing. */
    void close() {
        String allowed = known.isEmpty()
                ? "no keys here"
                : known.size() > MOST_NAMED ? "one of " + known.size() + " keys" : "one of " + String.join(", ", known);
        Map<String, String> seen = new LinkedHashMap<>();
        settings.forEach((key, setting) -> {
            String canonical = known.contains(key) ? key : spellings.get(key);
            if (canonical != null) {
                String earlier = seen.putIfAbsent(canonical, key);
                if (earlier != null) {
                    setting.refuseKey("same setting as " + earlier, "only one of them", null);
                }
            } else if (!key.startsWith("x-")) {
                refuseUnknown(key, setting, allowed);
            }
        });

        if (readable) {
            missing.forEach((key, wanted) -> problems.add(line, path(key), "required key is missing", wanted, null));
        }
    }

    private void refuseUnknown(String key, Setting setting, String allowed) {
        if (key.contains(":") && setting.isNothing()) {
            setting.refuseKey("unknown key", "a space after the colon", null);
            return;
        }
        PrometheusKeys.Equivalent equivalent = PrometheusKeys.find(key, known);
        if (equivalent != null) {
            setting.refuseKey("unsupported Prometheus key", equivalent.advice(), null);
            missing.remove(equivalent.key());
            return;
        }
        // What nobody will read is not looked for: a hostile file has a hundred thousand such keys.
        String nearest = problems.isFull() ? null : NearestWord.of(key, known);
        setting.refuseKey("unknown key", allowed, nearest);
        missing.remove(nearest);
    }

    private Map<String, Setting> collect(MappingNode mapping) {
        Map<String, Setting> own = new LinkedHashMap<>();
        List<Setting> merged = new ArrayList<>();
        for (NodeTuple tuple : mapping.getValue()) {
            Node key = tuple.getKeyNode();
            int keyLine = key.getStartMark().getLine() + 1;
            if (!(key instanceof ScalarNode scalar)) {
                problems.add(keyLine, path, "key is not a string", "string keys", null);
                continue;
            }
            Setting setting = new Setting(
                    tuple.getValueNode(),
                    keyLine,
                    path(Disclosure.key(scalar, tuple.getValueNode())),
                    problems,
                    environment);
            if (key.getTag().equals(Tag.MERGE)) {
                merged.add(setting);
                continue;
            }
            Setting earlier = own.putIfAbsent(scalar.getValue(), setting);
            if (earlier != null) {
                setting.refuseKey("duplicate key, first used on line " + earlier.line(), "unique keys", null);
            }
        }
        merged.forEach(setting -> merge(setting, own));
        return own;
    }

    /** {@code <<: *defaults}: what stands here wins over what is merged in, earlier mappings over later ones. */
    private void merge(Setting merged, Map<String, Setting> into) {
        if (merged.node() instanceof MappingNode mapping && merges++ < MOST_MERGES) {
            collect(mapping).forEach(into::putIfAbsent);
        } else if (merged.node() instanceof SequenceNode && merges++ < MOST_MERGES) {
            merged.items().forEach(each -> merge(each, into));
        } else {
            merged.refuse("invalid merge", "an alias of a mapping", null);
        }
    }

    /** How many problems the whole file has so far. */
    int problemCount() {
        return problems.count();
    }
}
