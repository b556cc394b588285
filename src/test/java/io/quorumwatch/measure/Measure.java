package io.quorumwatch.measure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** One thing to measure. */
interface Measure {

    /** Its name on the command line. */
    String name();

    /** Measures; cleans up behind itself whatever happens. */
    List<Row> rows(Effort effort);

    /** Passes on each row as soon as it is known. */
    default void report(Effort effort, Consumer<Row> rows) {
        rows(effort).forEach(rows);
    }

    /** A long benchmark, whose first results must not wait for its last. */
    interface Incremental extends Measure {
        @Override
        void report(Effort effort, Consumer<Row> rows);

        @Override
        default List<Row> rows(Effort effort) {
            List<Row> rows = new ArrayList<>();
            report(effort, rows::add);
            return rows;
        }
    }

    /** How long to measure: as the goals ask for, or only long enough to see that the benchmark works and roughly what it says. */
    enum Effort {
        FULL,
        QUICK;

        Duration pick(Duration full, Duration quick) {
            return this == FULL ? full : quick;
        }

        int pick(int full, int quick) {
            return this == FULL ? full : quick;
        }
    }
}
