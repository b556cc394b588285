package io.quorumwatch.profile.interop;

import io.quorumwatch.source.exposition.Labels;
import io.quorumwatch.source.rpc.Lane;
import io.quorumwatch.source.rpc.RpcResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replays recordings from agents that read every block by hash within the scrape. Such a recording has no range queries, receipts or
 * confirming fetches, so this class acts as the node: it stores the recorded responses and answers today's calls from them.
 */
final class LegacyRecording {

    /** The ID of the head in such recordings. */
    static final String HEAD = "latest";

    private static final int MAX_RESPONSES = 100_000;

    private final Map<String, RpcResponse> recorded = new RecentMap<>(MAX_RESPONSES);

    /** The oldest block that the recording agent read, by member. */
    private final Map<String, Long> oldest = new HashMap<>();

    private final DependencySet set;

    LegacyRecording(DependencySet set) {
        this.set = set;
    }

    /** Stores the responses of a scrape, and answers every outstanding call that the recording has covered so far. */
    void accept(String member, List<RpcResponse> responses) {
        set.disableLookBack();
        responses.forEach(response -> recorded.put(member + " " + response.id(), response));
        // That agent read upwards without gaps from its first block.
        long first = oldest.getOrDefault(member, set.chains.get(member).coverage.first());
        while (first > 0 && header(member, first - 1) != null) {
            oldest.put(member, --first);
            set.chains.get(member).coverage.extendTo(first);
        }
        Set<String> answered = new HashSet<>();
        int before;
        do {
            before = answered.size();
            for (String name :
                    set.chains.all().stream().map(chain -> chain.member).toList()) {
                set.accept(
                        name,
                        Stream.of(Lane.values())
                                .flatMap(lane -> set.calls(name, lane))
                                .flatMap(call -> answer(name, call.id()))
                                .filter(response -> answered.add(name + " " + response.id()))
                                .toList());
            }
        } while (answered.size() > before);
    }

    private Stream<RpcResponse> answer(String member, String id) {
        String kind = Calls.kind(id);
        if (kind.equals(Calls.RANGE)) {
            return range(member, id);
        }
        if (kind.equals(Calls.RECEIPT_SUPPORT)) {
            return Stream.of(RpcResponse.failure(id, "not recorded", RpcResponse.METHOD_NOT_FOUND));
        }
        String recordedId = switch (kind) {
            case Calls.BLOCK, Calls.ANCHOR, Calls.PROBE -> "block " + Calls.argument(id, 1);
            case Calls.INBOX_LOGS, Calls.INBOX_RECEIPTS -> "executed " + Calls.argument(id, 2);
            case Calls.SOURCE_LOGS, Calls.SOURCE_RECEIPTS ->
                String.join(" ", "logs", Calls.argument(id, 2), Calls.argument(id, 3), Calls.argument(id, 1));
            case Calls.TRANSACTION -> "transaction " + Calls.argument(id, 1);
            default -> kind;
        };
        RpcResponse response = recorded.get(member + " " + recordedId);
        if (response != null && !response.failed() && response.results().isEmpty()) {
            // Nothing can confirm an empty result any more, so it is presented as a receipt without logs.
            return Stream.of(RpcResponse.success(id, List.of(Labels.NONE)));
        }
        return Stream.ofNullable(response).map(found -> found.withId(id));
    }

    /** Answers for the blocks of a range that have been recorded so far, one block at a time. */
    private Stream<RpcResponse> range(String member, String id) {
        List<RpcResponse> responses = new ArrayList<>();
        long to = Hex.number(Calls.argument(id, 2));
        for (long number = Calls.number(id); number <= to; number++) {
            Block block = header(member, number);
            if (block != null) {
                answer(member, Calls.header(Calls.BLOCK, number).id()).forEach(responses::add);
                answer(member, Calls.inboxLogs(block).id()).forEach(responses::add);
            }
        }
        return responses.stream();
    }

    private @Nullable Block header(String member, long number) {
        RpcResponse response = recorded.get(member + " block " + Hex.of(number));
        return response == null ? null : Block.of(response);
    }
}
