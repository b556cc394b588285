package io.quorumwatch.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.restart.HostClaim;
import io.quorumwatch.restart.Reservation;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StoredHostClaimTest {

    private static final HostClaim HELD = new HostClaim(List.of("db-1", "10.0.0.1"), null);
    private static final Instant START = Instant.parse("2026-05-01T12:00:00Z");

    @Test
    void aClaimNeedsNoFieldThatAnOlderAgentWouldDrop() throws IOException {
        Window ofMember =
                Window.of(new Reservation("kv", "m1", "job", START, START.plusSeconds(60), 1.0), true, Set.of());
        for (HostClaim claim : List.of(HELD, HELD.released(START.plusSeconds(5)))) {
            Reservation reservation = reservation(claim);
            Window window = Window.of(reservation, true, Set.of());
            WindowSet read = WindowCodec.decode(WindowCodec.encode(WindowSet.EMPTY.add(window)))
                    .set();

            assertThat(window.toJson().fieldNames()).isEqualTo(ofMember.toJson().fieldNames());
            assertThat(read.windows().values())
                    .extracting(each -> each.toReservation(Map.of(), Duration.ZERO))
                    .containsExactly(reservation);
        }
    }

    @Test
    void noProcessStartsLateEnoughForAnOlderAgentToEndAHeldClaim() {
        assertThat(Window.of(reservation(HELD), false, Set.of()).processStart())
                .isGreaterThan((double) Instant.MAX.getEpochSecond());
    }

    private static Reservation reservation(HostClaim claim) {
        return Reservation.onHost(claim, "kv", "m1", "job", START, START.plusSeconds(60));
    }
}
