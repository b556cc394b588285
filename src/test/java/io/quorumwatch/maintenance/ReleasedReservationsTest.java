package io.quorumwatch.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.disk.StateDirectories;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReleasedReservationsTest {

    @Test
    void readsTheFileOfTheRelease() throws IOException {
        WindowCodec.Decoded stored = new WindowFile(
                        StateDirectories.of(Path.of("src/test/resources/released/8b6ed980")), "reservations")
                .read();

        assertThat(stored.damaged()).isFalse();
        assertThat(stored.set().windows().values())
                .extracting(window -> window.toReservation(Map.of(), Duration.ZERO))
                .singleElement()
                .extracting("cluster", "member", "holder", "until")
                .containsExactly("lab", "m1", "job-a", Instant.parse("2026-12-26T11:48:40Z"));
    }
}
