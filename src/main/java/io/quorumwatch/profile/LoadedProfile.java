package io.quorumwatch.profile;

import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.config.Names;
import io.quorumwatch.config.ProfileFiles;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.definition.ProfileLayer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A parsed user profile. Equality ignores the parsed form, so that reloading unchanged files does not disturb a cluster. */
record LoadedProfile(List<UserProfile.File> files, Profile profile) implements UserProfile {

    /** Parses the files, which may extend one another in any order, and returns the profiles by name. */
    static Map<String, LoadedProfile> parse(
            List<UserProfile.File> files, Function<UserProfile.File, ProfileNode> yaml) {
        Set<String> names = new HashSet<>(BuiltInProfiles.NAMES);
        names.addAll(BuiltInProfiles.BASES);
        Map<String, ProfileLayer> layers = new LinkedHashMap<>();
        Map<String, UserProfile.File> sources = new HashMap<>();
        for (UserProfile.File file : files) {
            ProfileLayer layer = layer(file, yaml.apply(file));
            names.add(layer.name());
            if (BuiltInProfiles.RESERVED.contains(layer.name()) || layers.containsKey(layer.name())) {
                throw layer.root()
                        .get("name")
                        .invalid(
                                "duplicate profile name \"" + layer.name() + '"',
                                "a unique name; set name or rename the file");
            }
            layers.put(layer.name(), layer);
            sources.put(layer.name(), file);
        }
        Map<String, LoadedProfile> profiles = new HashMap<>();
        layers.forEach((name, layer) -> {
            List<ProfileLayer> chain = layer.chain(base -> Objects.requireNonNullElseGet(
                    layers.get(base.oneOf(names, "profile")), () -> BuiltInProfiles.layer(base.text())));
            List<UserProfile.File> used = chain.stream()
                    .flatMap(each -> Stream.ofNullable(sources.get(each.name())))
                    .toList();
            profiles.put(name, new LoadedProfile(used, Profiles.build(chain)));
        });
        return profiles;
    }

    private static ProfileLayer layer(UserProfile.File file, ProfileNode root) {
        if (root.keys().isEmpty()) {
            throw root.invalid("empty profile", "at least extends or signals");
        }
        String name = root.has("name") ? root.get("name").text() : file.stem();
        if (!Names.isName(name)) {
            throw root.get("name")
                    .invalid(
                            "invalid profile name \"" + ProfileFiles.printable(name) + '"',
                            "letters, digits, '.', '_' and '-'; set name or rename the file");
        }
        return new ProfileLayer(name, root);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LoadedProfile loaded && files.equals(loaded.files);
    }

    @Override
    public int hashCode() {
        return files.hashCode();
    }

    @Override
    public String toString() {
        return profile.name();
    }
}
