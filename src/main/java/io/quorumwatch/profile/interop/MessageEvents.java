package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.MessageStatus;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs one event for each message that fails a check, is replaced, or turns out to be valid after all. */
final class MessageEvents {

    private static final Logger logger = LoggerFactory.getLogger(MessageEvents.class);

    private final String cluster;
    private boolean enabled;

    MessageEvents(String cluster) {
        this.cluster = cluster;
    }

    /** Only a running agent logs; replays and one-off commands do not. */
    void enable() {
        enabled = true;
    }

    void changed(ChainFollower chain, TrackedMessage message, MessageStatus previous) {
        switch (message.status) {
            case INVALID -> log(logger.atError(), "message_invalid", chain, message);
            case DISPUTED -> log(logger.atWarn(), "message_disputed", chain, message);
            case REPLACED -> log(logger.atInfo(), "message_replaced", chain, message);
            default -> {
                if (previous == MessageStatus.INVALID || previous == MessageStatus.DISPUTED) {
                    log(logger.atInfo(), "message_cleared", chain, message);
                }
            }
        }
    }

    void undeclared(ChainFollower chain, TrackedMessage message) {
        log(logger.atError(), "message_undeclared", chain, message);
    }

    private void log(LoggingEventBuilder event, String name, ChainFollower chain, TrackedMessage message) {
        if (!enabled) {
            return;
        }
        Execution execution = message.execution;
        Identifier source = message.identifier();
        event.addKeyValue("cluster_id", cluster)
                .addKeyValue("member", chain.member)
                .addKeyValue("chain", Hex.decimal(Objects.requireNonNull(chain.chainId())))
                .addKeyValue("block", execution.block())
                .addKeyValue("block_hash", execution.blockHash())
                .addKeyValue("log_index", execution.logIndex())
                .addKeyValue("transaction_hash", execution.transaction())
                .addKeyValue("reason", message.validity.word())
                .addKeyValue("source", source == null ? "unknown" : source.text())
                .log(name);
    }
}
