package io.quorumwatch.lab.score;

import io.quorumwatch.lab.score.Truth.Write;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** The writes through one member, or through any member of a cluster. */
record ClientView(List<Write> writes) {

    /** A client that writes once a second learns of a change up to this much later than the agent. */
    static final long SAMPLING_MILLIS = 2000;

    /** From a failed write to the next successful one, or to the last write. */
    record Outage(long from, long until) {

        long millis() {
            return until - from;
        }
    }

    /** A client that can use any member: a write counts as failed only if none that was sent with it succeeds within a second. */
    static ClientView ofAny(Collection<List<Write>> members) {
        ClientView all = new ClientView(members.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(Write::at))
                .toList());
        return new ClientView(all.writes.stream()
                .filter(write -> write.ok() || all.fails(write.at() - 500, write.at() + 1000))
                .toList());
    }

    /** Whether there were writes in the period, and all failed. */
    boolean fails(long from, long until) {
        List<Write> period = between(from, until);
        return !period.isEmpty() && period.stream().noneMatch(Write::ok);
    }

    /** Whether there were writes in the period, and all succeeded. */
    boolean serves(long from, long until) {
        List<Write> period = between(from, until);
        return !period.isEmpty() && period.stream().allMatch(Write::ok);
    }

    /** Whether writes succeeded in the period, except for at most one pause that an election explains. */
    boolean servesDespiteElection(long from, long until, long electionMillis) {
        List<Outage> outages = outages().stream()
                .filter(outage -> outage.until() >= from && outage.from() <= until)
                .toList();
        return between(from, until).stream().anyMatch(Write::ok)
                && outages.size() <= 1
                && outages.stream().allMatch(outage -> outage.millis() <= electionMillis);
    }

    List<Outage> outages() {
        List<Outage> outages = new ArrayList<>();
        Write firstFailed = null;
        for (Write write : writes) {
            if (!write.ok() && firstFailed == null) {
                firstFailed = write;
            } else if (write.ok() && firstFailed != null) {
                outages.add(new Outage(firstFailed.at(), write.at()));
                firstFailed = null;
            }
        }
        if (firstFailed != null) {
            outages.add(
                    new Outage(firstFailed.at(), writes.get(writes.size() - 1).at()));
        }
        return outages;
    }

    private List<Write> between(long from, long until) {
        return writes.stream()
                .filter(write -> write.at() >= from && write.at() <= until)
                .toList();
    }
}
