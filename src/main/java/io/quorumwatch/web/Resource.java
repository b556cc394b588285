package io.quorumwatch.web;

import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** What is served as it is written beside these classes, or in a library. */
final class Resource {

    private Resource() {}

    /**
     * Reads it whole, which blocks.
     *
     * @param name relative to this package, or with a slash at its beginning from the root of all
     */
    static Buffer read(String name) {
        try (InputStream resource = Resource.class.getResourceAsStream(name)) {
            if (resource == null) {
                throw new IllegalStateException("the program is incomplete: " + name + " is missing");
            }
            return Buffer.buffer(resource.readAllBytes());
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
    }
}
