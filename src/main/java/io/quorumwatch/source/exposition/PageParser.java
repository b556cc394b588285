package io.quorumwatch.source.exposition;

import io.quorumwatch.bus.ScrapeFailure;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page after the other, whatever it is written in: {@link #reset}, {@link #accept} for every chunk as it arrives,
 * {@link #finish}. Bounded in memory whatever it is fed. Not safe for use by several threads at a time.
 */
public interface PageParser {

    /** Begins a page. What was not finished is dropped. */
    void reset();

    /**
     * Begins a page as {@link #reset()} does.
     *
     * @param contentType what the answer says that the page is, for those parsers to which it matters; null when it says nothing
     */
    default void reset(@Nullable String contentType) {
        reset();
    }

    /**
     * Reads the next bytes of the page, from {@code from} to before {@code to}, which are not kept.
     *
     * @return why the page has failed, or null as long as it has not. A failed page ignores further bytes.
     */
    @Nullable
    ScrapeFailure accept(byte[] bytes, int from, int to);

    /** Ends the page; the parser then waits for {@link #reset}. */
    PageResult finish();

    /** Describes the limit that made the current page fail, with its figure; null if none did. */
    default @Nullable String exceededLimit() {
        return null;
    }
}
