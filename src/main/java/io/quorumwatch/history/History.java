package io.quorumwatch.history;

/** The history that one agent keeps. */
public record History(ClusterRecords records, ChartHistory charts) {

    /** An empty history. */
    public History() {
        this(new ClusterRecords(), new ChartHistory());
    }
}
