package io.quorumwatch.profile.interop;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A set of block numbers, stored as disjoint ranges so that its memory does not depend on the length of a gap. */
final class BlockSet {

    private final NavigableMap<Long, BlockRange> ranges = new TreeMap<>();

    void add(BlockRange range) {
        if (range.size() == 0) {
            return;
        }
        long from = range.from();
        long to = range.to();
        for (BlockRange neighbour : overlapping(new BlockRange(from - 1, to + 1))) {
            ranges.remove(neighbour.from());
            from = Math.min(from, neighbour.from());
            to = Math.max(to, neighbour.to());
        }
        ranges.put(from, new BlockRange(from, to));
    }

    void remove(BlockRange range) {
        for (BlockRange cut : overlapping(range)) {
            ranges.remove(cut.from());
            add(new BlockRange(cut.from(), range.from() - 1));
            add(new BlockRange(range.to() + 1, cut.to()));
        }
    }

    /** The intersection with a range, newest first. */
    List<BlockRange> within(BlockRange range) {
        return overlapping(range).stream()
                .map(part -> new BlockRange(Math.max(part.from(), range.from()), Math.min(part.to(), range.to())))
                .toList();
    }

    private List<BlockRange> overlapping(BlockRange range) {
        List<BlockRange> parts = new ArrayList<>();
        for (BlockRange part : ranges.headMap(range.to(), true).descendingMap().values()) {
            if (range.size() == 0 || part.to() < range.from()) {
                break;
            }
            parts.add(part);
        }
        return parts;
    }

    /** Moves the intersection with a range to another set. */
    void moveTo(BlockSet target, BlockRange range) {
        within(range).forEach(target::add);
        remove(range);
    }

    /** A copy of the ranges, oldest first. */
    List<BlockRange> ranges() {
        return List.copyOf(ranges.values());
    }

    /** The lowest number, or {@link Long#MAX_VALUE} if the set is empty. */
    long first() {
        return ranges.isEmpty() ? Long.MAX_VALUE : ranges.firstKey();
    }

    long size() {
        return ranges.values().stream().mapToLong(BlockRange::size).sum();
    }
}
