package io.quorumwatch.profile.reading;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The metric families that identify a built-in profile. Any one of them is enough.
 *
 * @param system the profile's deriver; profiles of one system can read each other's metrics
 */
public record Signature(String profile, String system, List<String> families) {

    public Signature {
        families = List.copyOf(families);
    }

    public boolean matches(PageIndex metrics) {
        for (String family : families) {
            if (!metrics.samples(family).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the first profile that matches, or null if none does or the metrics belong to the expected system. */
    static @Nullable String otherProfile(
            List<Signature> signatures, @Nullable String expectedSystem, PageIndex metrics) {
        String other = null;
        for (Signature signature : signatures) {
            if (signature.matches(metrics)) {
                if (signature.system.equals(expectedSystem)) {
                    return null;
                }
                other = other == null ? signature.profile : other;
            }
        }
        return other;
    }
}
