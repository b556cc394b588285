package io.quorumwatch.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.VirtualTime;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventLoopBacklogTest {

    private final VirtualTime time = new VirtualTime();
    private final List<Promise<Void>> markers = new ArrayList<>();
    private final EventLoopBacklog backlog = new EventLoopBacklog(
            () -> {
                Promise<Void> marker = Promise.promise();
                markers.add(marker);
                return marker.future();
            },
            time);

    @Test
    void growsWhileItsOnlyMarkerWaitsAndDoesNotCountIdleTime() {
        assertThat(backlog.sample()).isZero();
        time.pass(Duration.ofSeconds(3));
        assertThat(backlog.sample()).hasSeconds(3);
        assertThat(markers).hasSize(1);

        markers.get(0).complete();
        time.pass(Duration.ofMinutes(1));

        assertThat(backlog.sample()).isZero();
        assertThat(markers).hasSize(2);
    }

    @Test
    void staysHighUntilAMarkerPassesQuickly() {
        assertThat(backlog.sample()).isZero();
        time.pass(Duration.ofSeconds(3));
        markers.get(0).complete();
        assertThat(backlog.sample()).hasSeconds(3);

        markers.get(1).complete();

        assertThat(backlog.sample()).isZero();
    }
}
