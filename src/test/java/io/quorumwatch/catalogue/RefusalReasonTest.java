package io.quorumwatch.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RefusalReasonTest {

    private static final String CLOCK = EventKind.CLOCK_OFF.word();

    @Test
    void theReasonIsAboutTheRefusedPeer() {
        LogEvent reason = reasonIn(EventKind.PEER_REFUSED, Map.of(RefusalReason.FIELD, CLOCK, "peer", "server-3"));

        assertThat(reason.kind()).isEqualTo(EventKind.CLOCK_OFF);
        assertThat(reason.member()).isEqualTo("server-3");
    }

    @Test
    void theReasonIsAboutAWriterThatWasRefused() {
        LogEvent reason = reasonIn(EventKind.REFUSED_BY_PEER, Map.of(RefusalReason.FIELD, CLOCK, "peer", "server-3"));

        assertThat(reason.member()).isEqualTo("server-1");
    }

    @Test
    void refusingAnUnnamedPeerSaysNothingAboutTheWriter() {
        assertThat(reasonIn(EventKind.PEER_REFUSED, Map.of(RefusalReason.FIELD, CLOCK)))
                .isNull();
    }

    private static LogEvent reasonIn(EventKind kind, Map<String, String> fields) {
        return RefusalReason.of(
                new LogEvent("acme", "server-1", "committee", Instant.EPOCH, Instant.EPOCH, kind, fields, "refused"));
    }
}
