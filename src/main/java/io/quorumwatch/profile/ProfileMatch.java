package io.quorumwatch.profile;

import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.reading.ProfileFit;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Look;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The built-in profile that fits a member's response.
 *
 * @param role the member's role; null if the response does not show it
 */
public record ProfileMatch(String profile, @Nullable String role) {

    /** The profiles to scrape an unknown member with, in order. They detect every built-in profile that has Java code. */
    public static List<String> detectors() {
        return BuiltInProfiles.DETECTORS;
    }

    /** Identifies a response that was scraped with a built-in profile. */
    public static Optional<ProfileMatch> of(Page response) {
        return BuiltInProfiles.detect(response);
    }

    /** The built-in profiles whose YAML names all that they read. Each is recognized by {@link #of(String, Look)}. */
    public static List<String> declarative() {
        return BuiltInProfiles.NAMES.stream()
                .filter(name -> !BuiltInProfiles.BASES.contains(name) && isDeclarative(BuiltInProfiles.profile(name)))
                .toList();
    }

    /** Identifies a scrape that was made with this built-in profile, which may also show another system. */
    public static Optional<ProfileMatch> of(String profile, Look scrape) {
        Profile used = BuiltInProfiles.profile(profile);
        return of(scrape.page())
                .or(() -> Optional.of(new ProfileMatch(profile, null))
                        .filter(match -> isDeclarative(used) && ProfileFit.isProven(used, scrape)));
    }

    private static boolean isDeclarative(Profile profile) {
        BuiltInProfiles.Derivers derivers = BuiltInProfiles.derivers(profile.deriver());
        return derivers == null
                || (derivers.families().isEmpty() && !profile.json().sources().isEmpty());
    }

    /** Refines the match with the profiles that were detected for the other members. */
    public ProfileMatch among(Set<String> profiles) {
        return BuiltInProfiles.among(this, profiles);
    }
}
