package io.quorumwatch.profile.definition;

import io.quorumwatch.catalogue.ProfileErrors;
import io.quorumwatch.catalogue.ProfileNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One file in a profile's {@code extends} chain.
 *
 * @param name the name of the profile that the file defines
 * @param included the separate runbook file of a built-in profile
 * @param recovery the separate file with its recovery plans
 */
public record ProfileLayer(
        String name,
        ProfileNode root,
        @Nullable ProfileNode included,
        @Nullable ProfileNode recovery) {

    private static final String[] KEYS = {
        "name",
        "extends",
        "roles",
        "poll-every",
        "pages",
        "requests",
        "peers",
        "topology",
        "service",
        "checks",
        "version",
        "setup-hints",
        "store-hint",
        "parameters",
        "deriver",
        "signals",
        "group-signals",
        "links",
        "identity",
        "attributes",
        "recovery",
        "restart",
        "logs",
        "log-fields",
        "fatal-errors",
        "verbose-logs",
        "capabilities",
        "terminology",
        "charts",
        "questions",
        "conditions",
        "limits",
        "rules",
        "java-rules",
        "causes",
        "remedies",
        "diagnoses",
        "headlines",
        "measurements",
        "symptoms",
        "behaviours",
        "restarts",
        "restart-advice"
    };

    public ProfileLayer {
        root.allowOnly(KEYS);
    }

    public ProfileLayer(String name, ProfileNode root, @Nullable ProfileNode included) {
        this(name, root, included, null);
    }

    /** Reports the unknown keys of a file, and returns it without them. */
    public static ProfileNode checkKeys(ProfileNode root, ProfileErrors errors) {
        return errors.allowOnly(root, KEYS);
    }

    /** A file with its runbook sections inline. */
    public ProfileLayer(String name, ProfileNode root) {
        this(name, root, null);
    }

    /** This file, then the separate ones. */
    Stream<ProfileNode> files() {
        return Stream.of(root, included, recovery).filter(Objects::nonNull);
    }

    /** Returns the files that this one extends, base first, followed by this one. {@code resolve} looks up an {@code extends} value. */
    public List<ProfileLayer> chain(Function<ProfileNode, ProfileLayer> resolve) {
        List<ProfileLayer> chain = new ArrayList<>(List.of(this));
        while (chain.get(0).root().has("extends")) {
            ProfileNode reference = chain.get(0).root().get("extends");
            ProfileLayer base = resolve.apply(reference);
            if (chain.stream().anyMatch(layer -> layer.name().equals(base.name()))) {
                throw reference.invalid("inheritance cycle", "a profile that does not extend this one");
            }
            chain.add(0, base);
        }
        return chain;
    }
}
