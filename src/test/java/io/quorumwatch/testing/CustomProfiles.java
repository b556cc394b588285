package io.quorumwatch.testing;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.profile.ProfileVocabulary;
import io.quorumwatch.profile.Profiles;
import java.nio.file.Path;
import java.util.List;

/** Configurations with a profile of the test's own, named {@code custom}. */
public final class CustomProfiles {

    private CustomProfiles() {}

    public static Profiles with(String profile) throws InvalidConfigException {
        return Profiles.load().with(List.of(new UserProfile.File(Path.of("custom.yaml"), profile)));
    }

    /** The only cluster of a configuration whose entry has these further keys, written as a YAML flow mapping without braces. */
    public static ClusterConfig cluster(String profile, String keys) {
        try {
            ProfileVocabulary vocabulary = new ProfileVocabulary(with(profile), Condition.keys(), Limit.ranges());
            return ConfigLoader.parse(
                            "clusters: [{name: c, profile: custom, " + keys + "}]", Path.of("test.yaml"), vocabulary)
                    .clusters()
                    .get(0);
        } catch (InvalidConfigException e) {
            throw new AssertionError(e);
        }
    }
}
