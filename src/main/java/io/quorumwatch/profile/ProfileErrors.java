package io.quorumwatch.profile;

import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.config.ConfigProblem;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.ProfileFiles;
import io.quorumwatch.config.profile.UserProfile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds all errors of profile files with parsers that stop at the first: it takes out the value that failed and parses again. An error
 * that this may have caused is not reported, so every reported error is in the file as written.
 */
final class ProfileErrors {

    private static final int MAX_ATTEMPTS = 200;

    /** Nothing else in a file can be checked without these. */
    private static final Pattern ESSENTIAL = Pattern.compile("(extends|roles)([.\\[].*)?|");

    /** A section and one of its entries, such as {@code rules.disk-full}. */
    private static final Pattern ENTRY = Pattern.compile("^[^.\\[]*([.\\[][^.\\[]*)?");

    /** Sections whose validity depends on another section, other than through a name. */
    private static final Map<String, String> DEPENDS_ON = Map.of("pages", "requests", "rules", "java-rules");

    /** Valid definitions that replace broken ones, so that whatever refers to them is still checked. */
    private static final Map<String, String> STAND_INS = Map.of(
            "requests",
            "{path: /}",
            "signals",
            "{metrics: m}",
            "group-signals",
            "{metrics: m}",
            "limits",
            "{default: 1}");

    /** These keys decide which keys a mapping may have. */
    private static final Set<String> SELECTORS = Set.of("request", "label");

    private final List<UserProfile.File> remaining;
    private final Map<String, Map<String, String>> patches = new HashMap<>();
    private final List<ProfileNode.Invalid> errors = new ArrayList<>();
    private final List<ConfigProblem> problems = new ArrayList<>();
    private boolean fileDropped;

    private ProfileErrors(List<UserProfile.File> files) {
        remaining = new ArrayList<>(files);
    }

    /** Returns the profiles by name, or throws with all errors in the order of files and lines. */
    static Map<String, LoadedProfile> parse(List<UserProfile.File> files) throws InvalidConfigException {
        ProfileErrors search = new ProfileErrors(files);
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                Map<String, LoadedProfile> profiles = LoadedProfile.parse(search.remaining, search::root);
                if (search.problems.isEmpty()) {
                    return profiles;
                }
                break;
            } catch (ProfileNode.Invalid error) {
                if (!search.recover(error)) {
                    break;
                }
            }
        }
        List<String> order = files.stream().map(ProfileErrors::name).toList();
        search.problems.sort(Comparator.comparingInt((ConfigProblem problem) -> order.indexOf(problem.file()))
                .thenComparingInt(ConfigProblem::line));
        throw ProfileFiles.invalid(search.problems);
    }

    private ProfileNode root(UserProfile.File file) {
        return ProfileNode.parse(name(file), file.text(), patches.getOrDefault(name(file), Map.of()));
    }

    /** Records the error, and returns whether another attempt can get further. */
    private boolean recover(ProfileNode.Invalid error) {
        ConfigProblem problem = error.problem();
        boolean own = remaining.stream().anyMatch(file -> name(file).equals(problem.file()));
        boolean lostBase = fileDropped && problem.key().equals("extends");
        if (errors.isEmpty() || (own && !lostBase && errors.stream().noneMatch(earlier -> follows(error, earlier)))) {
            problems.add(problem);
        }
        errors.add(error);
        boolean essential = ESSENTIAL.matcher(error.path()).matches()
                || (entry(error.path()).equals(error.path())
                        && problem.nearest() != null
                        && ESSENTIAL.matcher(problem.nearest()).matches());
        if (essential || !patch(error)) {
            fileDropped |= remaining.removeIf(file -> name(file).equals(problem.file()));
        }
        return own;
    }

    /** Takes the error out of its file; false if that was tried already. */
    private boolean patch(ProfileNode.Invalid error) {
        Map<String, String> own = patches.computeIfAbsent(error.problem().file(), file -> new HashMap<>());
        String path = culprit(error);
        own.keySet().removeIf(inner -> inner.startsWith(path + ".") || inner.startsWith(path + "["));
        String standIn = entry(path).equals(path) && path.contains(".") ? STAND_INS.get(section(path)) : null;
        String patch = standIn == null || own.containsKey(path) ? "" : standIn;
        return !patch.equals(own.put(path, patch));
    }

    /** The path of what must be taken out: the value, or the mapping whose kind it selects. */
    private static String culprit(ProfileNode.Invalid error) {
        String path = error.path();
        int dot = path.lastIndexOf('.');
        boolean selects = SELECTORS.contains(path.substring(dot + 1))
                || SELECTORS.contains(String.valueOf(error.problem().nearest()));
        return selects && dot > 0 && !entry(path).equals(path) ? path.substring(0, dot) : path;
    }

    private static boolean follows(ProfileNode.Invalid error, ProfileNode.Invalid earlier) {
        // A stand-in can have the same error as the value that it replaces, such as an invalid name.
        if (earlier.defines(error) || earlier.problem().equals(error.problem())) {
            return true;
        }
        if (error.isSelfContained()) {
            return false;
        }
        String key = error.problem().key();
        String dependency = DEPENDS_ON.get(section(key));
        if (dependency != null
                && (earlier.path().startsWith(dependency)
                        || dependency.equals(earlier.problem().nearest()))) {
            return true;
        }
        return error.problem().file().equals(earlier.problem().file())
                && (key.isEmpty()
                        || entry(key).equals(entry(earlier.path()))
                        || earlier.path().startsWith(key + ".")
                        || earlier.path().startsWith(key + "["));
    }

    private static String section(String path) {
        return path.split("[.\\[]", -1)[0];
    }

    private static String entry(String path) {
        return ENTRY.matcher(path).results().findFirst().orElseThrow().group();
    }

    private static String name(UserProfile.File file) {
        return file.path().toString();
    }
}
