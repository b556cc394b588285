package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a cluster's incident that one alert reports.
 *
 * @param audience null for the whole incident
 * @param outage whether it is on-call's alert for an outage, which has an identity of its own
 */
public record Channel(@Nullable Audience audience, boolean outage) {

    public static final Channel INCIDENT = new Channel(null, false);
    public static final Channel OUTAGE = new Channel(Audience.ON_CALL, true);
    public static final Channel ON_CALL = of(Audience.ON_CALL);

    static final List<Channel> AUDIENCES =
            Stream.of(Audience.values()).map(Channel::of).toList();

    /** The outage comes first, because the on-call alert yields to it. */
    public static final List<Channel> OUTAGE_AND_AUDIENCES =
            Stream.concat(Stream.of(OUTAGE), AUDIENCES.stream()).toList();

    static Channel of(Audience audience) {
        return new Channel(audience, false);
    }

    boolean includes(Audience other) {
        return audience == null || audience == other;
    }

    /** Its name in stored deliveries, receipts and deduplication keys; empty for the whole incident. */
    public String key() {
        return outage ? "outage" : audience == null ? "" : audience.word();
    }
}
