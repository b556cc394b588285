package io.quorumwatch.lab.testbed;

import java.util.List;

/** Repairs a fault or stops an activity. */
@FunctionalInterface
public interface Undo extends AutoCloseable {

    Undo NOTHING = () -> {};

    @Override
    void close();

    /** Closes the steps in order. */
    static Undo all(List<Undo> steps) {
        return () -> steps.forEach(Undo::close);
    }
}
