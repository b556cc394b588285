package io.quorumwatch.profile.definition;

import io.quorumwatch.catalogue.ProfileNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of a profile, base first, and the ways in which a file overrides its bases. */
record Layers(List<ProfileLayer> files) {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]{0,62}");

    /** The profile's own file. */
    ProfileLayer top() {
        return files.get(files.size() - 1);
    }

    /** The values of a top-level key in the files that have it. */
    Stream<ProfileNode> all(String key) {
        return files.stream().map(file -> file.root().get(key)).filter(value -> !value.isAbsent());
    }

    /** The value in the last file that has the key. */
    ProfileNode last(String key) {
        return all(key).reduce(top().root().get(key), (earlier, later) -> later);
    }

    /** The entries of a section; a later file replaces entries with the same key. */
    Map<String, ProfileNode> merged(String key) {
        Map<String, ProfileNode> entries = new LinkedHashMap<>();
        all(key).forEach(section -> entries.putAll(section.entries()));
        return entries;
    }

    /** Checks a name that the profile introduces. Such names appear in labels, JSON and generated files. */
    static void checkName(String name, ProfileNode at) {
        if (!NAME.matcher(name).matches()) {
            throw at.invalid(
                    "invalid name", "a lower-case letter followed by up to 62 lower-case letters, digits, - or _");
        }
    }
}
