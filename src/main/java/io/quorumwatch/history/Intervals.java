package io.quorumwatch.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A set of times, as sorted intervals that do not touch. Immutable. */
final class Intervals {

    /** In epoch milliseconds. The end is excluded. */
    record Interval(long from, long until) {

        long millis() {
            return until - from;
        }
    }

    private final List<Interval> parts;

    private Intervals(List<Interval> parts) {
        this.parts = parts;
    }

    static Intervals between(long from, long until) {
        return of(Stream.of(new Interval(from, until)));
    }

    /** The intervals may overlap, be empty, and come in any order. */
    static Intervals of(Stream<Interval> intervals) {
        List<Interval> parts = new ArrayList<>();
        intervals
                .filter(each -> each.from < each.until)
                .sorted(Comparator.comparingLong(Interval::from))
                .forEachOrdered(next -> {
                    Interval last = parts.isEmpty() ? null : parts.get(parts.size() - 1);
                    if (last == null || last.until < next.from) {
                        parts.add(next);
                    } else {
                        parts.set(parts.size() - 1, new Interval(last.from, Math.max(last.until, next.until)));
                    }
                });
        return new Intervals(List.copyOf(parts));
    }

    List<Interval> parts() {
        return parts;
    }

    long millis() {
        return parts.stream().mapToLong(Interval::millis).sum();
    }

    long millisBetween(long from, long until) {
        long sum = 0;
        for (Interval part : parts) {
            sum += Math.max(0, Math.min(until, part.until) - Math.max(from, part.from));
        }
        return sum;
    }

    Intervals plus(Intervals other) {
        return of(Stream.concat(parts.stream(), other.parts.stream()));
    }

    Intervals minus(Intervals other) {
        List<Interval> rest = new ArrayList<>();
        int first = 0;
        for (Interval part : parts) {
            while (first < other.parts.size() && other.parts.get(first).until <= part.from) {
                first++;
            }
            long from = part.from;
            for (int i = first; i < other.parts.size() && other.parts.get(i).from < part.until; i++) {
                rest.add(new Interval(from, other.parts.get(i).from));
                from = other.parts.get(i).until;
            }
            rest.add(new Interval(from, part.until));
        }
        return of(rest.stream());
    }

    Intervals within(Intervals other) {
        return minus(minus(other));
    }

    /** Its earliest times, up to this total. */
    Intervals first(long millis) {
        List<Interval> taken = new ArrayList<>();
        long left = Math.max(0, millis);
        for (Interval part : parts) {
            long length = Math.min(left, part.millis());
            taken.add(new Interval(part.from, part.from + length));
            left -= length;
        }
        return of(taken.stream());
    }
}
