package io.quorumwatch.config.access;

import io.quorumwatch.config.Urls;
import java.nio.file.Path;

/**
 * A password, token or key. Its string form never contains the value.
 *
 * @hidden
 */
public sealed interface Secret {

    /** A value from the configuration file or the environment. */
    record Inline(String value) implements Secret {

        @Override
        public String toString() {
            return Urls.REDACTED;
        }
    }

    /** A file that is read on each use, so that it can be rotated. */
    record InFile(Path file) implements Secret {}
}
