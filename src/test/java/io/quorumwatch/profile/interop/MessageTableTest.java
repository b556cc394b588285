package io.quorumwatch.profile.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MessageStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageTableTest {

    private final MessageTable table = new MessageTable();

    private TrackedMessage add(int block) {
        table.add(new Execution(block, "0x1", 0, "0x2", null), 0);
        return List.copyOf(table.active()).get(table.active().size() - 1);
    }

    @Test
    void messagesThatWaitForFinalityAreNotConvertedAgain() {
        TrackedMessage message = add(1);
        assertThat(table.publish()).extracting(TrackedMessage.State::status).containsExactly(MessageStatus.PENDING);
        message.status = MessageStatus.VALID;
        table.deactivate(message);

        TrackedMessage.State state = table.publish().iterator().next();
        assertThat(state.status()).isEqualTo(MessageStatus.VALID);
        assertThat(table.publish()).singleElement().isSameAs(state);

        table.reverify(message, 1);
        assertThat(table.publish()).extracting(TrackedMessage.State::status).containsExactly(MessageStatus.PENDING);
    }

    @Test
    void closedMessagesAreBoundedAndEvictNeitherFailuresNorReopenedOnes() {
        TrackedMessage failure = add(0);
        failure.declared = false;
        table.close(failure);
        table.close(add(1));
        TrackedMessage reopened = add(1);
        for (int block = 2; block < 1000; block++) {
            table.close(add(block));
        }

        assertThat(table.publish()).hasSize(502).containsOnlyOnce(failure.state(), reopened.state());
    }
}
