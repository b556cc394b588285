package io.quorumwatch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.catalogue.StoredPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PositionAtStartTest {

    private static final Instant AT = Instant.parse("2027-01-01T00:00:00Z");

    private final PositionAtStart stored = new PositionAtStart(Set.of("a", "b", "c"), 500, AT);

    @Test
    void appliesToAClusterThatKeepsOneOfItsAddresses() {
        assertThat(stored.verdict("kv", Set.of("c", "d", "e"), servedFor(Duration.ofMinutes(1))))
                .hasValueSatisfying(
                        verdict -> assertThat(StoredPosition.of(verdict)).hasValue(500));
    }

    @Test
    void doesNotApplyToAnotherClusterOfTheSameName() {
        assertThat(stored.verdict("kv", Set.of("d", "e", "f"), ClusterRecord.EMPTY))
                .isEmpty();
    }

    @Test
    void isOutdatedOnceAnAgentHasWatchedTheClusterServe() {
        assertThat(stored.verdict("kv", stored.addresses(), servedFor(Duration.ofHours(1))))
                .isEmpty();
    }

    private static ClusterRecord servedFor(Duration time) {
        Span serving = Span.of(
                Span.Kind.SERVING,
                AT.minus(Duration.ofDays(1)).toEpochMilli(),
                AT.plus(time).toEpochMilli());
        return new ClusterRecord(Set.of(), List.of(new Observation("one", 1, List.of(serving), List.of())));
    }
}
