package io.quorumwatch.bus;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/**
 * The numbers that one page says about one member: an immutable map from {@link Signal} to number in which a missing signal is
 * {@code NaN}, never 0.
 */
public final class Signals {

    private static final Signal[] ALL = Signal.values();

    /** No signal at all. */
    public static final Signals NONE = new Builder().build();

    /** The named signal with the entries that a member certainly lacks. It is derived where no current commit index shows the lag. */
    public static final String PROVEN_LAG = "proven-lag";

    private final double[] values;
    private final Map<String, Double> named;

    private Signals(double[] values, Map<String, Double> named) {
        this.values = values;
        this.named = named;
    }

    /** The value of a built-in or profile-defined signal; {@code NaN} if it is missing. */
    public double get(String name) {
        return lookUp(name, values, named);
    }

    /** Whether a built-in or profile-defined signal is present. */
    public boolean has(String name) {
        return !Double.isNaN(get(name));
    }

    /** Whether a built-in or profile-defined signal is present and not 0. */
    public boolean isTrue(String name) {
        return has(name) && get(name) != 0;
    }

    /** The present profile-defined signals. */
    public Map<String, Double> named() {
        return named;
    }

    private static double lookUp(String name, double[] values, Map<String, Double> named) {
        Signal builtIn = Signal.named(name);
        return builtIn != null ? values[builtIn.ordinal()] : named.getOrDefault(name, Double.NaN);
    }

    /** The signal's number, or {@code NaN} when the page does not say it. */
    public double get(Signal signal) {
        return values[signal.ordinal()];
    }

    /** Whether the page says the signal. */
    public boolean has(Signal signal) {
        return !Double.isNaN(values[signal.ordinal()]);
    }

    /** Whether the page says the signal and says that it is true, that is not 0. */
    public boolean isTrue(Signal signal) {
        double value = values[signal.ordinal()];
        return !Double.isNaN(value) && value != 0;
    }

    /** Whether the page says the signal and says that it is 0. */
    public boolean isFalse(Signal signal) {
        return values[signal.ordinal()] == 0;
    }

    /** The present signals in the order of the vocabulary. */
    public Map<Signal, Double> asMap() {
        Map<Signal, Double> map = new EnumMap<>(Signal.class);
        for (Signal signal : ALL) {
            if (has(signal)) {
                map.put(signal, get(signal));
            }
        }
        return map;
    }

    /** A copy to which signals can be added. */
    public Builder toBuilder() {
        Builder builder = new Builder();
        System.arraycopy(values, 0, builder.values, 0, values.length);
        builder.named.putAll(named);
        return builder;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Signals signals && Arrays.equals(values, signals.values) && named.equals(signals.named);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(values) + named.hashCode();
    }

    @Override
    public String toString() {
        return named.isEmpty() ? asMap().toString() : asMap() + " " + named;
    }

    /** Collects signals; not for use by several threads. */
    public static final class Builder {

        private final double[] values = new double[ALL.length];
        private final Map<String, Double> named = new HashMap<>();

        public Builder() {
            Arrays.fill(values, Double.NaN);
        }

        /** Sets the signal, also to {@code NaN}, which takes it away. */
        public void set(Signal signal, double value) {
            values[signal.ordinal()] = value;
        }

        /** Sets a built-in or profile-defined signal; {@code NaN} removes it. */
        public void set(String name, double value) {
            Signal builtIn = Signal.named(name);
            if (builtIn != null) {
                set(builtIn, value);
            } else if (Double.isNaN(value)) {
                named.remove(name);
            } else {
                named.put(name, value);
            }
        }

        /** The value set so far for a built-in or profile-defined signal, or {@code NaN}. */
        public double get(String name) {
            return lookUp(name, values, named);
        }

        /** What has been set so far, or {@code NaN}. */
        public double get(Signal signal) {
            return values[signal.ordinal()];
        }

        public Signals build() {
            return new Signals(values.clone(), Map.copyOf(named));
        }
    }
}
