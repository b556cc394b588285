package io.quorumwatch.profile;

import io.quorumwatch.catalogue.ProfileErrors;
import io.quorumwatch.catalogue.ProfileNode;
import io.quorumwatch.config.ConfigProblem;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.Names;
import io.quorumwatch.config.ProfileFiles;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.definition.ProfileLayer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A parsed user profile. Equality ignores the parsed form, so that reloading unchanged files does not disturb a cluster. */
record LoadedProfile(List<UserProfile.File> files, Profile profile) implements UserProfile {

    /**
     * Parses the files, which may extend one another in any order, and returns the profiles by name.
     *
     * @throws InvalidConfigException with all errors, in the order of files and lines
     */
    static Map<String, LoadedProfile> parse(List<UserProfile.File> files, ProfileErrors errors)
            throws InvalidConfigException {
        Map<String, ProfileLayer> layers = new LinkedHashMap<>();
        Map<String, UserProfile.File> sources = new HashMap<>();
        for (UserProfile.File file : files) {
            errors.attempt(() -> layer(file, layers.keySet(), errors)).ifPresent(layer -> {
                layers.put(layer.name(), layer);
                sources.put(layer.name(), file);
            });
        }
        Set<String> names = new HashSet<>(BuiltInProfiles.NAMES);
        names.addAll(BuiltInProfiles.BASES);
        names.addAll(layers.keySet());
        // The base that a profile lacks may be in a file that could not be read.
        ProfileErrors ofBases = layers.size() == files.size() ? errors : new ProfileErrors();
        Map<String, LoadedProfile> profiles = new HashMap<>();
        layers.forEach((name, layer) -> ofBases.attempt(() -> layer.chain(base -> Objects.requireNonNullElseGet(
                        layers.get(base.oneOf(names, "profile")), () -> BuiltInProfiles.layer(base.text()))))
                .ifPresent(chain -> {
                    List<UserProfile.File> used = chain.stream()
                            .flatMap(each -> Stream.ofNullable(sources.get(each.name())))
                            .toList();
                    Profiles.build(chain, errors)
                            .ifPresent(profile -> profiles.put(name, new LoadedProfile(used, profile)));
                }));
        if (!errors.problems().isEmpty()) {
            List<String> order =
                    files.stream().map(file -> file.path().toString()).toList();
            throw ProfileFiles.invalid(errors.problems().stream()
                    .sorted(Comparator.comparingInt((ConfigProblem problem) -> order.indexOf(problem.file()))
                            .thenComparingInt(ConfigProblem::line))
                    .toList());
        }
        return profiles;
    }

    private static ProfileLayer layer(UserProfile.File file, Set<String> taken, ProfileErrors errors) {
        ProfileNode root = ProfileNode.parse(file.path().toString(), file.text());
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
        if (BuiltInProfiles.RESERVED.contains(name) || taken.contains(name)) {
            throw root.get("name")
                    .invalid("duplicate profile name \"" + name + '"', "a unique name; set name or rename the file");
        }
        return new ProfileLayer(name, ProfileLayer.checkKeys(root, errors));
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
