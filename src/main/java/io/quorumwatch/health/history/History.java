package io.quorumwatch.health.history;

/** The history that one agent keeps. */
public record History(StatusHistory status, ChartHistory charts) {

    /** An empty history. */
    public History() {
        this(new StatusHistory(), new ChartHistory());
    }
}
