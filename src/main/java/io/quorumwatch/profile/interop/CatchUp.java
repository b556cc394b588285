package io.quorumwatch.profile.interop;

import org.jspecify.annotations.Nullable;

/**
 * Tells a node that is catching up from a chain that has stopped. Both have an old head, but only the first gets younger. A node that merely
 * keeps its distance, as one does that derives its blocks from L1 without a sequencer, is not catching up.
 */
final class CatchUp {

    /** A head of this age is current, and a node may go this long without gaining. */
    private static final long PATIENCE_SECONDS = 30;

    /** More than the age of a head varies between blocks. */
    private static final long GAIN_SECONDS = 3;

    /** A load balancer that alternates between a lagging and a current backend shows fewer in a row. */
    private static final int GAINS = 3;

    /** How long a node that has just appeared with an old head may take to show those gains. */
    private static final int GRACE_SCRAPES = GAINS + 2;

    private @Nullable Block last;
    private long age;
    private double blockSeconds = 2;
    private long lowestAge;
    private long gainedAt;
    private long currentAt;
    private int gains;
    private boolean interrupted;
    private int graceScrapes;
    private long wentBack;

    void accept(Block head, long now) {
        boolean back = last != null && head.number() < last.number();
        // A node that was not current gets no such time, so that restarts cannot hide a stopped chain.
        boolean returned = last == null || (interrupted && age <= PATIENCE_SECONDS);
        graceScrapes = returned ? GRACE_SCRAPES : Math.max(0, graceScrapes - 1);
        if (last != null && (back || age <= PATIENCE_SECONDS)) {
            wentBack = Math.max(0, last.number() - head.number());
        }
        if (last != null && head.number() > last.number() && head.timestamp() > last.timestamp()) {
            blockSeconds = (double) (head.timestamp() - last.timestamp()) / (head.number() - last.number());
        }
        age = now - head.timestamp();
        currentAt = age <= PATIENCE_SECONDS ? now : interrupted ? 0 : currentAt;
        // An endpoint that has just returned a current head may be a load balancer with one lagging backend.
        boolean wasCurrent = Math.abs(now - currentAt) <= PATIENCE_SECONDS;
        if (last == null || back || wasCurrent || Math.abs(now - gainedAt) > PATIENCE_SECONDS) {
            gains = 0;
            lowestAge = age;
            gainedAt = now;
        } else if (age <= lowestAge - GAIN_SECONDS) {
            gains++;
            lowestAge = age;
            gainedAt = now;
        }
        interrupted = false;
        last = head;
    }

    /** The node did not return a head. */
    void interrupt() {
        interrupted = true;
    }

    /** Whether its head is old, and gets younger. */
    boolean isGaining() {
        return !interrupted && age > PATIENCE_SECONDS && gains >= GAINS;
    }

    /** Whether its old head says nothing about its chain. */
    boolean hidesChain() {
        return isGaining() || (!interrupted && age > PATIENCE_SECONDS && graceScrapes > 0);
    }

    /** About how many blocks it lacks while it {@link #hidesChain}; otherwise 0. */
    long blocksBehind() {
        return hidesChain() ? Math.round(age / blockSeconds) : 0;
    }

    /** How far it went back before it began to catch up; null if it did not. */
    @Nullable
    String rewind() {
        return isGaining() && wentBack > 0 ? "went back " + wentBack + " blocks" : null;
    }
}
