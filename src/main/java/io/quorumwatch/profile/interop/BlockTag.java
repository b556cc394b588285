package io.quorumwatch.profile.interop;

import io.quorumwatch.source.rpc.Question;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The node's {@code safe} or {@code finalized} block. Tags move slowly, so they are not fetched at every poll. */
final class BlockTag {

    private static final int REFRESH_POLLS = 5;
    private static final int MAX_FAILURES = 3;

    private final Question call;
    private @Nullable Block block;
    private int age = REFRESH_POLLS;
    private int failures;
    private boolean suspect;

    BlockTag(String name) {
        call = Calls.header(name, name);
    }

    @Nullable
    Block block() {
        return block;
    }

    /** Whether the node keeps refusing the tag. */
    boolean isUnavailable() {
        return failures >= MAX_FAILURES;
    }

    void polled() {
        age++;
    }

    /** Fetches the tag again without waiting for its turn. */
    void refresh() {
        age = REFRESH_POLLS;
    }

    /** The block, unless a reorg  may have made it obsolete since it was fetched. */
    @Nullable
    Block current() {
        return suspect ? null : block;
    }

    void invalidate() {
        suspect = true;
        refresh();
    }

    Stream<Question> calls() {
        return age >= REFRESH_POLLS ? Stream.of(call) : Stream.empty();
    }

    void accept(@Nullable Block reported) {
        failures = reported == null ? failures + 1 : 0;
        if (reported != null || isUnavailable()) {
            block = reported;
            age = 0;
            suspect = false;
        }
    }
}
