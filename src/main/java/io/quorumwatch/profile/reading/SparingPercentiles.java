package io.quorumwatch.profile.reading;

import io.quorumwatch.profile.definition.Source;
import io.quorumwatch.source.exposition.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The {@link Percentiles} of one member, reckoned every {@link #EVERY} and not at every look: so short a part of their window hardly
 * says another thing, and would cost more than all else that is read of a page.
 */
final class SparingPercentiles {

    static final Duration EVERY = Duration.ofSeconds(5);

    private final Percentiles percentiles = new Percentiles();
    private final Map<Asked, Reckoned> reckoned = new HashMap<>();

    /** A profile creates each source once, and hashing all its fields would cost more than the percentile. */
    private record Asked(Source source, String group) {

        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(Object other) {
            return other instanceof Asked asked && asked.source == source && asked.group.equals(group);
        }

        @Override
        public int hashCode() {
            return 31 * System.identityHashCode(source) + group.hashCode();
        }
    }

    private record Reckoned(Instant at, Duration holds, double percentile) {

        private boolean holds(Instant now) {
            return !now.isBefore(at) && now.isBefore(at.plus(holds));
        }
    }

    /**
     * The greatest percentile of the source's histograms, as it was when it was last reckoned; see {@link Percentiles#greatest}.
     *
     * @param buckets the samples of their buckets; asked for only when it is reckoned anew
     */
    double greatest(Source source, String group, Supplier<List<Sample>> buckets, Instant at) {
        Asked asked = new Asked(source, group);
        Reckoned last = reckoned.get(asked);
        if (last == null || !last.holds(at)) {
            // The first page is only there to compare the second one with.
            Duration holds = last == null ? Duration.ZERO : EVERY;
            last = new Reckoned(at, holds, percentiles.greatest(asked, buckets.get(), at));
            reckoned.put(asked, last);
        }
        return last.percentile();
    }

    /** Begins anew: the process did. */
    void forget() {
        percentiles.forget();
        reckoned.clear();
    }
}
