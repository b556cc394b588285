package io.quorumwatch.profile.interop;

import io.quorumwatch.source.exposition.Labels;
import io.quorumwatch.source.rpc.AnswerParser;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One {@code ExecutingMessage} log and its place on the executing chain.
 *
 * @param message null if the log is malformed
 */
record Execution(
        long block,
        String blockHash,
        long logIndex,
        String transaction,
        @Nullable ExecutingMessage message) {

    static Execution of(long block, Labels log) {
        return new Execution(
                block,
                Hex.hash(Block.text(log, "blockHash")),
                Hex.number(Block.text(log, "logIndex")),
                Hex.hash(Block.text(log, "transactionHash")),
                ExecutingMessage.read(topics(log.get("topics")), Objects.toString(log.get("data"), "")));
    }

    /** Whether a log, which may come from unfiltered receipts, is an executing message. */
    static boolean matches(Labels log) {
        List<String> topics = topics(log.get("topics"));
        return isFrom(log, ExecutingMessage.INBOX)
                && !topics.isEmpty()
                && topics.get(0).equalsIgnoreCase(ExecutingMessage.EVENT);
    }

    static boolean isFrom(Labels log, String address) {
        return address.equalsIgnoreCase(log.get("address"));
    }

    static List<String> topics(@Nullable String topics) {
        return topics == null || topics.isEmpty() ? List.of() : List.of(topics.split(" "));
    }

    /** Whether a transaction's access list has the message's checksum among the keys of the inbox. */
    boolean isDeclaredBy(Labels transaction) {
        if (message == null) {
            return true;
        }
        String checksum = message.checksum();
        String accessList = Objects.toString(transaction.get("accessList"), "").toLowerCase(Locale.ROOT);
        return Stream.of(accessList.split(AnswerParser.END_OF_OBJECT))
                .map(entry -> " " + entry + " ")
                .anyMatch(entry ->
                        entry.contains(" " + ExecutingMessage.INBOX + " ") && entry.contains(" " + checksum + " "));
    }
}
