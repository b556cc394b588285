package io.quorumwatch.config;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The watched system's own parameters by their own names in kebab-case, already of the type that the profile declares for them
 * ({@link Duration}, {@link Long}, a list of these, or {@link String}).
 *
 * @hidden
 */
public record Parameters(Map<String, Object> values) {

    static final String COMMITTEE_SIZE = "committee-size";

    /** The port of a gRPC API that is served apart from the metrics. */
    public static final String GRPC_PORT = "grpc-port";

    /** Internal: a key of the cluster, whose value is kept here because the records of a cluster's settings cannot grow. */
    public static final String ENABLE_COMPRESSION = "enable-compression";

    public static final Parameters NONE = new Parameters(Map.of());

    public Parameters {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /** The duration, or null when it is neither configured nor has a default. */
    public @Nullable Duration duration(String name) {
        return (Duration) values.get(name);
    }

    /** The duration, or the given one when it is absent. */
    public Duration duration(String name, Duration otherwise) {
        return values.get(name) instanceof Duration duration ? duration : otherwise;
    }

    /** The whole number, or the given one when it is absent. */
    public long number(String name, long otherwise) {
        return values.get(name) instanceof Number number ? number.longValue() : otherwise;
    }

    /** The whole numbers; none when it is absent. */
    public List<Long> numbers(String name) {
        return values.get(name) instanceof List<?> numbers
                ? numbers.stream().map(Long.class::cast).toList()
                : List.of();
    }

    /** How many members have a vote: the given number of those that are known, unless another is configured. */
    public int committeeSize(int known) {
        return Math.toIntExact(number(COMMITTEE_SIZE, known));
    }

    /** The value of {@link #GRPC_PORT}; 0 if there is none. */
    public int grpcPort() {
        return (int) number(GRPC_PORT, 0);
    }

    /** Internal: whether scrapes ask for gzip; null if that depends on the member's address. */
    public @Nullable Boolean compression() {
        return (Boolean) values.get(ENABLE_COMPRESSION);
    }

    /** Internal: returns a copy with another value of {@link #compression}. */
    public Parameters withCompression(@Nullable Boolean enabled) {
        Map<String, Object> changed = new TreeMap<>(values);
        changed.compute(ENABLE_COMPRESSION, (name, previous) -> enabled);
        return new Parameters(changed);
    }

    /** Internal: the values that are written under {@code parameters}. */
    public Map<String, Object> ofSystem() {
        return withCompression(null).values;
    }

    /** The text, or null when it is absent. */
    public @Nullable String text(String name) {
        return (String) values.get(name);
    }

    /** The member's entry in a parameter of the type {@code times}, or null. */
    public @Nullable Instant time(String name, String member) {
        return values.get(name) instanceof Map<?, ?> times && times.get(member) instanceof String time
                ? Instant.parse(time)
                : null;
    }
}
