package io.quorumwatch.internal.time;

/** The lag of one event loop, as its requests need to know it. */
@FunctionalInterface
public interface LagMeter {

    /** The total time for which the event loop has been behind, in nanoseconds. */
    long totalNanos();

    /** Measures closely until the result is run, which must happen exactly once. */
    default Runnable openRequest() {
        return () -> {};
    }
}
