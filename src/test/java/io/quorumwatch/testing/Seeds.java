package io.quorumwatch.testing;

import java.util.stream.IntStream;

/** The seeds of property tests: few in a build, and as many as {@code -Dquorumwatch.seeds=N} requests in a long run. */
public final class Seeds {

    private Seeds() {}

    public static int count(int byDefault) {
        return Integer.getInteger("quorumwatch.seeds", byDefault);
    }

    /** The seeds from 1 upwards. */
    public static IntStream first(int byDefault) {
        return IntStream.rangeClosed(1, count(byDefault));
    }
}
