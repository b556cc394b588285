package io.quorumwatch.profile;

import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.profile.definition.InvalidProfileException;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.definition.ProfileLayer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The profile files in the jar. */
final class BuiltInProfiles {

    /** The profiles that a cluster can use. */
    static final Set<String> NAMES = Collections.unmodifiableSortedSet(
            new TreeSet<>(Set.of("etcd", "interop", "mosaik", "netsy", "zipnet", "zksync")));

    /** The profiles that can only be extended. */
    static final Set<String> BASES = Set.of("base", "raft");

    private static final Map<String, Profile> PARSED = new ConcurrentHashMap<>();

    private BuiltInProfiles() {}

    static Profile profile(String name) {
        try {
            return PARSED.computeIfAbsent(
                    name, unused -> Profiles.build(layer(name).chain(base -> layer(base.text()))));
        } catch (ProfileNode.Invalid e) {
            throw new InvalidProfileException(e.problem().oneLine());
        }
    }

    /** Loads {@code NAME.yaml}, with {@code NAME-runbook.yaml} if there is one. */
    static ProfileLayer layer(String name) {
        ProfileNode root = Objects.requireNonNull(resource(name + ".yaml"), name);
        return new ProfileLayer(name, root, resource(name + "-runbook.yaml"));
    }

    private static @Nullable ProfileNode resource(String file) {
        try (InputStream in = BuiltInProfiles.class.getResourceAsStream(file)) {
            return in == null ? null : ProfileNode.parse(file, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
