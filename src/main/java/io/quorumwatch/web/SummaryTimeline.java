package io.quorumwatch.web;

import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.ServiceTimeline.Kind;
import io.quorumwatch.state.ServiceTimeline.Period;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The latest periods of service in a {@link ClusterSummary}. */
public final class SummaryTimeline {

    /** The start of each period in epoch seconds. It has no end time, so that it changes only with the service. */
    private static final String PERIODS = "timeline";

    /** More than begin, or are corrected, between two samples. */
    private static final int MAX_PERIODS = 8;

    private SummaryTimeline() {}

    /** Returns the fields for the summary. */
    static JsonObject encode(ServiceTimeline timeline) {
        List<Period> periods = timeline.counted();
        JsonObject starts = new JsonObject();
        for (Period period : periods.subList(Math.max(0, periods.size() - MAX_PERIODS), periods.size())) {
            starts.put(
                    Long.toString(period.from().getEpochSecond()), period.kind().name());
        }
        return JsonObject.of(PERIODS, starts);
    }

    static void removeFrom(JsonObject summary) {
        summary.remove(PERIODS);
    }

    /** Oldest first; the last lasts until now. */
    public static List<Period> decode(JsonObject summary, Instant now) {
        NavigableMap<Instant, Kind> starts = new TreeMap<>();
        summary.getJsonObject(PERIODS, new JsonObject())
                .forEach(period -> starts.put(
                        Instant.ofEpochSecond(Long.parseLong(period.getKey())),
                        Stream.of(Kind.values())
                                .filter(each -> each.name().equals(period.getValue()))
                                .findFirst()
                                .orElse(Kind.UNSEEN)));
        List<Period> periods = new ArrayList<>();
        starts.forEach((from, kind) ->
                periods.add(new Period(kind, from, Objects.requireNonNullElse(starts.higherKey(from), now), "", null)));
        return periods;
    }
}
