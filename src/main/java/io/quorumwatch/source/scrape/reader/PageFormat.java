package io.quorumwatch.source.scrape.reader;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Word;
import io.quorumwatch.source.exposition.ExpositionLimits;
import io.quorumwatch.source.exposition.ExpositionParser;
import io.quorumwatch.source.exposition.PageParser;
import io.quorumwatch.source.health.HealthParser;
import io.quorumwatch.source.rpc.AnswerParser;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the pages of a kind of system are written in. */
public enum PageFormat implements Word {
    /** Prometheus text or OpenMetrics. */
    EXPOSITION("metrics response") {
        @Override
        public Supplier<PageParser> parsers(Set<String> wanted, ExpositionLimits limits) {
            ExpositionParser first = new ExpositionParser(wanted, limits);
            return first::forAnotherMember;
        }
    },
    /** A health report in JSON; who is not healthy answers with status 503, and says why. */
    HEALTH("health report") {
        private static final int UNAVAILABLE = 503;

        @Override
        public Supplier<PageParser> parsers(Set<String> wanted, ExpositionLimits limits) {
            return HealthParser::new;
        }

        @Override
        public @Nullable ScrapeFailure refusal(int status) {
            return status == UNAVAILABLE ? null : super.refusal(status);
        }
    },
    /** Answers by JSON-RPC: the wanted families are the fields of results. */
    ANSWERS("JSON-RPC response") {
        @Override
        public Supplier<PageParser> parsers(Set<String> wanted, ExpositionLimits limits) {
            return () -> new AnswerParser(wanted, result -> result);
        }

        /** Providers send JSON-RPC errors with these statuses too. */
        @Override
        public @Nullable ScrapeFailure refusal(int status) {
            return status == 400 || status == 413 || status == 500 ? null : super.refusal(status);
        }
    },
    /** There is no metrics endpoint: the profile reads only its JSON requests, each of which has its own accepted statuses. */
    NONE("JSON response") {
        @Override
        public Supplier<PageParser> parsers(Set<String> wanted, ExpositionLimits limits) {
            return DiscardingParser::new;
        }

        @Override
        public @Nullable ScrapeFailure refusal(int status) {
            ScrapeFailure failure = super.refusal(status);
            return failure == ScrapeFailure.BAD_STATUS ? null : failure;
        }
    };

    /** Explains a JSON body where {@link #EXPOSITION} is expected. */
    public static final String JSON_INSTEAD_OF_METRICS =
            "the response is JSON, not metrics; a profile reads JSON through its requests section";

    private final String name;

    PageFormat(String name) {
        this.name = name;
    }

    /** What such a page is called. */
    public String pageName() {
        return name;
    }

    /**
     * Makes parsers for the members of one event loop.
     *
     * @param wanted the families whose samples are needed
     */
    public abstract Supplier<PageParser> parsers(Set<String> wanted, ExpositionLimits limits);

    /**
     * Whether an answer that was read in vain is not the member's own but a proxy's, whose status says more than that its body is no page.
     *
     * @param failure why it brings no page; null when it does
     */
    public static boolean isAnothers(int status, @Nullable ScrapeFailure failure) {
        return failure == ScrapeFailure.BAD_BODY && ScrapeFailure.ofStatus(status) != null;
    }

    /** Why an answer of that HTTP status brings no page; null when it does. */
    public @Nullable ScrapeFailure refusal(int status) {
        return ScrapeFailure.ofStatus(status);
    }
}
