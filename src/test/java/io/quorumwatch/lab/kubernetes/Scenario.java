package io.quorumwatch.lab.kubernetes;

import java.util.function.Function;

/**
 * The body returns what it observed, or throws what went wrong.
 *
 * @param heavy whether it starts three JVMs at once; two such scenarios would starve each other
 */
record Scenario(String name, Function<Site, String> body, boolean heavy) {

    Scenario(String name, Function<Site, String> body) {
        this(name, body, false);
    }

    static Scenario heavy(String name, Function<Site, String> body) {
        return new Scenario(name, body, true);
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new AssertionError(otherwise);
        }
    }
}
