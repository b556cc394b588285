package io.quorumwatch.profile.interop;

import io.quorumwatch.source.exposition.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Reduces a block's logs and receipts, while they are read, to the inbox's logs and those that messages reference. All other logs become
 * one placeholder that lists the indexes that were looked for, so that a message found in the meantime does not take its log for missing.
 */
final class LogFilter implements UnaryOperator<Map<String, String>> {

    static final String KEPT = "keptLogIndexes";

    /** Replaces long log data. */
    static final String PAYLOAD_HASH = "payloadHash";

    private static final int MAX_DATA = 1024;

    private final Map<String, Set<Long>> wanted;
    private final Map<String, String> kept = new HashMap<>();

    /** @param wanted log indexes by block hash */
    LogFilter(Map<String, Set<Long>> wanted) {
        this.wanted = wanted;
        wanted.forEach((block, indexes) ->
                kept.put(block, indexes.stream().map(Hex::of).sorted().collect(Collectors.joining(" "))));
    }

    /** Whether the results would include a log with this index if the node had returned one. */
    static boolean covers(List<Labels> results, long logIndex) {
        String word = " " + Hex.of(logIndex) + " ";
        return results.stream()
                .allMatch(result -> result.get(KEPT) == null || (" " + result.get(KEPT) + " ").contains(word));
    }

    @Override
    public Map<String, String> apply(Map<String, String> result) {
        String block = result.getOrDefault("blockHash", "").toLowerCase(Locale.ROOT);
        String index = result.get("logIndex");
        String address = result.get("address");
        if (index == null) {
            boolean receipt = !block.isEmpty() && result.containsKey("gasUsed");
            return receipt ? Map.of("blockHash", block) : result;
        }
        if (address == null || address.equals(ExecutingMessage.INBOX)) {
            return result;
        }
        try {
            if (!block.isEmpty() && !wanted.getOrDefault(block, Set.of()).contains(Hex.number(index))) {
                return Map.of("blockHash", block, KEPT, kept.getOrDefault(block, "none"));
            }
            String data = result.getOrDefault("data", "");
            if (data.length() > MAX_DATA) {
                result.remove("data");
                result.put(PAYLOAD_HASH, MessageHash.ofPayload(Execution.topics(result.get("topics")), data));
            }
            return result;
        } catch (IllegalArgumentException malformed) {
            // The verifier rejects it.
            return result;
        }
    }
}
