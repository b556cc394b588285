package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.bus.Signals;
import java.util.stream.Stream;

/** Marks a chain whose messages are invalid only by a parameter of the agent, which may be out of date. */
final class ParameterEvidence {

    private ParameterEvidence() {}

    /** Adds nothing while any chain has a message that is invalid whatever the parameters say, because no question may delay its step. */
    static void addSignals(Signals.Builder signals, ChainFollower chain, ChainRegistry chains) {
        if (invalid(chain).findAny().isPresent()
                && chains.all().stream()
                        .flatMap(ParameterEvidence::invalid)
                        .allMatch(ParameterEvidence::restsOnParameter)) {
            invalid(chain).forEach(message -> addSignal(signals, message));
        }
    }

    private static void addSignal(Signals.Builder signals, TrackedMessage message) {
        Identifier id = message.identifier();
        if (message.validity == Validity.FOREIGN_CHAIN && id != null) {
            signals.set("by-chains", 1);
            signals.set("absent-chain", InteropDeriver.chainNumber(id.chain()));
        } else {
            signals.set(message.validity == Validity.EXPIRED ? "by-message-expiry" : "by-activation-time", 1);
        }
    }

    private static boolean restsOnParameter(TrackedMessage message) {
        Identifier id = message.identifier();
        return switch (message.validity) {
            case FOREIGN_CHAIN, BEFORE_ACTIVATION -> true;
            case EXPIRED -> id != null && message.executedAt - id.timestamp() <= InteropSettings.MAX_EXPIRY.toSeconds();
            default -> false;
        };
    }

    private static Stream<TrackedMessage> invalid(ChainFollower chain) {
        return chain.messages.active().stream().filter(message -> message.status == MessageStatus.INVALID);
    }
}
