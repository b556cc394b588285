package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Earlier replayed positions of each replica, oldest first, since its process started. Immutable. */
record PositionSamples(Map<String, List<Sample>> samples) {

    static final PositionSamples NONE = new PositionSamples(Map.of());

    private static final String REPLAYED = "replayed-position";

    /** With a quarter of loop_wait between them, these cover two loops and the age of a node list. */
    private static final int MAX_SAMPLES = 48;

    record Sample(Instant at, double position) {}

    PositionSamples with(ObservedMember scraped) {
        MemberReading reading = scraped.lastSuccess();
        if (reading == null || !scraped.up()) {
            return this;
        }
        double position = scraped.signals().get(REPLAYED);
        List<Sample> known = samples.getOrDefault(scraped.name(), List.of());
        Sample last = known.isEmpty() ? null : known.get(known.size() - 1);
        if (reading.restarted()
                || scraped.signals().isTrue(Signal.LEADS)
                || (last != null && position < last.position())) {
            return last == null ? this : with(scraped, List.of());
        }
        boolean due = last == null
                ? position > 0
                : position > last.position()
                        && reading.answeredAt()
                                .isAfter(last.at().plus(LoopWait.of(scraped).dividedBy(4)));
        if (!due) {
            return this;
        }
        List<Sample> next = new ArrayList<>(known.subList(known.size() < MAX_SAMPLES ? 0 : 1, known.size()));
        next.add(new Sample(reading.answeredAt(), position));
        return with(scraped, next);
    }

    private PositionSamples with(ObservedMember member, List<Sample> own) {
        Map<String, List<Sample>> next = new HashMap<>(samples);
        next.put(member.name(), own);
        return new PositionSamples(next);
    }

    PositionSamples retain(Set<String> members) {
        return new PositionSamples(WalHistory.only(members, samples));
    }

    /** Whether the member was seen beyond the position before this time. */
    boolean hadPassed(String member, double position, Instant time) {
        return samples.getOrDefault(member, List.of()).stream()
                .anyMatch(sample -> sample.position() > position && sample.at().isBefore(time));
    }
}
