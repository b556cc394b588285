package io.quorumwatch.lab;

import io.quorumwatch.lab.testbed.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one cluster experienced from the injection of a fault until some time after its repair.
 *
 * @param downtime in seconds
 * @param replies the statuses that a load balancer got; 0 for no reply
 * @param during the usage of all members together, at even intervals from the injection to the repair
 * @param after the same at the end
 */
record HarmResult(long downtime, List<Integer> replies, List<Usage> during, Usage after) {

    static final String HEADER = """
            | Fault | Agents | Downtime | Replies to the load balancer | Threads | Sockets | Memory, MB | Harm |
            |---|--:|--:|---|---|---|---|---|
            """;

    /** A shorter time between two confirmed writes is no downtime, because a write may take that long. */
    private static final long WRITE_MILLIS = 5000;

    // Two clusters without agents differ too, by the timing of their elections and garbage collections.
    private static final long DOWNTIME_TOLERANCE = 10;
    private static final double REPLY_TOLERANCE = 0.05;
    private static final long COUNT_TOLERANCE = 10;
    private static final long KILOBYTE_TOLERANCE = 30 * 1024;

    /** The seconds of the period without a confirmed write. The times are in epoch milliseconds. */
    static long downtime(Stream<Long> confirmations, long from, long to) {
        long total = 0;
        long previous = from;
        for (long at : Stream.concat(confirmations.filter(at -> at > from && at < to), Stream.of(to))
                .sorted()
                .toList()) {
            total += at - previous > WRITE_MILLIS ? at - previous : 0;
            previous = at;
        }
        return total / 1000;
    }

    /** The measures by which this cluster fared worse than one without agents. */
    List<String> harms(HarmResult unwatched) {
        List<String> harms = new ArrayList<>();
        if (downtime > unwatched.downtime + DOWNTIME_TOLERANCE) {
            harms.add("downtime");
        }
        if (Stream.concat(replies.stream(), unwatched.replies.stream())
                .distinct()
                .anyMatch(status -> Math.abs(share(status) - unwatched.share(status)) > REPLY_TOLERANCE)) {
            harms.add("replies");
        }
        if (outgrows(unwatched, Usage::threads, COUNT_TOLERANCE)) {
            harms.add("threads");
        }
        if (outgrows(unwatched, Usage::sockets, COUNT_TOLERANCE)) {
            harms.add("sockets");
        }
        if (outgrows(unwatched, Usage::kilobytes, KILOBYTE_TOLERANCE)) {
            harms.add("memory");
        }
        return harms;
    }

    String row(String fault, int agents, String verdict) {
        Map<Integer, Long> counts =
                replies.stream().collect(Collectors.groupingBy(status -> status, TreeMap::new, Collectors.counting()));
        return "| %s | %d | %d s | %s | %s | %s | %s | %s |\n"
                .formatted(
                        fault,
                        agents,
                        downtime,
                        counts.entrySet().stream()
                                .map(count -> (count.getKey() == 0 ? "none" : count.getKey()) + ": " + count.getValue())
                                .collect(Collectors.joining(", ")),
                        course(Usage::threads),
                        course(Usage::sockets),
                        course(usage -> usage.kilobytes() / 1024),
                        verdict);
    }

    private double share(int status) {
        return (double) replies.stream().filter(reply -> reply == status).count() / replies.size();
    }

    /** What is bounded has levelled off by the second half of the fault. */
    private boolean outgrows(HarmResult unwatched, ToLongFunction<Usage> measure, long tolerance) {
        return lateGrowth(measure) > Math.max(0, unwatched.lateGrowth(measure)) + tolerance;
    }

    /** Compares peaks, because a single sample depends on the requests in flight. */
    private long lateGrowth(ToLongFunction<Usage> measure) {
        return peak(during, measure) - peak(firstHalf(), measure);
    }

    private List<Usage> firstHalf() {
        return during.subList(0, during.size() / 2 + 1);
    }

    private static long peak(List<Usage> samples, ToLongFunction<Usage> measure) {
        return samples.stream().mapToLong(measure).max().orElseThrow();
    }

    private String course(ToLongFunction<Usage> measure) {
        return "%d, %d, %d, %d"
                .formatted(
                        measure.applyAsLong(during.get(0)),
                        peak(firstHalf(), measure),
                        peak(during, measure),
                        measure.applyAsLong(after));
    }
}
