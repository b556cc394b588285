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

    private final PositionAtStart stored =
            new PositionAtStart(Set.of("a", "b", "c"), new StoredPosition("revision", 500, true, 2, AT, List.of()), AT);

    @Test
    void appliesToAClusterThatKeepsOneOfItsAddresses() {
        assertThat(stored.appliesTo(Set.of("c", "d", "e"), servedFor(Duration.ofMinutes(1))))
                .isTrue();
    }

    @Test
    void doesNotApplyToAnotherClusterOfTheSameName() {
        assertThat(stored.appliesTo(Set.of("d", "e", "f"), ClusterRecord.EMPTY)).isFalse();
    }

    @Test
    void isOutdatedOnceAnAgentHasWatchedTheClusterServe() {
        assertThat(stored.appliesTo(stored.addresses(), servedFor(Duration.ofHours(1))))
                .isFalse();
    }

    @Test
    void isAsOldAsThePositionAlthoughAnotherAgentHasWatchedSince() {
        ClusterRecord shared = new ClusterRecord(
                stored.addresses(), servedFor(Duration.ofHours(1)).observations(), null, stored.position(), List.of());

        assertThat(PositionAtStart.of(shared).orElseThrow().appliesTo(stored.addresses(), shared))
                .isFalse();
    }

    private static ClusterRecord servedFor(Duration time) {
        Span serving = Span.of(
                Span.Kind.SERVING,
                AT.minus(Duration.ofDays(1)).toEpochMilli(),
                AT.plus(time).toEpochMilli());
        return new ClusterRecord(Set.of(), List.of(new Observation("one", 1, List.of(serving), List.of())));
    }
}
