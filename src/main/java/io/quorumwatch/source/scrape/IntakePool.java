package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.scrape.reader.PageFormat;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Intakes for pages of one kind: as many as answers arrive at the same time, mostly a few. What a parser remembers of the series of
 * one member serves the next one, since they write nearly the same page. Used from one event loop only.
 */
final class IntakePool implements AutoCloseable {

    /** So many wait for the next answers; further ones were needed for a moment when much arrived at once. */
    private static final int MOST_WAITING = 32;

    private final PageFormat format;
    private final Supplier<PageIntake> maker;
    private final Deque<PageIntake> free = new ArrayDeque<>();
    private boolean closed;

    IntakePool(PageFormat format, Set<String> wanted, ScrapeSettings settings) {
        this(format, format.parsers(wanted, settings.limits()), settings);
    }

    IntakePool(PageFormat format, Supplier<PageParser> parsers, ScrapeSettings settings) {
        this.format = format;
        this.maker = () -> new PageIntake(parsers.get(), settings);
    }

    /** Why an answer of that HTTP status brings no page; null when it does. */
    @Nullable
    ScrapeFailure refusal(int status) {
        return format.refusal(status);
    }

    PageIntake borrow() {
        PageIntake intake = free.poll();
        return intake == null ? maker.get() : intake;
    }

    void giveBack(PageIntake intake) {
        if (closed || free.size() >= MOST_WAITING) {
            intake.close();
        } else {
            free.push(intake);
        }
    }

    @Override
    public void close() {
        closed = true;
        free.forEach(PageIntake::close);
        free.clear();
    }
}
