package io.quorumwatch.fleet.transport.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.fleet.transport.FleetTransport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PeerTest {

    private final Peer peer = new Peer("inbox", new ListenAddress("127.0.0.1", 5801), 0);

    @Test
    void isLiveOnlyWhileItResponds() {
        assertThat(peer.liveName(0)).isNull();

        peer.responded("b", 0, 1);

        assertThat(peer.liveName(Peer.TIMEOUT.toNanos())).isEqualTo("b");
        assertThat(peer.liveName(Peer.TIMEOUT.toNanos() + 2)).isNull();
    }

    @Test
    void aSlowFirstResponseIsReportedButAwaited() {
        long late = Peer.TIMEOUT.toNanos() + 1;
        assertThat(peer.isOverdue(late)).isTrue();
        assertThat(peer.isConnecting(late)).isTrue();

        peer.responded("b", 0, late);

        assertThat(peer.isConnecting(late)).isFalse();
    }

    @Test
    void aPeerThatNeverRespondsDoesNotHoldUpTheJoin() {
        assertThat(peer.isConnecting(Peer.FIRST_RESPONSE_TIMEOUT.toNanos() + 1)).isFalse();
    }

    @Test
    void aResponseFreesOnlyWhatWasQueuedBeforeItsProbe() {
        int large = FleetTransport.MAX_MESSAGE_BYTES;
        assertThat(peer.reserve(large)).isTrue();
        long beforeProbe = peer.sentBytes();
        assertThat(fill(large)).isEqualTo(2);

        peer.responded("b", beforeProbe, 1);

        assertThat(fill(large)).isEqualTo(1);
    }

    @Test
    void boundsTheNumberOfEmptyMessages() {
        assertThat(fill(0)).isEqualTo(32_768);
    }

    private long fill(int bytes) {
        return IntStream.range(0, 100_000)
                .takeWhile(index -> peer.reserve(bytes))
                .count();
    }
}
