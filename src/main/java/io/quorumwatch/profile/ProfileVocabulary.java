package io.quorumwatch.profile;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.ProfileCondition;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.NumberRange;
import io.quorumwatch.config.ProfileKeys;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.profile.definition.InvalidProfileException;
import io.quorumwatch.profile.definition.Profile;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a configuration may say: the profiles and their parameters from here, conditions and limits from the catalogue. */
public final class ProfileVocabulary implements ConfigVocabulary {

    private final Profiles profiles;
    private final Map<String, ProfileTerms> checked = new ConcurrentHashMap<>();
    private final Set<String> conditions;
    private final Map<String, NumberRange> limits;

    /**
     * @param conditions the keys of the catalogue's conditions
     * @param limits the numbers that its limits may be, by key
     */
    public ProfileVocabulary(Profiles profiles, Set<String> conditions, Map<String, NumberRange> limits) {
        this.profiles = profiles;
        this.conditions = Set.copyOf(conditions);
        this.limits = Map.copyOf(limits);
    }

    @Override
    public Set<String> profiles() {
        return profiles.names();
    }

    /** @throws InvalidProfileException when the profile overrides a key that the catalogue does not have */
    @Override
    public ProfileTerms profile(String name) {
        return checked.computeIfAbsent(name, this::check);
    }

    @Override
    public Set<String> voters(String profile) {
        return profiles.profile(profile).voters();
    }

    @Override
    public boolean listsMembers(String name, boolean probed) {
        Profile profile = profiles.profile(name);
        return MemberLists.hasTable(profile) || (probed && profile.catalogue().has("membership-list"));
    }

    @Override
    public ProfileKeys keys(String profile) {
        return profiles.profile(profile).catalogue().parsed(ProfileKeys.class, ProfileVocabulary::keysOf);
    }

    private static ProfileKeys keysOf(Catalogue catalogue) {
        Set<String> defined = new HashSet<>();
        Map<String, String> comparisons = new HashMap<>();
        for (ConditionSpec condition : catalogue.conditions()) {
            if (condition instanceof ProfileCondition) {
                defined.add(condition.key());
            }
            ThresholdRule rule = catalogue.rule(condition.key());
            if (rule != null) {
                comparisons.put(condition.key(), rule.comparison().operator());
            }
        }
        Map<String, NumberRange> declared = catalogue.declaredLimits().stream()
                .collect(Collectors.toUnmodifiableMap(key -> key, key -> NumberRange.ANY));
        return new ProfileKeys(Set.copyOf(defined), declared, Map.copyOf(comparisons));
    }

    @Override
    public ConfigVocabulary withProfiles(List<UserProfile.File> files) throws InvalidConfigException {
        return new ProfileVocabulary(profiles.with(files), conditions, limits);
    }

    @Override
    public @Nullable UserProfile userProfile(String name) {
        return profiles.userProfile(name);
    }

    private ProfileTerms check(String name) {
        Profile profile = profiles.profile(name);
        Set<String> unknown = new TreeSet<>(profile.thresholds().keySet());
        unknown.removeAll(keys(name).conditions());
        unknown.removeAll(keys(name).limits().keySet());
        unknown.removeAll(conditions);
        unknown.removeAll(limits.keySet());
        if (!unknown.isEmpty()) {
            throw new InvalidProfileException(name + ": overrides unknown conditions or limits " + unknown);
        }
        return profile.terms();
    }

    @Override
    public Set<String> conditions() {
        return conditions;
    }

    @Override
    public Map<String, NumberRange> limits() {
        return limits;
    }
}
