package io.quorumwatch.source.scrape.reader;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.exposition.PageResult;
import org.jspecify.annotations.Nullable;

/** Accepts any body and finds no samples, for responses that are parsed once they are complete. */
final class DiscardingParser implements PageParser {

    @Override
    public void reset() {}

    @Override
    public @Nullable ScrapeFailure accept(byte[] bytes, int from, int to) {
        return null;
    }

    @Override
    public PageResult finish() {
        return new PageResult(null, Page.EMPTY);
    }
}
