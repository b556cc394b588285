package io.quorumwatch.source.rpc;

/** Finds a provider's undeclared size limit: halves after a failure, and doubles after a run of successes. */
public final class AdaptiveLimit {

    private static final int SUCCESSES_TO_GROW = 12;

    private final int max;
    private int value;
    private int successes;
    private long largestSuccess;
    private boolean justFailed;

    public AdaptiveLimit(int max) {
        this.max = max;
        value = max;
    }

    public int value() {
        return value;
    }

    /** Requests well below the limit say nothing about it and are not counted. */
    public void succeeded(long size) {
        justFailed = false;
        largestSuccess = Math.max(largestSuccess, size);
        if (2 * size > value && ++successes >= SUCCESSES_TO_GROW) {
            value = Math.min(max, 2 * value);
            successes = 0;
        }
    }

    /** One failure at a size that has worked is ignored; otherwise occasional errors would drive the limit down to 1. */
    public void failed(long size) {
        if (justFailed || size > largestSuccess) {
            shrink(size);
        }
        justFailed = true;
    }

    /** Lowers the limit to half of a size that is known to be too large. */
    public void shrink(long size) {
        value = (int) Math.max(1, Math.min(value, size / 2));
        largestSuccess = Math.min(largestSuccess, value);
        successes = 0;
    }
}
