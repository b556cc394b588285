package io.quorumwatch.profile.interop;

import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Consecutive block numbers. Both ends are inclusive, and the range is empty if {@code from > to}. */
record BlockRange(long from, long to) {

    static BlockRange of(long block) {
        return new BlockRange(block, block);
    }

    static BlockRange above(long block) {
        return new BlockRange(Math.max(0, block + 1), Long.MAX_VALUE - 1);
    }

    long size() {
        return Math.max(0, to - from + 1);
    }

    /** The numbers, newest first. */
    Stream<Long> descending() {
        return LongStream.range(0, size()).mapToObj(offset -> to - offset);
    }
}
