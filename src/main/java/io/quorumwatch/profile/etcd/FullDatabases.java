package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.judge.MemberView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Whose database refuses writes for want of space. etcd raises an alarm when a write does not fit, and refuses every write until somebody
 * disarms it, however much room there is by then. Its pages do not tell of the alarm reliably, but of the writes that succeed they do:
 * a refused one is committed all the same, or commits the alarm.
 */
final class FullDatabases {

    /**
     * From this share of its quota on a database counts as full. etcd refuses the write that would not fit, and every other one after
     * it; so it may stay below its quota by one write, which is less than a thousandth of the usual 2 GiB.
     */
    static final double FULL = 0.999;

    /** The largest request that etcd takes: with less room than this, a database that is far from {@link #FULL} may refuse one. */
    private static final double LARGEST_WRITE = 1.5 * 1024 * 1024;

    /** More entries than leases and locks bring between two writes. */
    private static final double MANY_ENTRIES = 30;

    /** Enough for one that was full before: whoever disarms the alarm and frees too little has it again with the next write. */
    private static final double FEW_ENTRIES = 5;

    /** For how many looks in a row a member's database has been full, or has seemed so; for those only where it is. */
    private final Map<String, Integer> fullLooks = new HashMap<>();

    /** Which entry a member had applied when its database took in a write last, or when it was seen first. */
    private final Map<String, Double> writtenAt = new HashMap<>();

    /** Whose database was found full and has taken in nothing since, with where its count of writes stands. */
    private final Map<String, Double> withoutWrite = new HashMap<>();

    /** Whose database was full, and has taken in writes since. */
    private final Set<String> relieved = new HashSet<>();

    /** An agent before this one has found it full after so many writes, and has seen no further one. */
    void resume(String member, double writes) {
        withoutWrite.put(member, writes);
    }

    void retain(Set<String> members) {
        fullLooks.keySet().retainAll(members);
        writtenAt.keySet().retainAll(members);
        withoutWrite.keySet().retainAll(members);
        relieved.retainAll(members);
    }

    /**
     * Takes in a page of the member.
     *
     * @param looks for how many looks in a row a database must be full to count as such
     */
    void read(MemberView member, MemberReading reading, double looks) {
        String name = member.name();
        Signals signals = reading.signals();
        noteWrites(name, member.pageBefore(), reading);
        if (reading.status().alarms() != null && reading.status().alarms().isEmpty()) {
            // A probe found no alarm, so the absence of writes only means that the cluster is idle.
            withoutWrite.remove(name);
            writtenAt.put(name, signals.get(Signal.APPLIED_INDEX));
        }
        if (!reading.extra()) {
            if (isAtQuota(signals) || takesNothing(name, signals)) {
                fullLooks.merge(name, 1, Integer::sum);
            } else {
                fullLooks.remove(name);
            }
        }
        if (signals.has(Signal.DATABASE_WRITES) && isFull(name, looks)) {
            withoutWrite.put(name, signals.get(Signal.DATABASE_WRITES));
        }
    }

    private void noteWrites(String member, @Nullable MemberReading before, MemberReading reading) {
        double writes = reading.signals().get(Signal.DATABASE_WRITES);
        boolean begins = before == null || reading.restarted();
        double earlier = before == null || begins ? 0 : before.signals().get(Signal.DATABASE_WRITES);
        boolean asItWasLeft = before == null && writes == writesWhenFull(member);
        if ((Double.isNaN(writes) || writes > earlier) && !asItWasLeft && withoutWrite.remove(member) != null) {
            relieved.add(member);
        }
        if (begins || writes > earlier) {
            writtenAt.put(member, reading.signals().get(Signal.APPLIED_INDEX));
        }
    }

    /** Whether the database is at its quota, or so close that a write may not fit. */
    static boolean mayRejectWrite(Signals signals) {
        return isAtQuota(signals)
                || signals.get(Signal.DATABASE_QUOTA_BYTES) - signals.get(Signal.DATABASE_BYTES) < LARGEST_WRITE;
    }

    /** Whether the database is at its quota, or so close that it explains the alarm. */
    static boolean hasNoRoom(Signals signals, boolean alarmed) {
        return isAtQuota(signals) || (alarmed && mayRejectWrite(signals));
    }

    private static boolean isAtQuota(Signals signals) {
        return signals.get(Signal.DATABASE_BYTES) / signals.get(Signal.DATABASE_QUOTA_BYTES) >= FULL;
    }

    /** Whether a write may not fit, and many entries have been applied of which none was written. */
    private boolean takesNothing(String member, Signals signals) {
        double quota = signals.get(Signal.DATABASE_QUOTA_BYTES);
        double entries = signals.get(Signal.APPLIED_INDEX) - writtenAt.getOrDefault(member, Double.NaN);
        return signals.has(Signal.DATABASE_WRITES)
                && quota > 0
                && quota - signals.get(Signal.DATABASE_BYTES) < LARGEST_WRITE
                && entries >= (relieved.contains(member) ? FEW_ENTRIES : MANY_ENTRIES);
    }

    private boolean isFull(String member, double looks) {
        return fullLooks.getOrDefault(member, 0) >= looks;
    }

    /** How many writes it has taken in since it was found full: none, or {@code NaN} when it is not full or does not tell. */
    double writesSinceFull(String member) {
        return withoutWrite.containsKey(member) ? 0 : Double.NaN;
    }

    /** How many it had taken in until then; {@code NaN} likewise. */
    double writesWhenFull(String member) {
        return withoutWrite.getOrDefault(member, Double.NaN);
    }

    /** Whether it refuses writes: it is full, or was found so and has not taken in any since. */
    boolean refuses(String member, double looks) {
        return isFull(member, looks) || withoutWrite.containsKey(member);
    }
}
