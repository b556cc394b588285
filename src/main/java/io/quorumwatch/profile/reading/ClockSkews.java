package io.quorumwatch.profile.reading;

import io.quorumwatch.source.scrape.reader.Look;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How far each member's clock is from the median of its cluster, by the {@code Date} headers. The agent's own clock only breaks a tie, so
 * an agent with a wrong clock blames nobody whose peers agree with it.
 */
public final class ClockSkews {

    public static final String SIGNAL = "clock-skew";

    /** The header is written at some time during the scrape, so a slower one measures nothing. */
    private static final Duration MAX_SCRAPE = Duration.ofSeconds(2);

    /** The header is rounded down to a second. */
    private static final long ROUNDING_MILLIS = 500;

    /** How many milliseconds each member is ahead of the agent. */
    private final Map<String, Long> offsets = new HashMap<>();

    /** Adds a scrape, and returns its member's skew in whole seconds; NaN if it is not known. */
    double update(Look scrape) {
        String member = scrape.member().name();
        Instant date = scrape.date();
        Duration took = Duration.between(scrape.askedAt(), scrape.answeredAt());
        if (date == null) {
            offsets.remove(member);
        } else if (took.abs().compareTo(MAX_SCRAPE) <= 0) {
            offsets.put(
                    member,
                    Duration.between(scrape.askedAt().plus(took.dividedBy(2)), date)
                                    .toMillis()
                            + ROUNDING_MILLIS);
        }
        Long own = offsets.get(member);
        return own == null ? Double.NaN : Math.rint(Math.abs(own - median()) / 1000.0);
    }

    void keepOnly(Set<String> members) {
        offsets.keySet().retainAll(members);
    }

    private long median() {
        List<Long> all = new ArrayList<>(offsets.values());
        if (all.size() % 2 == 0) {
            all.add(0L);
        }
        Collections.sort(all);
        return all.get(all.size() / 2);
    }
}
