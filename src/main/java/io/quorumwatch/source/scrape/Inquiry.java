package io.quorumwatch.source.scrape;

import io.quorumwatch.source.exposition.Page;
import org.jspecify.annotations.Nullable;

/**
 * Asks one member that shows no page but answers questions: a look then takes as many requests as there are questions, one after the other,
 * since what is asked next may depend on what was answered. All answers together are the look's page.
 */
@FunctionalInterface
public interface Inquiry {

    /**
     * What to ask now, as the body of a {@code POST} in JSON. A look asks no further when half of its time is over, so that it ends with
     * what it has.
     *
     * @param answer what was answered last; null when the look begins
     * @return null when nothing is left to ask in this look, which cannot be so at its beginning
     */
    @Nullable
    String next(@Nullable Page answer);

    /** Reports an HTTP error status, with the {@code Retry-After} header if there was one. */
    default void refused(int status, @Nullable String retryAfter) {}
}
