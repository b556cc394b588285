package io.quorumwatch.catalogue;

import io.quorumwatch.catalogue.ProfileNode.Invalid;
import io.quorumwatch.config.ConfigProblem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Collects the errors of profile files. A parser throws at its first error, which ends only the entry that it reads. Errors that merely
 * follow from an earlier one are left out.
 *
 * @hidden
 */
public final class ProfileErrors {

    private final List<ConfigProblem> problems = new ArrayList<>();

    /** The names of the entries that could not be parsed. */
    private final Set<String> failed = new HashSet<>();

    private final Predicate<Invalid> ignored;

    public ProfileErrors() {
        this(error -> false);
    }

    /** An entry with an {@code ignored} error is left out of a profile that is otherwise valid. */
    public ProfileErrors(Predicate<Invalid> ignored) {
        this.ignored = ignored;
    }

    /** The errors so far, in the order in which they were found. */
    public List<ConfigProblem> problems() {
        return List.copyOf(problems);
    }

    /** Returns the parser's result; empty if it finds an error. */
    public <T> Optional<T> attempt(Supplier<T> parser) {
        try {
            return Optional.of(parser.get());
        } catch (Invalid error) {
            add(error);
            return Optional.empty();
        }
    }

    /** Runs a parser that has no result. */
    public void check(Runnable parser) {
        var unused = passes(parser);
    }

    private boolean passes(Runnable parser) {
        return attempt(() -> {
                    parser.run();
                    return true;
                })
                .isPresent();
    }

    /** Parses each entry on its own. */
    public void forEach(Map<String, ProfileNode> entries, BiConsumer<String, ProfileNode> parser) {
        entries.forEach((name, node) -> {
            if (!passes(() -> parser.accept(name, node))) {
                failed.add(name);
            }
        });
    }

    /** Whether an entry of this name could not be parsed. */
    public boolean hasFailed(String name) {
        return failed.contains(name);
    }

    /** Reports any other key of the mapping, and returns the mapping as it was probably meant. */
    public ProfileNode allowOnly(ProfileNode mapping, String... keys) {
        return passes(() -> mapping.allowOnly(keys)) ? mapping : mapping.corrected(List.of(keys));
    }

    private void add(Invalid error) {
        if (ignored.test(error)) {
            return;
        }
        // Only a user's file can make a built-in one invalid, for example by replacing a role that it names.
        if (!problems.isEmpty() && (error.isBuiltIn() || error.names().stream().anyMatch(failed::contains))) {
            return;
        }
        for (ConfigProblem problem : error.problems()) {
            if (problems.stream().noneMatch(earlier -> contains(earlier, problem))) {
                problems.add(problem);
            }
        }
    }

    /** Whether both are about one value, or the second is about a part of the first one's. */
    private static boolean contains(ConfigProblem outer, ConfigProblem inner) {
        return outer.file().equals(inner.file())
                && (inner.key().replace('[', '.') + ".").startsWith(outer.key().replace('[', '.') + ".");
    }
}
