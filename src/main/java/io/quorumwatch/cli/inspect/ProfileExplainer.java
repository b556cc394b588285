package io.quorumwatch.cli.inspect;

import io.quorumwatch.config.ConfigVocabulary.PageTerms;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.UserProfile;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.Inquiry;
import io.quorumwatch.source.scrape.PageFormat;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Says what a page means to a profile, for {@code inspect}. */
public interface ProfileExplainer {

    /** The names of the profiles. */
    Set<String> profiles();

    /** Returns an explainer that also knows these custom profiles. */
    default ProfileExplainer with(List<UserProfile.File> files) throws InvalidConfigException {
        return this;
    }

    /** The names of the profiles that {@link #with} has added, which may replace built-in ones. */
    default Set<String> customProfiles() {
        return Set.of();
    }

    /** The definition of a profile that has JSON requests or peers tables; null for any other. */
    default @Nullable Profile withRequestsOrPeers(String profile) {
        return null;
    }

    /** The roles of a profile's members, the default one first. Only called with a name of {@link #profiles()}. */
    List<String> roles(String profile);

    /** What the pages of a profile's members are written in. Only called with a name of {@link #profiles()}. */
    PageFormat format(String profile);

    /** The path that is added to a URL without one. */
    default String defaultPath(String profile) {
        return PageTerms.METRICS.path();
    }

    /** What such a member is asked; null when it shows a page. Only called with a name of {@link #profiles()}. */
    default @Nullable Inquiry inquiry(String profile) {
        return null;
    }

    /** The families of a profile's pages that are read, for formats of which not everything is. */
    default Set<String> families(String profile) {
        return Set.of();
    }

    /** What a single page of a member of this role says. Only called with names of {@link #profiles()} and {@link #roles}. */
    Explanation explain(String profile, String role, Page page);

    /**
     * @param found the signals that the page gives
     * @param missing the signals that it should give and does not
     * @param complaint what the member itself calls wrong; null when it complains of nothing
     */
    record Explanation(
            List<FoundSignal> found,
            List<MissingSignal> missing,
            @Nullable String complaint) {

        public Explanation {
            found = List.copyOf(found);
            missing = List.copyOf(missing);
        }
    }

    /**
     * A signal that a page gives.
     *
     * @param signal its word
     * @param value its number; null when one page does not suffice to tell it
     * @param origin one word for where it comes from, such as {@code documented} or {@code fallback}
     * @param families the metric families that it is made of
     */
    record FoundSignal(String signal, @Nullable Double value, String origin, List<String> families) {

        public FoundSignal {
            families = List.copyOf(families);
        }
    }
}
