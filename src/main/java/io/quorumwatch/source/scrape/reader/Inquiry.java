package io.quorumwatch.source.scrape.reader;

import io.quorumwatch.source.exposition.Page;
import org.jspecify.annotations.Nullable;

/** The request for a member that is scraped with a {@code POST}. */
@FunctionalInterface
public interface Inquiry {

    /**
     * The JSON body of the next scrape's request.
     *
     * @param answer always null
     * @return null if no request may be sent now
     */
    @Nullable
    String next(@Nullable Page answer);

    /** Reports an HTTP error status, with the {@code Retry-After} header if there was one. */
    default void refused(int status, @Nullable String retryAfter) {}
}
