package io.quorumwatch.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.restart.Reservation;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PlannedRestartsTest {

    private final Window reserved = Window.of(
            new Reservation(
                    "kv",
                    "m1",
                    "job",
                    Instant.EPOCH,
                    Instant.ofEpochSecond(60),
                    1.0,
                    new Reservation.PodApproval("uid", true, false)),
            true,
            Set.of("m1:2379"));
    private final WindowSet held = WindowSet.EMPTY.add(reserved);
    private final WindowSet ended = held.end(reserved);
    private final PlannedRestarts planned = new PlannedRestarts(new PodReplacements(cluster -> null), cluster -> null);

    private boolean silences(WindowSet set, int second, boolean returned) {
        Instant now = Instant.ofEpochSecond(second);
        return planned
                .update(set, each -> true, each -> each.toReservation(Map.of(), Duration.ZERO), each -> returned, now)
                .stream()
                .anyMatch(each -> !each.scope().isOver(now));
    }

    @Test
    void anOverdueReturnIsNotSilenced() {
        assertThat(silences(held, 59, false)).isTrue();
        assertThat(silences(held, 60, false)).isFalse();
    }

    @Test
    void theSilenceOutlastsTheReturnByTheSettlingTime() {
        assertThat(silences(held, 0, false)).isTrue();
        assertThat(silences(ended, 50, false))
                .as("another agent saw the return first")
                .isTrue();
        assertThat(silences(ended, 169, true)).isTrue();
        assertThat(silences(ended, 170, true)).isFalse();
    }

    @Test
    void aMemberThatFailsAfterItsReturnEndsTheSilenceForGood() {
        assertThat(silences(held, 0, false)).isTrue();
        assertThat(silences(ended, 20, true)).isTrue();
        assertThat(silences(ended, 30, false)).isFalse();
        assertThat(silences(ended, 35, true)).isFalse();
    }

    @Test
    void anExpiredReservationThatIsDroppedSilencesNothing() {
        assertThat(silences(held, 0, false)).isTrue();
        assertThat(silences(WindowSet.EMPTY, 3700, true)).isFalse();
    }

    @Test
    void theSilenceAndTheAddressesAreStored() throws IOException {
        assertThat(WindowCodec.decode(WindowCodec.encode(held))).isEqualTo(new WindowCodec.Decoded(held, false));
    }
}
