package io.quorumwatch.config;

import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.config.profile.UserProfile;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Reads profile files with the same encodings, size limits and error format as the configuration file.
 *
 * @hidden
 */
public final class ProfileFiles {

    private ProfileFiles() {}

    /** Adds the profiles listed under {@code profile-files}. Fails at once, because clusters cannot be checked without them. */
    static ConfigVocabulary load(Section root, FilePaths paths, ConfigVocabulary vocabulary, Problems problems)
            throws InvalidConfigException {
        Set<UserProfile.File> files = new LinkedHashSet<>();
        for (Setting item : root.items("profile-files")) {
            Path path = paths.readable(item);
            if (path == null) {
                throw problems.toException();
            }
            files.add(read(path));
        }
        return files.isEmpty() ? vocabulary : vocabulary.withProfiles(List.copyOf(files));
    }

    /** Reads one file. Blocks. */
    public static UserProfile.File read(Path path) throws InvalidConfigException {
        return new UserProfile.File(path, ConfigFile.read(path, new Problems(path.toString())));
    }

    /** Parses YAML into nodes with line numbers; null for an empty document. */
    public static @Nullable Node compose(String file, String text) throws InvalidConfigException {
        Problems problems = new Problems(file);
        Node root = YamlText.compose(text, problems);
        problems.throwIfAny();
        return root;
    }

    /** Reports the errors of several profiles, of which there is at least one. */
    public static InvalidConfigException invalid(List<ConfigProblem> problems) {
        int shown = Math.min(problems.size(), Problems.LIMIT);
        return new InvalidConfigException(problems.subList(0, shown), problems.size() - shown);
    }

    /** Describes a range for an error message. */
    public static String describe(NumberRange range) {
        return range.text();
    }

    /** Escapes and truncates text from a file for an error message. */
    public static String printable(String text) {
        return OneLine.of(text);
    }

    /** The known name that is most similar to a misspelled one; null if none is similar. */
    public static @Nullable String suggest(String written, Collection<String> known) {
        return NearestWord.of(written, known);
    }
}
