package io.quorumwatch.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.history.Span.Kind;
import io.quorumwatch.state.ServiceTimeline;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Reads the history of releases up to 0.6.0: the seconds per health status in 96 intervals and, from 0.6.0, the periods of service. */
final class FirstFormat {

    private static final int INTERVALS = 96;
    private static final long INTERVAL_MS = 900_000;

    /** The counters of one interval, in their stored order. */
    private static final List<Kind> COUNTERS = List.of(Kind.READY, Kind.AFFECTED, Kind.NOT_READY);

    private FirstFormat() {}

    /** Throws {@link IllegalArgumentException} if the content is damaged. */
    static Map<String, ClusterRecord> read(JsonNode json) {
        Set<String> names = new TreeSet<>();
        json.required("clusters").fieldNames().forEachRemaining(names::add);
        json.path("service").fieldNames().forEachRemaining(names::add);
        long start = (json.required("newest_interval").asLong() - INTERVALS + 1) * INTERVAL_MS;
        Map<String, ClusterRecord> records = new HashMap<>();
        for (String name : names) {
            List<Span> spans = service(json.path("service").path(name));
            if (json.path("clusters").has(name)) {
                spans.addAll(health(json.path("clusters").path(name), start, spans));
            }
            // The file can be read more than once before it is replaced.
            String id = UUID.nameUUIDFromBytes((name + spans).getBytes(StandardCharsets.UTF_8))
                    .toString();
            records.put(name, ClusterRecord.EMPTY.with(new Observation(id, 0, spans, List.of())));
        }
        return records;
    }

    private static List<Span> service(JsonNode periods) {
        NavigableMap<Long, ServiceTimeline.Kind> starts = new TreeMap<>();
        periods.properties()
                .forEach(period -> starts.put(
                        Long.parseLong(period.getKey()) * 1000,
                        ServiceTimeline.Kind.valueOf(period.getValue().asText())));
        List<Span> spans = new ArrayList<>();
        starts.forEach((from, kind) -> {
            Long until = starts.higherKey(from);
            if (kind != ServiceTimeline.Kind.UNSEEN) {
                if (until == null) {
                    throw new IllegalArgumentException("the last period has no end");
                }
                spans.add(Span.of(kind == ServiceTimeline.Kind.DOWN ? Kind.DOWN : Kind.SERVING, from, until));
            }
        });
        return spans;
    }

    /** Counters do not say when in their interval a status held. Placing each in the time that is known to be served keeps all totals. */
    private static List<Span> health(JsonNode counters, long start, List<Span> service) {
        if (counters.size() != INTERVALS * COUNTERS.size()) {
            throw new IllegalArgumentException("wrong number of counters");
        }
        Observation known = new Observation("", 0, service, List.of());
        Intervals serving = known.times(Kind.SERVING);
        Intervals down = known.times(Kind.DOWN);
        List<Span> spans = new ArrayList<>();
        for (int index = 0; index < INTERVALS; index++) {
            long from = start + index * INTERVAL_MS;
            Intervals free = Intervals.between(from, from + INTERVAL_MS).minus(down);
            long coveredByDowntime = INTERVAL_MS - free.millis();
            for (Kind kind : List.of(Kind.NOT_READY, Kind.READY, Kind.AFFECTED)) {
                long counted = counters.path(index * COUNTERS.size() + COUNTERS.indexOf(kind))
                                .asLong()
                        * 1000;
                Intervals served = free.within(serving).first(counted - coveredByDowntime);
                Intervals unseen = free.minus(serving).first(counted - coveredByDowntime - served.millis());
                Intervals placed = kind == Kind.READY ? unseen : served.plus(unseen);
                placed.parts().forEach(part -> spans.add(Span.of(kind, part.from(), part.until())));
                free = free.minus(served).minus(unseen);
                coveredByDowntime = Math.max(0, coveredByDowntime - counted);
            }
        }
        return spans;
    }
}
