package io.quorumwatch.catalogue;

import io.quorumwatch.config.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The number that a {@link ThresholdRule} compares, computed for one member.
 *
 * @hidden
 */
public sealed interface RuleValue {

    /** The values that this one is computed from. */
    default List<RuleValue> operands() {
        return List.of();
    }

    /** This value and its operands, recursively. */
    default Stream<RuleValue> flatten() {
        return Stream.concat(Stream.of(this), operands().stream().flatMap(RuleValue::flatten));
    }

    /** Describes the value for the default description of a rule. */
    String describe();

    /** The latest value of a signal. */
    record Current(String signal) implements RuleValue {
        @Override
        public String describe() {
            return signal;
        }
    }

    /** One value divided by another. */
    record Ratio(RuleValue dividend, RuleValue divisor) implements RuleValue {
        @Override
        public List<RuleValue> operands() {
            return List.of(dividend, divisor);
        }

        @Override
        public String describe() {
            return "the ratio of " + dividend.describe() + " to " + divisor.describe();
        }
    }

    /** One value minus another. */
    record Difference(RuleValue minuend, RuleValue subtrahend) implements RuleValue {
        @Override
        public List<RuleValue> operands() {
            return List.of(minuend, subtrahend);
        }

        @Override
        public String describe() {
            return minuend.describe() + " minus " + subtrahend.describe();
        }
    }

    /** The per-second increase of a signal over a window. Decreases and restarts contribute nothing. */
    record Rate(Current of, Duration window) implements RuleValue {
        @Override
        public List<RuleValue> operands() {
            return List.of(of);
        }

        @Override
        public String describe() {
            return "the per-second rate of " + of.signal() + " over " + DurationText.format(window);
        }
    }

    /** The seconds for which scrapes have shown the same value of a signal. */
    record Unchanged(Current of) implements RuleValue {
        @Override
        public List<RuleValue> operands() {
            return List.of(of);
        }

        @Override
        public String describe() {
            return "the number of seconds since " + of.signal() + " changed";
        }
    }

    /** The number of log events with this name in a window. */
    record Count(String event, Duration window) implements RuleValue {
        @Override
        public String describe() {
            return "the number of " + event + " log events in " + DurationText.format(window);
        }
    }
}
