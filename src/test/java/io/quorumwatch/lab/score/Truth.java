package io.quorumwatch.lab.score;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What was done to a cluster and what its client experienced. Times are epoch milliseconds.
 *
 * @param cluster the cluster's name in the agent's configuration and in the recording
 * @param diagnosisFrom start of the period in which the first cause is scored
 * @param diagnosisUntil its end; the lab restarts no member before this time
 * @param writes by member, in order
 * @param uses whether each member did what its readiness promises; the writes, in a trial that recorded only those
 * @param matrix whether the trial is one of the fault matrix
 * @param samples who ran and who led, in order; empty in a trial that recorded none
 */
public record Truth(
        String cluster,
        List<Injected> faults,
        long injectedAt,
        long diagnosisFrom,
        long diagnosisUntil,
        long repairedAt,
        long endedAt,
        List<Restart> restarts,
        Map<String, List<Write>> writes,
        Map<String, List<Write>> uses,
        boolean matrix,
        List<Sample> samples) {

    public static final String FILE = "truth.json";

    public Truth {
        uses = Objects.requireNonNullElse(uses, writes);
        samples = Objects.requireNonNullElse(samples, List.of());
    }

    /** The times are those of this fault, or 0 in a trial that recorded only its own. */
    public record Injected(String kind, List<String> members, long injectedAt, long repairedAt) {

        public Injected(String kind, List<String> members) {
            this(kind, members, 0, 0);
        }
    }

    /** The leader by the servers' own API, or null, and the process id of each member that runs. */
    public record Sample(long at, String leader, Map<String, Long> processes) {}

    /** A restart that the agent approved and the lab carried out. */
    public record Restart(String member, long stoppedAt, long startedAt, boolean rejoined) {}

    /** The time is when a write was confirmed, or when one that failed was sent. */
    public record Write(long at, boolean ok) {}

    /** Formats a time as seconds since the injection. */
    String relative(long at) {
        return "%+d s".formatted(Math.round((at - injectedAt) / 1000.0));
    }

    long injectionOf(Injected fault) {
        return Math.max(injectedAt, fault.injectedAt());
    }

    long repairOf(Injected fault) {
        return fault.repairedAt() == 0 ? repairedAt : fault.repairedAt();
    }

    /** Whether the trial followed two faults, one after the other, to the incident's resolution. */
    boolean followsPair() {
        return faults.size() == 2 && faults.get(0).repairedAt() != 0;
    }

    boolean targets(String member) {
        return faults.stream().anyMatch(fault -> fault.members().contains(member));
    }
}
