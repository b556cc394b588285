package io.quorumwatch.config.profile;

import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.NumberRange;
import io.quorumwatch.config.ProfileKeys;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a configuration may say beyond its fixed keys; implemented by those who know the profiles and the conditions.
 *
 * @hidden
 */
public interface ConfigVocabulary {

    /** The names of the profiles. */
    Set<String> profiles();

    /** What the profile expects and assumes. Only called with a name of {@link #profiles()}. */
    ProfileTerms profile(String name);

    /** The roles whose members vote. Only called with a name of {@link #profiles()}. */
    Set<String> voters(String profile);

    /** Whether the profile reads the cluster's own member list, with or without probes. */
    default boolean listsMembers(String profile, boolean probed) {
        return false;
    }

    /** The keys of the conditions, allowed under {@code thresholds} with holds. */
    Set<String> conditions();

    /** The numbers that may stand under {@code thresholds}, by the key of their limit. */
    Map<String, NumberRange> limits();

    /** The keys that the profile adds to {@link #conditions()} and {@link #limits()}. */
    default ProfileKeys keys(String profile) {
        return ProfileKeys.NONE;
    }

    /** Returns a vocabulary that also contains the profiles in these files. */
    default ConfigVocabulary withProfiles(List<UserProfile.File> files) throws InvalidConfigException {
        return this;
    }

    /** The definition of a profile added by {@link #withProfiles}; null for a built-in profile. */
    default @Nullable UserProfile userProfile(String name) {
        return null;
    }

    /** The type of a parameter. */
    enum ParameterType {
        DURATION,
        NUMBER,
        NUMBERS,
        TEXT,
        CLUSTER,
        /** The name of the cluster that this one cannot serve without. */
        STORE,
        /** A time for each member, by its name. */
        TIMES
    }

    /**
     * @param path the path of members whose address has none
     * @param patience how long a look may take by default, where the poll period allows it
     */
    record PageTerms(String path, Duration patience) {

        /** As metrics pages are everywhere. */
        public static final PageTerms METRICS = new PageTerms("/metrics", Duration.ofSeconds(3));
    }

    /**
     * @param roles the roles that its members may have
     * @param defaultRole the role of a member that has none configured
     * @param pollEvery how often it is looked at by default
     * @param parameters the parameters it knows, by name
     * @param defaults values of parameters that are not configured
     * @param pages what is assumed of its members' pages
     */
    record ProfileTerms(
            Set<String> roles,
            String defaultRole,
            Duration pollEvery,
            Map<String, ParameterType> parameters,
            Map<String, Object> defaults,
            PageTerms pages,
            Map<String, Duration> maxDurations) {

        public ProfileTerms {
            roles = Set.copyOf(roles);
            parameters = Map.copyOf(parameters);
            defaults = Map.copyOf(defaults);
            maxDurations = Map.copyOf(maxDurations);
        }

        /** Whether the parameter's value is the name of another cluster. */
        public boolean namesCluster(String parameter) {
            ParameterType type = parameters.get(parameter);
            return type == ParameterType.CLUSTER || type == ParameterType.STORE;
        }
    }
}
