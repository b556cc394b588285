package io.quorumwatch.cli.inspect;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.exposition.PageResult;
import org.jspecify.annotations.Nullable;

/**
 * Parses every sample of a response. If they are too many, the result is that of the agent's own parser, which counts only the samples
 * that the profile reads.
 */
final class InspectingParser implements PageParser {

    private final PageParser everything;
    private final PageParser agent;
    private boolean tooManySamples;

    InspectingParser(PageParser everything, PageParser agent) {
        this.everything = everything;
        this.agent = agent;
    }

    @Override
    public void reset() {
        reset(null);
    }

    @Override
    public void reset(@Nullable String contentType) {
        tooManySamples = false;
        everything.reset(contentType);
        agent.reset(contentType);
    }

    @Override
    public @Nullable ScrapeFailure accept(byte[] bytes, int from, int to) {
        ScrapeFailure ofAgent = agent.accept(bytes, from, to);
        ScrapeFailure ofEverything = everything.accept(bytes, from, to);
        tooManySamples = ofEverything == ScrapeFailure.TOO_MANY_SAMPLES;
        return tooManySamples ? ofAgent : ofEverything;
    }

    @Override
    public PageResult finish() {
        PageResult all = everything.finish();
        tooManySamples = all.failure() == ScrapeFailure.TOO_MANY_SAMPLES;
        return tooManySamples ? agent.finish() : all;
    }

    @Override
    public @Nullable String exceededLimit() {
        return (tooManySamples ? agent : everything).exceededLimit();
    }

    /** Whether the result leaves out the samples that the profile does not read. */
    boolean isPartial() {
        return tooManySamples;
    }
}
