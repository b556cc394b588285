package io.quorumwatch.profile;

import io.quorumwatch.source.exposition.Page;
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

    /** The profiles to scrape an unknown member with, in order. Together they detect every built-in profile. */
    public static List<String> detectors() {
        return BuiltInProfiles.DETECTORS;
    }

    /** Identifies a response that was scraped with a built-in profile. */
    public static Optional<ProfileMatch> of(Page response) {
        return BuiltInProfiles.detect(response);
    }

    /** Refines the match with the profiles that were detected for the other members. */
    public ProfileMatch among(Set<String> profiles) {
        return BuiltInProfiles.among(this, profiles);
    }
}
