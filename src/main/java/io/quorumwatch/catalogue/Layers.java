package io.quorumwatch.catalogue;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The files of a profile, base first, and the ways in which a file overrides its bases. It exists only while the profile is parsed. The
 * methods that take a parser report its errors, and leave out what it rejects.
 *
 * @param files the root of each file, or one of its sections
 * @hidden
 */
public record Layers(List<ProfileNode> files, ProfileErrors errors) {

    /** These files on top of one that all profiles share. */
    public Layers over(ProfileNode shared) {
        return new Layers(Stream.concat(Stream.of(shared), files.stream()).toList(), errors);
    }

    /** One section of each file, whose keys are inherited separately. */
    public Layers section(String key, String... allowed) {
        return new Layers(
                all(key).map(section -> errors.allowOnly(section, allowed)).toList(), errors);
    }

    /** The values of a key in the files that have it. */
    public Stream<ProfileNode> all(String key) {
        return files.stream().map(file -> file.get(key)).filter(value -> !value.isAbsent());
    }

    /** The value in the last file that has the key. */
    public ProfileNode last(String key) {
        ProfileNode top = files.isEmpty() ? ProfileNode.ABSENT : files.get(files.size() - 1);
        return all(key).reduce(top.get(key), (earlier, later) -> later);
    }

    /** Parses a value that a later file replaces; empty if no file has it. */
    public <T> Optional<T> last(String key, Function<ProfileNode, T> parser) {
        ProfileNode value = last(key);
        return value.isAbsent() ? Optional.empty() : errors.attempt(() -> parser.apply(value));
    }

    /** Parses the items of a list that a later file replaces. */
    public <T> List<T> lastItems(String key, Function<ProfileNode, T> parser) {
        return parseItems(Stream.of(last(key)), parser);
    }

    /** Parses the items of a list to which a later file adds. */
    public <T> List<T> allItems(String key, Function<ProfileNode, T> parser) {
        return parseItems(all(key), parser);
    }

    /** The entries of a section; a later file replaces entries with the same key. */
    public Map<String, ProfileNode> merged(String key) {
        Map<String, ProfileNode> entries = new LinkedHashMap<>();
        all(key).forEach(section -> entries.putAll(section.entries()));
        return entries;
    }

    /** Parses the {@linkplain #merged(String) merged entries} of a section. */
    public <T> Map<String, T> merged(String key, BiFunction<String, ProfileNode, T> parser) {
        Map<String, T> parsed = new LinkedHashMap<>();
        errors.forEach(merged(key), (name, node) -> parsed.put(name, parser.apply(name, node)));
        return Collections.unmodifiableMap(parsed);
    }

    /** Parses the entries of one file's section, for those in which an entry can change or remove an inherited one. */
    public void forEach(ProfileNode section, BiConsumer<String, ProfileNode> parser) {
        errors.forEach(section.entries(), parser);
    }

    private <T> List<T> parseItems(Stream<ProfileNode> lists, Function<ProfileNode, T> parser) {
        return lists.flatMap(list -> list.items().stream())
                .flatMap(item -> errors.attempt(() -> parser.apply(item)).stream())
                .toList();
    }
}
