package io.quorumwatch.lab.kubernetes;

import java.util.function.Function;

/** The body returns what it observed, or throws what went wrong. */
record Scenario(String name, Function<Site, String> body) {

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new AssertionError(otherwise);
        }
    }
}
