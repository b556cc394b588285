package io.quorumwatch.profile.interop;

import io.quorumwatch.source.exposition.Labels;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The validity rules of the interop specification that apply to a single message. All identifier fields are unsigned. */
final class ValidityRules {

    private ValidityRules() {}

    /** Applies the rules that need no source block. Returns null if that block has to be fetched. */
    static @Nullable Validity beforeFetch(
            Identifier id, long executedAt, ChainFollower executing, ChainRegistry chains, InteropSettings settings) {
        if (Long.compareUnsigned(id.timestamp(), executedAt) > 0) {
            return Validity.FUTURE;
        }
        if (executedAt - id.timestamp() > settings.expirySeconds()) {
            return Validity.EXPIRED;
        }
        ChainFollower source = chains.source(id.chain());
        if (source == null) {
            return withoutSource(id.chain(), chains, settings.chains());
        }
        if (!source.hasStarted()) {
            return Validity.PENDING;
        }
        if (!isActive(source, id.timestamp(), settings) || !isActive(executing, executedAt, settings)) {
            return Validity.BEFORE_ACTIVATION;
        }
        if (Long.compareUnsigned(id.block(), source.heads.height()) > 0) {
            // No block above the head can be older than the head.
            return id.timestamp() < source.heads.time() ? Validity.TIMESTAMP_MISMATCH : Validity.PENDING;
        }
        return null;
    }

    /** A block follows the activation block if its parent is at or after the activation time. */
    private static boolean isActive(ChainFollower chain, long timestamp, InteropSettings settings) {
        return settings.activationTime() == 0 || timestamp - (long) chain.blockSeconds() >= settings.activationTime();
    }

    private static Validity withoutSource(String chain, ChainRegistry chains, Set<String> configured) {
        if (chains.all().stream().anyMatch(follower -> follower.chainId() == null)) {
            return Validity.PENDING;
        }
        // A list that lacks a watched chain cannot be the whole dependency set.
        if (!configured.containsAll(chains.ids())) {
            return Validity.UNKNOWN_CHAIN;
        }
        return configured.contains(chain) ? Validity.UNWATCHED : Validity.FOREIGN_CHAIN;
    }

    /** Compares a message with the logs of its source block. */
    static Validity compare(ExecutingMessage message, List<Labels> logs) {
        Identifier id = message.refersTo();
        for (Labels log : logs) {
            if (Execution.isFrom(log, id.origin()) && Hex.number(Block.text(log, "logIndex")) == id.logIndex()) {
                String payload = Objects.requireNonNullElseGet(
                        log.get(LogFilter.PAYLOAD_HASH),
                        () -> MessageHash.ofPayload(Execution.topics(log.get("topics")), Block.text(log, "data")));
                return payload.equals(message.payloadHash()) ? Validity.VALID : Validity.PAYLOAD_MISMATCH;
            }
        }
        return LogFilter.covers(logs, id.logIndex()) ? Validity.LOG_MISSING : Validity.PENDING;
    }
}
